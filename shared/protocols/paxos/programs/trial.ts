/**
 * One game of `check`: the program in one seat, honest bots in the others, and the referee. As in Paxos.tla, a message
 * stays in the network once it is sent. It is lost if no step delivers it, and duplicated if several do.
 */
import type { Crashed, Recovered, Unstamped } from '#shared/engine/game/events.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import type { RecordEvent } from '#shared/engine/game/record.ts';
import type { SessionRecord } from '../play/record.ts';
import { textbookAnswer, toReply, type GeneralAnswer } from '../answer.ts';
import type { ProtocolAct } from '../events.ts';
import type { Finding } from '../finding.ts';
import { canProve } from '../knowledge.ts';
import { isRequest, type Pair, type Reply, type Request } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import { valueSent } from '../proposer-state.ts';
import { advance, findingsOnAct, generalIn, newReferee, officerIn, type Referee } from '../referee.ts';
import type { RuleId } from '../rules.ts';
import { highestReported } from '../safe-values.ts';
import {
  acceptorsOf,
  armyOf,
  isAcceptor,
  isProposer,
  proposersOf,
  type Acceptor,
  type Proposer,
  type Seat,
} from '#shared/engine/game/seats.ts';
import { Breakdown, InvalidAnswer, type TestedProgram } from '#shared/learning/lab/breakdown.ts';
import { initFor, inputFor, type Input, type Output, type ProposerMessage } from './lines.ts';
import { json } from '#shared/learning/lab/phrases.ts';
import { excusingVariant, type SafeVariant } from './variants.ts';

export type PaxosProgram = TestedProgram<Input, Output>;

export type RemarkId = RuleId | SafeVariant;

export interface Setup {
  readonly seat: Seat;
  readonly armies: number;
  /** How many proposers take part, from P1 on. They share out the numbers in that order. */
  readonly proposers: number;
  /** The first is the program's own value. Bots take the others, one after another. */
  readonly values: readonly string[];
  /** P1's first number, if it is not 1, and the step of every series, if it is more than `proposers`. */
  readonly lowest?: number;
  readonly step?: number;
  /** The acceptors in the order in which `init` lists them, if that is not the usual one. */
  readonly acceptors?: readonly Acceptor[];
  /** The game begins in a new process, and every crash really restarts it. */
  readonly restarts?: boolean;
  /** An acceptor that replies without storing is judged as if it had stored what it said. */
  readonly forgivesStorage?: boolean;
}

/** The messages of one phase from one seat to another. A rejection belongs to the phase of its request. */
export interface MessageRoute {
  readonly from: Seat;
  readonly to: Seat;
  readonly phase: 1 | 2;
}

/** Steps name no numbers, so they fit any program, and still make sense when earlier steps are dropped. */
export type TrialStep =
  /** A bot takes its next number or, with `outbid`, its first one above all that are in use. */
  | { readonly do: 'timeout'; readonly seat: Proposer; readonly outbid: boolean }
  /** Delivers the link's latest message, or the one `back` places before it. Does nothing if there is none. */
  | ({ readonly do: 'deliver'; readonly back: number } & MessageRoute)
  | { readonly do: 'crash' }
  /** The test of progress: rivals fall silent, and every new message is delivered, except to the acceptors that are down. */
  | { readonly do: 'settle'; readonly down: readonly Acceptor[] };

export interface TrialMessage extends MessageRoute {
  readonly letter: Request | Reply;
  isDelivered: boolean;
}

export interface Exchange {
  readonly input: Input;
  readonly output: Output;
}

export const MAX_TIMEOUTS = 50;
/** A program that keeps the network busy still gets its timeouts. */
const DELIVERIES_PER_TIMEOUT = 200;
const MS_PER_EVENT = 500;

function granted({ promised, accepted }: Notebook, request: Request): Notebook {
  const vote = request.kind === 'accept' ? { n: request.n, value: request.value } : accepted;
  return { promised: Math.max(promised, request.n), accepted: vote };
}

function seriesOf({ proposers, lowest = 1, step = proposers }: Setup, seat: Proposer): { first: number; step: number } {
  return { first: lowest + armyOf(seat) - 1, step };
}

/** The proposer who owns number `n`. A number that is in nobody's series goes to a bot. */
function ownerOf(setup: Setup, n: number): Proposer {
  const owner = proposersOf(setup.proposers).find((seat) => {
    const { first, step } = seriesOf(setup, seat);
    return (n - first) % step === 0;
  });
  return owner ?? (setup.seat === 'P1' ? 'P2' : 'P1');
}

export class Trial {
  readonly setup: Setup;
  readonly referee: Referee;
  /** The steps that had an effect. */
  readonly steps: TrialStep[] = [];
  readonly messages: TrialMessage[] = [];
  readonly exchanges: Exchange[] = [];
  /** All that the referee has found in the program's moves, except what a safe variant excuses. */
  readonly findings: Finding[] = [];
  /** The index of the exchange at which a failed test of progress began. */
  stalledAt: number | null = null;
  breakdown: Breakdown | null = null;
  readonly #subject: PaxosProgram;
  readonly #events: RecordEvent[] = [];
  readonly #variants = new Set<SafeVariant>();
  readonly #knownValues = new Set<string>();
  #stored: unknown = null;
  #hasDecided = false;
  #highest = 0;

  private constructor(setup: Setup, subject: PaxosProgram) {
    this.setup = setup;
    this.#subject = subject;
    this.referee = newReferee({ armies: setup.armies, acceptRule: 'textbook', tent: 'separate' });
  }

  /** Plays until the steps run out or the program fails. `steps` may read the game so far to choose the next one. */
  static async play(setup: Setup, subject: PaxosProgram, steps: (trial: Trial) => Iterable<TrialStep>): Promise<Trial> {
    const trial = new Trial(setup, subject);
    try {
      await trial.#init();
      await trial.continue(steps(trial), () => trial.hasFailed);
    } catch (error) {
      if (!(error instanceof Breakdown)) throw error;
      trial.breakdown = error;
    }
    return trial;
  }

  /** Plays further steps, whether or not the program has failed. */
  async continue(steps: Iterable<TrialStep>, isDone: () => boolean): Promise<void> {
    for (const step of steps) {
      if (isDone()) return;
      // A step is listed before it is taken, because the program may break down in it.
      if (step.do !== 'settle') this.steps.push(step);
      if (!(await this.#take(step))) this.steps.pop();
    }
  }

  get violations(): readonly Finding[] {
    return this.findings.filter(({ severity }) => severity === 'unsafe' || severity === 'belief');
  }

  /** The safe variants and harmless findings to mention to the programmer. They don't fail the program. */
  get remarks(): ReadonlySet<RemarkId> {
    const { violations } = this;
    const harmless = this.findings.filter((one) => !violations.includes(one));
    return new Set([...this.#variants, ...harmless.map(({ rule }) => rule)]);
  }

  get hasDecided(): boolean {
    return this.#hasDecided;
  }

  get hasFailed(): boolean {
    return this.stalledAt !== null || this.breakdown !== null || this.violations.length > 0;
  }

  messagesOn({ from, to, phase }: MessageRoute): readonly TrialMessage[] {
    return this.messages.filter((one) => one.from === from && one.to === to && one.phase === phase);
  }

  deliveryOf(message: TrialMessage): TrialStep {
    const { from, to, phase } = message;
    return { do: 'deliver', from, to, phase, back: this.messagesOn(message).toReversed().indexOf(message) };
  }

  record(id: string): SessionRecord {
    const { armies, acceptRule, tent } = this.referee.settings;
    return {
      header: { format: RECORD_FORMAT, id, armies, acceptRule, tent, program: this.setup.seat },
      events: [...this.#events, { ...this.#stamp(), type: 'ended' }],
    };
  }

  async #take(step: TrialStep): Promise<boolean> {
    const { seat } = this.setup;
    switch (step.do) {
      case 'timeout':
        await this.#timeout(step.seat, step.outbid);
        return true;
      case 'deliver': {
        const message = this.messagesOn(step).at(-1 - step.back);
        if (message !== undefined) await this.#deliver(message);
        return message !== undefined;
      }
      case 'crash':
        this.#note({ type: 'crashed', seat });
        this.#note({ type: 'recovered', seat });
        await this.#init();
        return true;
      case 'settle': {
        const start = this.steps.length;
        await this.#settle(step.down);
        // Collapse the steps into one `settle`. After a violation or a breakdown, keep the single steps so that they can be shrunk.
        if (this.violations.length === 0) this.steps.splice(start, Infinity, step);
        return true;
      }
    }
  }

  async #init(): Promise<void> {
    const { seat, armies, values, acceptors = acceptorsOf(armies) } = this.setup;
    const [value = ''] = values;
    const proposer = isProposer(seat) ? { value, ...seriesOf(this.setup, seat) } : undefined;
    this.#knownValues.add(value);
    if (this.setup.restarts === true) await this.#subject.restart();
    const { notebook } = await this.#tell({ ...initFor(seat, armies, this.#stored, proposer), acceptors });
    if (isAcceptor(seat) && notebook !== null) this.#move(seat, { type: 'wrote', by: seat, notebook });
  }

  async #timeout(seat: Proposer, outbid: boolean): Promise<void> {
    if (seat === this.setup.seat) {
      await this.#tell({ type: 'timeout' });
      return;
    }
    const { first, step } = seriesOf(this.setup, seat);
    const above = outbid ? this.#highest : officerIn(this.referee, seat).proposer.highest;
    const n = first + Math.max(0, Math.floor((above - first) / step) + 1) * step;
    if (!Number.isSafeInteger(n)) return;
    for (const to of acceptorsOf(this.setup.armies)) this.#send(seat, { to, type: 'prepare', n });
  }

  async #deliver(message: TrialMessage): Promise<void> {
    const { letter } = message;
    message.isDelivered = true;
    this.#apply({ type: 'delivered', letter: letter.id });
    if (letter.to !== this.setup.seat) {
      if (!isRequest(letter)) return this.#proposeIfReady(letter.to);
      return this.#answer(letter, textbookAnswer(generalIn(this.referee, letter.to).acceptor, letter));
    }
    if (letter.kind === 'promise' && letter.accepted !== null) this.#knownValues.add(letter.accepted.value);
    const { notebook, reply } = await this.#tell(inputFor(letter));
    if (!isRequest(letter)) return;
    const before = generalIn(this.referee, letter.to).notebook;
    const isForgiven = this.setup.forgivesStorage === true && reply !== null && reply.kind !== 'reject';
    this.#answer(letter, { notebook: notebook ?? (isForgiven ? granted(before, letter) : before), reply });
  }

  /** A bot proposes once for each number, as soon as a majority has promised it. */
  #proposeIfReady(seat: Proposer): void {
    const { proposer } = officerIn(this.referee, seat);
    const n = proposer.highest;
    const reports = proposer.promises.get(n);
    if (reports === undefined || reports.size < this.referee.quorum || proposer.accepts.has(n)) return;
    const value = highestReported(reports)[0] ?? this.#freshValue();
    for (const to of acceptorsOf(this.setup.armies)) this.#send(seat, { to, type: 'accept', n, value });
  }

  #freshValue(): string {
    const others = this.setup.values.slice(1);
    return others[this.referee.proposed.size % others.length] ?? '';
  }

  #answer(request: Request, { notebook, reply: draft }: GeneralAnswer): void {
    const { id: re, from, to: by, kind } = request;
    const reply = draft && toReply(draft, request, this.#nextId());
    this.#move(by, { type: 'answered', by, re, notebook, reply });
    this.#highest = Math.max(this.#highest, notebook.promised);
    if (reply === null) return;
    this.messages.push({ from: by, to: from, phase: kind === 'prepare' ? 1 : 2, letter: reply, isDelivered: false });
  }

  /** Asks the program, and carries out a proposer's answer. An acceptor's is left to the caller. */
  async #tell(input: Input): Promise<Output> {
    const output = await this.#subject.ask(input);
    this.exchanges.push({ input, output });
    if ('store' in output) this.#stored = output.store;
    const { seat } = this.setup;
    if (!isProposer(seat)) return output;
    for (const proposal of output.send) {
      this.#letOwnerUse(proposal);
      this.#send(seat, proposal);
    }
    if (output.decide !== null) this.#claim(seat, output.decide);
    for (const proposal of output.send) {
      if (proposal.type === 'prepare' || this.#knownValues.has(proposal.value) || this.hasFailed) continue;
      const expected = 'Expected the value from init, or one that a promise reported';
      const advice = 'Remember that init clears everything except "stored".';
      throw new InvalidAnswer(`${expected}, but it sent ${json(proposal.value)}. ${advice}`, input, expected);
    }
    return output;
  }

  /** If the number is not the program's, a bot uses it first. So the record itself shows O6 to any judge. */
  #letOwnerUse({ to, n }: ProposerMessage): void {
    const owner = ownerOf(this.setup, n);
    if (owner !== this.setup.seat && !this.referee.owners.has(n)) this.#send(owner, { to, type: 'prepare', n });
  }

  #send(from: Proposer, proposal: ProposerMessage): void {
    const { to, n } = proposal;
    const id = this.#nextId();
    const letter: Request =
      proposal.type === 'prepare'
        ? { id, from, to, kind: 'prepare', n }
        : { id, from, to, kind: 'accept', n, value: proposal.value };
    this.#move(from, { type: 'sent', letter });
    this.#highest = Math.max(this.#highest, n);
    this.messages.push({ from, to, phase: letter.kind === 'prepare' ? 1 : 2, letter, isDelivered: false });
  }

  #claim(by: Proposer, { n, value }: Pair): void {
    const evidence = this.messages.flatMap(({ letter, isDelivered }) => {
      const vote = letter.kind === 'promise' ? letter.accepted : letter.kind === 'accepted' ? letter : null;
      return isDelivered && letter.to === by && vote?.n === n && vote.value === value ? [letter.id] : [];
    });
    this.#move(by, { type: 'claimed', by, n, value, evidence });
    this.#hasDecided = true;
  }

  /** Runs the test of progress. An acceptor gets a bot as its proposer, and must be among those that vote for the decision. */
  async #settle(down: readonly Seat[]): Promise<void> {
    const { seat } = this.setup;
    const leader = isProposer(seat) ? seat : 'P1';
    const start = this.exchanges.length;
    let next = this.messages.length;
    for (let timeouts = 0; timeouts < MAX_TIMEOUTS; timeouts += 1) {
      if (this.#hasDecided || this.hasFailed) return;
      this.steps.push({ do: 'timeout', seat: leader, outbid: true });
      await this.#timeout(leader, true);
      for (const end = next + DELIVERIES_PER_TIMEOUT; next < end && !this.#isOver(leader); next += 1) {
        const message = this.messages[next];
        if (message === undefined) break;
        if (down.includes(message.to)) continue;
        this.steps.push(this.deliveryOf(message));
        await this.#deliver(message);
      }
      if (this.#isOver(leader)) return;
    }
    this.stalledAt = start;
  }

  #isOver(leader: Proposer): boolean {
    if (this.#hasDecided || this.hasFailed) return true;
    const { proposer, knowledge } = officerIn(this.referee, leader);
    const n = proposer.highest;
    const value = valueSent(proposer, n);
    if (leader === this.setup.seat || value === null) return false;
    const replies = this.messagesOn({ from: this.setup.seat, to: leader, phase: 2 });
    const hasVoted = replies.some(({ letter }) => letter.kind === 'accepted' && letter.n === n);
    return hasVoted && canProve(knowledge, { n, value }, this.referee.quorum);
  }

  #move(by: Seat, act: ProtocolAct): void {
    for (const finding of by === this.setup.seat ? findingsOnAct(this.referee, act) : []) {
      const variant = excusingVariant(this.referee, act, finding);
      if (variant === null) this.findings.push(finding);
      else this.#variants.add(variant);
    }
    this.#apply(act);
  }

  #apply(act: ProtocolAct): void {
    const { seq, at } = this.#stamp();
    const event = { seq, at, ...act };
    this.#events.push(event);
    advance(this.referee, event);
  }

  #note(raid: Unstamped<Crashed | Recovered>): void {
    this.#events.push({ ...this.#stamp(), ...raid });
  }

  #stamp(): { seq: number; at: number } {
    const seq = this.#events.length + 1;
    return { seq, at: seq * MS_PER_EVENT };
  }

  #nextId(): string {
    return `L${this.messages.length + 1}`;
  }
}
