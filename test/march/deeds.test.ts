/** Who is credited with what at dawn. */
import { expect, test } from 'vitest';
import { readRecord } from '../../shared/judge/judge.ts';
import { accountOf } from '../../shared/paxos/march/account.ts';
import { protocol } from '../../shared/paxos/march/protocol.ts';
import { adviceOn } from '../../shared/paxos/play/help.ts';
import { Night } from '../support/march.ts';

/** Officer 1's proposal and officer 2's higher number both wait for two generals, who answer them in this order. */
function contest(fort, kinds) {
  const night = new Night('first');
  const to = ['A1', 'A2'];
  function act(seat, move) {
    expect(night.act(seat, { fort, ...move })).toBeNull();
    night.wait(8000);
  }
  function answer(kind) {
    for (const seat of to) {
      const { pending, pages } = night.views[seat];
      const re = pending.find(({ letter }) => letter.kind === kind).letter.id;
      act(seat, { type: 'answer', re, ...adviceOn(pages[fort - 1].view, re) });
    }
  }
  function deeds() {
    const { record } = readRecord([protocol], night.text);
    const all = accountOf(protocol.judge(record), { ...record, protocol }).deeds;
    return (seat) =>
      all
        .filter((deed) => deed.seat === seat)
        .map(({ type }) => type)
        .sort();
  }
  act('P1', { type: 'prepare', n: 4, to });
  answer('prepare');
  act('P1', { type: 'accept', n: 4, value: '06:00', to });
  act('P2', { type: 'prepare', n: 5, to });
  kinds.forEach(answer);
  const attack = (seat) =>
    act(seat, { type: 'attack', n: 4, value: '06:00', evidence: [...night.views[seat].received.keys()] });
  return { attack, deeds };
}

test('answering the higher number first bars the proposal', () => {
  expect(contest(1, ['prepare', 'accept']).deeds()('A1')).toEqual(['barred', 'refused']);
});

test('answering the proposal first lets it through, and taking a fort that its owner had proved is no rescue', () => {
  const { attack, deeds } = contest(1, ['accept', 'prepare']);
  attack('P2');
  expect(['A1', 'P1', 'P2'].map(deeds())).toEqual([['let-through', 'voted'], [], ['shortcut', 'took']]);
});

test('a fort beyond the gap earns no banner and no deciding vote', () => {
  const { attack, deeds } = contest(2, ['accept', 'prepare']);
  attack('P2');
  expect(['A1', 'P2'].map(deeds())).toEqual([['let-through'], []]);
});
