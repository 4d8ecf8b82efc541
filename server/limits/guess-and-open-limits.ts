/**
 * Rate limits for one connection: on guessing short secrets, and on opening rooms and classes. Short secrets are codes,
 * passphrases and the server password. Wrong guesses by others never cause a correct secret to be refused.
 *
 * An attacker can try `missesInAll` codes in ten minutes, plus five a second through the queue. That is about 8 a
 * second, from all addresses together. There are 30⁶ codes. Finding one specific code takes more than a year. Finding
 * any of a thousand takes a day, and reveals only that it exists. Tokens have 192 random bits and cannot be guessed, so
 * token attempts are not counted.
 *
 * Codes in use at the attacker's own address are answered at once. Every two tries at those cost a new connection.
 */
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { Limits } from './limits.ts';
import type { RateLimits } from './rate-limiters.ts';
import type { QueueingThrottle, CountsAgainstLimit, Client } from './queueing-throttle.ts';

interface Connection {
  readonly connected: boolean;
}

class Counter implements Client {
  readonly address: string;
  readonly #connection: Connection;
  readonly #most: number;
  #counted = 0;
  #waiting = 0;

  constructor(address: string, connection: Connection, most: number) {
    this.address = address;
    this.#connection = connection;
    this.#most = most;
  }

  get gone(): boolean {
    return !this.#connection.connected;
  }

  get waiting(): number {
    return this.#waiting;
  }

  get counted(): number {
    return this.#counted + this.#waiting;
  }

  async run<Done>(
    limit: QueueingThrottle,
    kind: string,
    work: () => Promise<Done>,
    counts: CountsAgainstLimit<Done | null>,
  ): Promise<Done | Refused | null> {
    // A connection with the maximum number of pending requests must wait for some responses first.
    if (this.#waiting >= this.#most) return refused('too-fast', { seconds: 1 });
    this.#waiting += 1;
    try {
      const done = await limit.run(this, kind, work, counts);
      if (counts(done)) this.#counted += 1;
      return done;
    } finally {
      this.#waiting -= 1;
    }
  }
}

interface Deps {
  readonly rateLimits: Pick<RateLimits, 'codes' | 'known' | 'passphrases' | 'openings'>;
  readonly limits: Pick<Limits, 'requestsAtOnce'>;
}

export class GuessAndOpenLimits {
  readonly address: string;
  readonly #deps: Deps;
  readonly #guesses: Counter;
  readonly #openings: Counter;
  #code: string | null = null;

  constructor(address: string, connection: Connection, deps: Deps) {
    this.address = address;
    this.#deps = deps;
    this.#guesses = new Counter(address, connection, deps.limits.requestsAtOnce);
    this.#openings = new Counter(address, connection, deps.limits.requestsAtOnce);
  }

  /** Records the last valid code that this connection used. Null: the connection has closed. */
  uses(code: string | null): void {
    const { known } = this.#deps.rateLimits;
    const before = this.#code;
    this.#code = this.#guesses.gone ? null : code;
    if (this.#code !== null) known.add(this.address, this.#code);
    if (before !== null) known.release(this.address, before);
  }

  async lookUp<Found extends object>(
    code: string,
    find: () => Promise<Found | null>,
    unknown: Refused,
  ): Promise<Found | Refused> {
    const { codes, known } = this.#deps.rateLimits;
    // Allows one pending guess, such as a typo. With more, a program could see which one is answered first.
    const isKnown = this.#guesses.waiting <= 1 && known.has(this.address, code);
    const found = isKnown ? ((await find()) ?? unknown) : await this.#guess(codes, '', find, unknown);
    if (!('ok' in found)) this.uses(code);
    return found;
  }

  /** Returns null if the passphrase of this class is correct. The code `''` stands for the server password. */
  async unlock(code: string, isRight: () => Promise<boolean>, wrong: Refused): Promise<Refused | null> {
    const find = async () => ((await isRight()) ? {} : null);
    const found = await this.#guess(this.#deps.rateLimits.passphrases, code, find, wrong);
    return 'ok' in found ? found : null;
  }

  /** Each kind is counted separately, so opening rooms cannot stop an instructor from opening a class. */
  async open<Opened extends { readonly ok: boolean }>(
    kind: 'room' | 'class' | 'attempt' | 'passphrase' | 'sign-in',
    work: () => Promise<Opened>,
  ): Promise<Opened | Refused> {
    const isOpen = (opened: Opened | null) => opened?.ok === true;
    return (await this.#openings.run(this.#deps.rateLimits.openings, kind, work, isOpen)) ?? refused('moved');
  }

  async #guess<Found extends object>(
    limit: QueueingThrottle,
    lock: string,
    find: () => Promise<Found | null>,
    wrong: Refused,
  ): Promise<Found | Refused> {
    return (await this.#guesses.run(limit, lock, find, (found) => found === null)) ?? wrong;
  }
}
