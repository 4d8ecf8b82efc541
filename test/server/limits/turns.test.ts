import { expect, test } from 'vitest';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { ThrottleQueue, type Client } from '#server/limits/queueing-throttle.ts';

const PAUSE_MS = 200;

/** Everything that can happen without time going on has happened. */
const settled = () => new Promise<void>((resolve) => setImmediate(resolve));

function guessing() {
  const clock = fakeClock();
  const turns = new ThrottleQueue(clock, PAUSE_MS);
  const tried: string[] = [];
  const guess = (name: string, isRight: boolean, client: Partial<Client> = {}) => {
    const work = () => {
      tried.push(name);
      return Promise.resolve(isRight);
    };
    void turns.take({ address: 'school', counted: 1, gone: false, ...client }, work, (right) => !right);
  };
  /** What is tried in this pause after a wrong guess, and what before it. */
  const next = async () => {
    clock.advance(PAUSE_MS);
    await settled();
    return tried.splice(0);
  };
  return { guess, next };
}

test('right guesses cause no delay, and a wrong guess delays those behind it', async () => {
  const { guess, next } = guessing();
  for (const name of ['a', 'b', 'c']) guess(name, true);
  guess('wrong', false);
  for (const name of ['d', 'e']) guess(name, true);
  await settled();
  expect(await next()).toEqual(['a', 'b', 'c', 'wrong', 'd', 'e']);
});

test('within one address, the client with the fewest wrong guesses goes first', async () => {
  const { guess, next } = guessing();
  for (const name of ['first', 'second', 'third']) guess(name, false, { counted: 9 });
  guess('student', true);
  await settled();
  expect(await next()).toEqual(['first', 'student', 'second']);
  expect(await next()).toEqual(['third']);
});

test('after a wrong guess, another address goes first', async () => {
  const { guess, next } = guessing();
  for (const name of ['a1', 'a2', 'a3']) guess(name, false);
  for (const name of ['b1', 'b2']) guess(name, false, { address: 'elsewhere' });
  await settled();
  expect(await next()).toEqual(['a1', 'b1']);
  expect([await next(), await next(), await next()]).toEqual([['a2'], ['b2'], ['a3']]);
});

test('a client that has disconnected uses up no turn', async () => {
  const { guess, next } = guessing();
  guess('wrong', false);
  guess('gone', false, { gone: true });
  guess('here', true);
  await settled();
  expect(await next()).toEqual(['wrong', 'here']);
});

test('a client that has disconnected is dropped from the queue, even if others are ahead of it', async () => {
  const clock = fakeClock();
  const turns = new ThrottleQueue(clock, PAUSE_MS);
  const guess = (counted: number, gone: boolean) =>
    turns.take(
      { address: 'school', counted, gone },
      () => Promise.resolve(false),
      () => true,
    );
  await guess(1, false);
  const left = guess(9, true);
  void guess(1, false);
  clock.advance(PAUSE_MS);
  expect(await Promise.race([left, settled()])).toBeNull();
});
