import { expect, test } from 'vitest';
import { activityIn, activityByStudent } from '#shared/class/marks/games/activity-by-person.ts';
import type { Violation } from '#shared/protocols/paxos/finding.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { headerFor, newPlay, playWithBots } from '../../../support/play.ts';

const { header, events } = playWithBots(newPlay(headerFor('deeds')), { until: 60_000 });
const [first, second] = events.filter((event) => event.type === 'sent' && event.letter.from === 'P1');

const seated = (seat: string, player: string | null, bot = false) => ({
  at: 0,
  seq: 0,
  type: 'seated',
  seat,
  player,
  bot,
});
const broken = (seq: number | undefined, rule: Violation['rule'], rest: Partial<Violation> = {}): Violation => ({
  seq: seq ?? 0,
  by: 'P1',
  rule,
  severity: 'unsafe',
  root: true,
  ...rest,
});
const activity = (seats: readonly object[], violations: readonly Violation[] = [], stage = {}) =>
  activityIn(paxos, { header: { ...header, stage }, events: [...seats, ...events] as typeof events }, violations);

test('a seated player who sends a letter counts as active, and a bot’s moves count for nobody', () => {
  const { seats, lasted } = activity([seated('P1', 'm2'), seated('P2', 'm3', true), seated('P3', null, true)]);
  expect(seats).toEqual([
    { seat: 'P1', player: 'm2', acted: true, broken: 0 },
    { seat: 'P2', player: 'm3', acted: false, broken: 0 },
  ]);
  expect(lasted).toBe(events.at(-1)?.at);
});

test('a broken rule counts once per game, and only if it is unsafe, a root cause and not scripted', () => {
  const count = (violations: readonly Violation[], stage = {}) =>
    activity([seated('P1', 'm2')], violations, stage).seats[0]?.broken;
  expect(count([broken(first?.seq, 'O1'), broken(second?.seq, 'O1')])).toBe(1);
  expect(count([broken(first?.seq, 'O1'), broken(second?.seq, 'O2')])).toBe(2);
  expect(count([broken(first?.seq, 'O1', { severity: 'odd' }), broken(second?.seq, 'O2', { root: false })])).toBe(0);
  expect(count([broken(first?.seq, 'O1')], { P1: { breaks: 'O1' } })).toBe(0);
});

test('a student who shares a seat is credited with its moves, and a player who is not in the class is left out', () => {
  const game = activity([seated('P1', 'm2'), seated('P2', 'm9')], [broken(first?.seq, 'O1')]);
  const students = new Map([
    ['m2', 's1'],
    ['m3', 's2'],
    ['m4', 's3'],
  ]);
  const beside = new Map([
    ['m2', 'P1'],
    ['m3', 'P1'],
    ['m4', 'red'],
  ] as const);
  expect(
    activityByStudent(game, students, beside).map(({ student, acted, broken: rules }) => [student, acted, rules]),
  ).toEqual([
    ['s1', true, 1],
    ['s2', true, 1],
    ['s3', game.red.acted, 0],
  ]);
});
