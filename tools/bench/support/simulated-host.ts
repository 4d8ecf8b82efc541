/** The real host, in memory and in simulated time. */
import { setImmediate as turn } from 'node:timers/promises';
import { sha256 } from '#shared/engine/game/chance.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { NO_METRICS } from '#shared/host/base/deps.ts';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { createHost, type Host } from '#shared/host/host.ts';
import { fakeClock } from './fake-clock.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

const LIMITS = {
  members: 80,
  students: 400,
  tailEvents: 10_000,
  idleMinutes: 15,
  roomLog: 1e7,
  classLog: 1e7,
  logAtOnce: 1e6,
  logPerSecond: 1e4,
  unfinishedDays: 7,
  finishedDays: 30,
  classDays: Infinity,
  scheduledDays: 730,
  longestDays: Infinity,
};

export class SimulatedHost {
  readonly clock = fakeClock();
  /** What the host has logged as an error or a warning. */
  readonly errors: unknown[] = [];
  readonly dice: Dice;
  readonly store = memoryStore(() => 0);
  host: Host;
  readonly #seed: string;
  #count = 0;

  constructor(seed: string) {
    this.#seed = seed;
    this.dice = new Dice(seed);
    this.host = this.#newHost();
  }

  readonly id = (): string => {
    this.#count += 1;
    return String(this.#count).padStart(6, '0');
  };

  async restart(): Promise<void> {
    await this.host.stop();
    this.host = this.#newHost();
  }

  /** Lets commits and frames go through while the clock stands still. */
  async settle(most = 8): Promise<void> {
    for (let turns = 0; turns < most; turns += 1) await turn();
  }

  #newHost(): Host {
    const { id, clock, dice } = this;
    const note = (details: unknown): void => void this.errors.push(details);
    return createHost({
      protocols: PROTOCOLS,
      store: this.store,
      clock,
      wallTime: clock.now,
      ids: { code: id, session: id, seed: () => `${this.#seed} ${id()}`, tokenHash: (token) => token, sha256 },
      chance: () => dice.below(1000) / 1000,
      judge: (text) => Promise.resolve(judgeGame(PROTOCOLS, text)),
      limits: LIMITS,
      log: { error: note, warn: note },
      metrics: NO_METRICS,
      lan: () => [],
    });
  }
}
