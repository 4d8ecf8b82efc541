/**
 * One game of `check raft`: copies of the program, the network between them, and the referee. A message stays in the
 * network once it is sent. It is lost if no step delivers it, and repeated if several do.
 */
import { Breakdown, type TestedProgram } from '#shared/learning/lab/breakdown.ts';
import { progressTestMoves, type ProgressTest } from './calm.ts';
import { Cluster, type ClusterMove } from './cluster.ts';
import { isAboutElections, isAboutTimers, type Fault, type StateLoss } from './faults.ts';
import { SERVERS, type Input, type Output, type Server } from './lines.ts';
import { resetsNeedlessly, timerFault } from './timers.ts';

export interface Setup {
  /** In the order in which `init` lists them. */
  readonly servers: readonly Server[];
  /** Every crash really restarts the process. */
  readonly restarts?: boolean;
  /** Timers are judged. A check stops judging them after one such fault, so that it hides no other. */
  readonly timers?: boolean;
  /** Only elections are judged. If no-ops expose a bug in replication, the game ends, and later games report that bug. */
  readonly elections?: boolean;
}

/** What is known about a server after an exchange, beyond its answer. No verdict depends on it. */
export interface Observation {
  /** What it wrote to stderr. */
  readonly debug?: string;
  /** Its term and the last entry of its log, as an election would show them. */
  readonly state?: { readonly term: number; readonly lastLogIndex: number; readonly lastLogTerm: number };
  /** What it should still have, but doesn't. */
  readonly lost?: readonly StateLoss[];
}

export type TrialStep = ClusterMove | ProgressTest;

/** A long calm would hold thousands of copies of the log, so its later exchanges drop their `store`. */
const EXCHANGES_WITH_STORE = 200;

export class Trial extends Cluster {
  readonly setup: Setup;
  /** The steps that had an effect. A calm is listed as its moves, unless it ended without progress. */
  readonly steps: TrialStep[] = [];
  fault: Fault | null = null;
  /** The index of the exchange at which a calm without progress began. */
  stalledAt: number | null = null;
  breakdown: Breakdown | null = null;
  readonly remarks = new Set<string>();
  /** By the index of the exchange. Only a game that is to be shown has them. */
  observations: readonly Observation[] = [];
  readonly #subject: TestedProgram<Input, Output>;
  readonly #stored = new Map<Server, unknown>();
  #lastId = 0;
  #keepsStoreUntil = Infinity;

  private constructor(setup: Setup, subject: TestedProgram<Input, Output>) {
    super(setup.servers.toSorted(), setup.elections === true);
    this.setup = setup;
    this.#subject = subject;
  }

  /** Plays until the steps run out or the program fails. `steps` may read the game so far to choose the next one. */
  static async play(
    setup: Setup,
    subject: TestedProgram<Input, Output>,
    steps: (trial: Trial) => Iterable<TrialStep>,
  ): Promise<Trial> {
    const trial = new Trial(setup, subject);
    try {
      for (const server of trial.servers) if (!trial.hasFailed) await trial.#tell(server, trial.#init(server), 0);
      for (const step of trial.hasFailed ? [] : steps(trial)) {
        await (step.do === 'calm' ? trial.#calm(step) : trial.#move(step));
        if (trial.hasFailed) break;
      }
    } catch (error) {
      if (!(error instanceof Breakdown)) throw error;
      trial.breakdown = error;
    }
    if (setup.elections === true && trial.#isAboutEntries) {
      trial.fault = null;
      trial.breakdown = null;
    }
    return trial;
  }

  get #isAboutEntries(): boolean {
    const { fault, breakdown, referee, stalledAt } = this;
    if (fault !== null)
      return referee.reigns.size > 0 && stalledAt === null && !isAboutElections(fault) && !isAboutTimers(fault);
    return referee.commands.size > 0 && breakdown?.input.type.startsWith('appendEntries') === true;
  }

  get hasFailed(): boolean {
    return this.fault !== null || this.breakdown !== null;
  }

  async #calm(calm: ProgressTest): Promise<void> {
    const steps = this.steps.length;
    const exchanges = this.exchanges.length;
    this.#keepsStoreUntil = exchanges + EXCHANGES_WITH_STORE;
    const moves = progressTestMoves(this, calm);
    let next = moves.next();
    for (; !next.done; next = moves.next()) {
      await this.#move(next.value);
      if (this.hasFailed) return;
    }
    this.#keepsStoreUntil = Infinity;
    if (next.value === null) return;
    this.fault = next.value;
    this.stalledAt = exchanges;
    this.steps.splice(steps, Infinity, calm);
  }

  /** A move is listed before it is made, because the program may break down in it. */
  async #move(move: ClusterMove): Promise<void> {
    const { server, id = this.#lastId + 1 } = move;
    this.#lastId = Math.max(this.#lastId, id);
    if (move.do === 'deliver') {
      const message = this.toDeliver(move);
      if (message === undefined) return;
      this.steps.push({ ...move, id, cause: message.cause, nth: message.nth });
      message.deliveredAt.push(this.exchanges.length);
      return this.#tell(server, { ...message.rpc, from: message.from }, id, message.asked);
    }
    this.steps.push({ ...move, id });
    if (move.do === 'command') return this.#tell(server, { type: 'command', command: this.nextCommand }, id);
    if (move.do !== 'crash') return this.#tell(server, { type: move.do }, id);
    if (this.setup.restarts === true) await this.#subject.restart(SERVERS.indexOf(server));
    return this.#tell(server, this.#init(server), id);
  }

  #init(id: Server): Input {
    return { type: 'init', id, servers: this.setup.servers, stored: this.#stored.get(id) ?? null };
  }

  async #tell(server: Server, input: Input, cause: number, asked?: number): Promise<void> {
    const output = await this.#subject.ask(input, SERVERS.indexOf(server));
    const { store, ...rest } = output;
    if (store !== undefined) this.#stored.set(server, store);
    const exchange = { server, input, asked, output: this.exchanges.length < this.#keepsStoreUntil ? output : rest };
    const timer = this.setup.timers === true ? timerFault(this, exchange) : null;
    if (resetsNeedlessly(this.referee, exchange)) this.remarks.add('T1');
    this.fault = this.take(exchange, cause) ?? timer;
  }
}
