import { expect, test } from 'vitest';
import { ruleBreaksOf } from '#shared/class/marks/games/activity-by-person.ts';
import type { Violation } from '#shared/protocols/paxos/finding.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { headerFor, newPlay, playWithBots } from '../../../support/play.ts';

const { header, events } = playWithBots(newPlay(headerFor('breaches')), { until: 60_000 });
const [first, second] = events.filter((event) => event.type === 'sent' && event.letter.from === 'P1');
const other = events.find((event) => event.type === 'answered');

const seated = (seat: string, player: string | null, bot = false) => ({ at: 0, type: 'seated', seat, player, bot });
const broken = (seq: number | undefined, rule: Violation['rule'], root = true): Violation => ({
  seq: seq ?? 0,
  by: 'P1',
  rule,
  severity: 'unsafe',
  root,
});
/** Seats are taken before the first event; where events are counted from there is the same. */
const ruleBreaks = (seats: readonly object[], violations: readonly Violation[]) =>
  ruleBreaksOf(
    paxos.outline,
    { header, events: [...seats.map((one) => ({ ...one, seq: 0 })), ...events] as typeof events },
    violations,
  );

test('lists each person once per broken rule, root cause or not, sorted by rule', () => {
  const violations = [broken(first?.seq, 'O1'), broken(second?.seq, 'O1', false), broken(other?.seq, 'G1')];
  const by = other?.type === 'answered' ? other.by : '';
  expect(ruleBreaks([seated('P1', 'm2'), seated(by, 'm3')], violations)).toEqual([
    { rule: 'G1', by: ['m3'] },
    { rule: 'O1', by: ['m2'] },
  ]);
});

test('omits bots, and lists an unknown player as null', () => {
  expect(ruleBreaks([seated('P1', 'm2', true)], [broken(first?.seq, 'O1')])).toEqual([]);
  expect(ruleBreaks([], [broken(first?.seq, 'O1'), broken(second?.seq, 'O1')])).toEqual([{ rule: 'O1', by: [null] }]);
});
