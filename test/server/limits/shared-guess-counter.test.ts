/** What is guessed wrong at one server counts at the others that have its database. */
import { expect, test } from 'vitest';
import { sharedGuessCounter, type SharedGuessCounter } from '#server/limits/shared-guess-counter.ts';
import { LIMITS } from '#server/limits/limits.ts';
import { newRateLimits } from '#server/limits/rate-limiters.ts';
import type { Clock } from '#shared/host/base/clock.ts';
import { openPostgres } from '#server/store/open-postgres.ts';
import { isInstalled } from '../../../tools/programs.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { TEST_LIMITS } from '../../support/patience.ts';
import { newDatabase } from '../../support/postgres.ts';

const GUEST = { address: '192.0.2.7', counted: 0, gone: false };
const MOST = 5;

/** A server at this database. `guess` tells whether a wrong guess was answered at once, and waits for what comes of it. */
function serverAt(address: string) {
  let pauses = 0;
  const clock: Clock = {
    ...fakeClock(),
    after: (_, ring) => {
      pauses += 1;
      setImmediate(ring);
      return () => undefined;
    },
  };
  const counting = sharedGuessCounter(address, TEST_LIMITS);
  let counted: readonly Promise<number>[] = [];
  const together: SharedGuessCounter = (key) => {
    const all = counting(key);
    counted = [...counted, all];
    return all;
  };
  const { codes } = newRateLimits({ ...LIMITS, missesPerAddress: MOST }, clock, together);
  return async (from = GUEST.address): Promise<boolean> => {
    const before = pauses;
    await codes.run(
      { ...GUEST, address: from },
      '',
      () => Promise.resolve(null),
      () => true,
    );
    await Promise.all(counted);
    await new Promise(setImmediate);
    return pauses === before;
  };
}

test.runIf(isInstalled('PostgreSQL'))(
  'an address that has guessed too often at one server is throttled at the others too',
  async () => {
    const address = await newDatabase();
    const store = await openPostgres(address, { warn: () => undefined }, TEST_LIMITS);
    if (typeof store === 'string') throw new Error(store);
    const one = serverAt(address);
    const other = serverAt(address);
    for (let i = 0; i < MOST; i += 1) expect(await one()).toBe(true);
    // It has not heard of them yet.
    expect(await other()).toBe(true);
    expect(await other()).toBe(false);
    expect(await other('192.0.2.8')).toBe(true);
    await store.close();
  },
);

test('while the database is away, each server counts alone', async () => {
  const guess = serverAt('postgresql://nobody@127.0.0.1:1/nowhere');
  for (let i = 0; i < MOST; i += 1) expect(await guess()).toBe(true);
  expect(await guess()).toBe(false);
});
