/** When a battle's officer may ask again. Times are in seconds. */
import { describe, expect, test } from 'vitest';
import { retryAt } from '#shared/protocols/paxos/play/help.ts';
import { newView, viewEvent } from '#shared/protocols/paxos/play/view.ts';

const ask = (n: number) => ({ type: 'sent', letter: { id: `ask ${n}`, kind: 'prepare', from: 'P2', to: 'A1', n } });
const reply = (kind: string, from: string, n: number, id = `${kind} ${from} ${n}`) => ({
  type: 'delivered',
  letter: {
    id,
    re: `ask ${n}`,
    kind,
    from,
    to: 'P2',
    n,
    ...(kind === 'reject' ? { promised: 6 } : { accepted: null }),
  },
});

describe.each([
  ['the cunning red army', { cunning: true }],
  ['another person', {}],
])('an officer’s retry timer against %s', (_, more) => {
  function retryAfter(...timed: readonly (readonly [number, object])[]): number {
    const view = newView({ armies: 3, battle: true, ...more }, 'P2');
    for (const [seconds, event] of timed) viewEvent(view, { ...event, at: 1000 * seconds });
    return retryAt(view, true) / 1000;
  }
  const ASKED = [
    [0, ask(2)],
    [10, ask(5)],
  ] as const;

  describe.each([
    ['one promise', [reply('promise', 'A1', 5)]],
    ['one refusal', [reply('reject', 'A1', 5)]],
    ['two refusals', [reply('reject', 'A1', 5), reply('reject', 'A2', 5)]],
  ])('after %s', (_name, replies) => {
    const before = [...ASKED, ...replies.map((event) => [20, event] as const)];
    const [{ letter }] = replies;

    test.each([
      ['a resend', ask(5)],
      ['a late copy', replies[0]],
      ['the answer to a copy', reply(letter.kind, 'A1', 5, 'again')],
      ['a letter of an old round', reply('promise', 'A3', 2)],
    ])('%s does not restart the wait', (_what, late) => {
      expect(retryAfter(...before, [60, late])).toBe(retryAfter(...before));
    });
  });

  test('a new request restarts the wait, and so does a first reply, unless the round has failed', () => {
    expect(retryAfter([0, ask(2)], [25, ask(5)]) - retryAfter(...ASKED)).toBe(15);
    expect(retryAfter(...ASKED, [20, reply('promise', 'A1', 5)]) - retryAfter(...ASKED)).toBe(10);
    const refused = [...ASKED, [20, reply('reject', 'A1', 5)], [20, reply('reject', 'A2', 5)]] as const;
    expect(retryAfter(...refused, [60, reply('promise', 'A3', 5)])).toBe(retryAfter(...refused));
  });
});
