/** One board under load: officers prepare ever higher numbers, and generals promise them. No act breaks a rule. */
import { ARMIES, prepare, promise, type Board, type BoardListener, type Contender } from './contender.ts';

/** The size of the timestamp buffers, far above the count of unanswered requests. No two officers share a slot. */
const REMEMBERED = 1024 * ARMIES;

/** Totals over all boards of a load. */
export interface Sum {
  sent: number;
  acknowledged: number;
  arrived: number;
  watched: number;
  /** Latencies from sending to receiving a letter, in milliseconds. Null while nothing is measured. */
  delays: number[] | null;
}

export class BoardPlay implements BoardListener {
  readonly #sum: Sum;
  /** When the request with this number was sent, and the answer to it. */
  readonly #asked = new Float64Array(REMEMBERED);
  readonly #answered = new Float64Array(REMEMBERED);
  /** By officer. */
  readonly #highest: number[] = [];
  #board: Board | null = null;
  /** The number of requests still to send. Each answer triggers one. */
  followUps = 0;

  private constructor(sum: Sum) {
    this.#sum = sum;
  }

  static async start(contender: Contender, port: number, index: number, sum: Sum): Promise<BoardPlay> {
    const play = new BoardPlay(sum);
    play.#board = await contender.board(port, index, play);
    return play;
  }

  /**
   * An officer asks the general of the next army, with its own next number. Each general gets
   * letters of one officer alone. So no letter overtakes another, and every request may be promised.
   */
  ask(officer: number): void {
    const n = (this.#highest[officer] ?? officer) + ARMIES;
    this.#highest[officer] = n;
    const general = ARMIES + ((officer + 1) % ARMIES);
    this.#asked[n % REMEMBERED] = performance.now();
    this.#send(officer, general, prepare(officer, general, n));
  }

  readonly acknowledged = (): void => {
    this.#sum.acknowledged += 1;
  };

  readonly watched = (letters: number): void => {
    this.#sum.watched += letters;
  };

  readonly arrived = (seat: number, n: number, id: string): void => {
    const { delays } = this.#sum;
    this.#sum.arrived += 1;
    const officer = n % ARMIES;
    if (seat < ARMIES) {
      delays?.push(performance.now() - (this.#answered[n % REMEMBERED] ?? 0));
      if (this.followUps > 0) {
        this.followUps -= 1;
        this.ask(officer);
      }
      return;
    }
    const now = performance.now();
    delays?.push(now - (this.#asked[n % REMEMBERED] ?? 0));
    this.#answered[n % REMEMBERED] = now;
    this.#send(seat, officer, promise(seat, id, n));
  };

  close(): void {
    this.#board?.close();
  }

  #send(from: number, to: number, act: string): void {
    this.#sum.sent += 1;
    this.#board?.send(from, to, act);
  }
}
