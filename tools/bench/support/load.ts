/** Load on one server: many boards at once, as fast as they go or at a given rate. */
import { setImmediate as nextTurn, setTimeout as wait } from 'node:timers/promises';
import { ARMIES, type Contender } from './contender.ts';
import type { ServerProcess } from './server-process.ts';
import { BoardPlay, type Sum } from './board-play.ts';

export interface Measured {
  readonly boards: number;
  /** Acknowledged letters a second. */
  readonly perSecond: number;
  /** Latency from sending to receiving a letter, in milliseconds. */
  readonly p50: number;
  readonly p99: number;
  /** The server's CPU time, in microseconds. */
  readonly cpuPerLetter: number;
  /** CPU utilization, from 0 to 1. */
  readonly serverBusy: number;
  readonly loadBusy: number;
}

/** Boards are set up a few at a time. */
const AT_ONCE = 20;
/** The bench fails when nothing has arrived for so long. */
const STUCK_MS = 60_000;

export class Load {
  readonly #server: ServerProcess;
  readonly #boards: readonly BoardPlay[];
  readonly #sum: Sum;

  private constructor(server: ServerProcess, boards: readonly BoardPlay[], sum: Sum) {
    this.#server = server;
    this.#boards = boards;
    this.#sum = sum;
  }

  /** Boards are numbered from `first`, to distinguish them from other boards on the same server. */
  static async start(contender: Contender, server: ServerProcess, count: number, first = 0): Promise<Load> {
    const sum: Sum = { sent: 0, acknowledged: 0, arrived: 0, watched: 0, delays: null };
    const boards: BoardPlay[] = [];
    while (boards.length < count) {
      const some = Math.min(AT_ONCE, count - boards.length);
      const next = Array.from({ length: some }, (_, i) => first + boards.length + i);
      boards.push(...(await Promise.all(next.map((i) => BoardPlay.start(contender, server.port, i, sum)))));
    }
    return new Load(server, boards, sum);
  }

  /** Requests leave at an even pace, whether or not they are answered. Half of the letters are answers. */
  async atRate(letters: number, warmUp: number, seconds: number): Promise<Measured> {
    let asked = 0;
    const start = performance.now();
    const askUntil = async (end: number): Promise<void> => {
      for (let now = start; now < end; now = performance.now()) {
        for (const due = ((now - start) / 1000) * (letters / 2); asked < due; asked += 1) {
          const round = Math.floor(asked / this.#boards.length);
          this.#boards[asked % this.#boards.length]?.ask(round % ARMIES);
        }
        await nextTurn();
      }
    };
    await askUntil(start + warmUp * 1000);
    const measured = await this.#measure(async () => askUntil(start + (warmUp + seconds) * 1000));
    await this.#drain();
    return measured;
  }

  /**
   * Sends `letters` on each board, a multiple of `2 * inFlight * ARMIES`. Each officer has `inFlight` unanswered
   * requests, and sends the next one upon each answer.
   */
  thisMany(letters: number, inFlight: number): Promise<Measured> {
    for (const board of this.#boards) board.followUps = letters / 2 - inFlight * ARMIES;
    return this.#measure(() => {
      this.#askAll(inFlight);
      return this.#drain();
    });
  }

  close(): void {
    for (const board of this.#boards) board.close();
  }

  #askAll(inFlight: number): void {
    for (const board of this.#boards) {
      for (let i = 0; i < inFlight; i += 1) for (let officer = 0; officer < ARMIES; officer += 1) board.ask(officer);
    }
  }

  async #measure(during: () => Promise<void>): Promise<Measured> {
    const sum = this.#sum;
    const delays: number[] = (sum.delays = []);
    const before = { at: performance.now(), cpu: this.#server.cpu(), own: process.cpuUsage(), ...sum };
    await during();
    const milliseconds = performance.now() - before.at;
    const cpu = this.#server.cpu() - before.cpu;
    const own = process.cpuUsage(before.own);
    const letters = sum.acknowledged - before.acknowledged;
    sum.delays = null;
    delays.sort((a, b) => a - b);
    return {
      boards: this.#boards.length,
      perSecond: (letters / milliseconds) * 1000,
      p50: delays[Math.floor(delays.length * 0.5)] ?? NaN,
      p99: delays[Math.floor(delays.length * 0.99)] ?? NaN,
      cpuPerLetter: (cpu * 1000) / letters,
      serverBusy: cpu / milliseconds,
      loadBusy: (own.user + own.system) / 1000 / milliseconds,
    };
  }

  /** Waits until every letter has been acknowledged, delivered and seen by the watcher. */
  async #drain(): Promise<void> {
    let last = 0;
    let moved = performance.now();
    for (;;) {
      const { sent, acknowledged, arrived, watched } = this.#sum;
      if (sent === acknowledged && sent === arrived && sent === watched) return;
      if (acknowledged + arrived + watched > last) {
        last = acknowledged + arrived + watched;
        moved = performance.now();
      }
      if (performance.now() > moved + STUCK_MS) throw new Error(`Letters went missing: ${JSON.stringify(this.#sum)}`);
      await wait(1);
    }
  }
}
