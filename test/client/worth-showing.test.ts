import { describe, expect, test } from 'vitest';
import type { GoalState } from '../../client/class/protocol-parts.ts';
import { goalIn, type RoomFacts } from '../../client/paxos/class/room-goal.ts';
import { factsOf } from '../../client/paxos/class/game-facts.ts';
import { worthOf, type Showable } from '../../client/paxos/class/worth-showing.ts';
import { isProtocolEvent, readRecord, type SessionRecord } from '../../shared/paxos/play/record.ts';
import type { RecordEvent } from '../../shared/game/record.ts';
import { judgeRecord } from '../../shared/paxos/judge/judge.ts';
import type { Verdict } from '../../shared/paxos/judge/verdict.ts';
import type { Goal } from '../../shared/lessons/lesson.ts';
import { exampleText } from '../support/example-text.ts';
import { cast } from '../../client/paxos/words/cast.ts';
import { stopWords } from '../../client/paxos/replay/stop-words.ts';
import { accountOf } from '../../shared/paxos/account/account.ts';
import { tourOf } from '../../shared/paxos/replay/tour.ts';
import { exampleSession } from './support/replays.ts';

const worthShowing = (games) => games.map((game) => ({ game, ...worthOf(game) }));

function recordOf(name: string): SessionRecord {
  const read = readRecord(exampleText(name));
  if (!read.ok) throw new Error(name);
  return read.record;
}

function game(name: string, goal: GoalState | null = null): Showable {
  const record = recordOf(name);
  const verdict = judgeRecord(record);
  return { session: name, verdict, facts: factsOf(record, verdict), goal, armies: record.header.armies };
}

const reasons = (games: readonly Showable[]) => worthShowing(games).map((one) => [one.game.session, one.reason.kind]);

describe('a finished game', () => {
  test('is described by what is most notable about it', () => {
    const clean = game('battle-earned');
    const value = clean.verdict.chosen[0]?.value ?? '';
    const all = [
      clean,
      { ...clean, session: 'planned', verdict: { outcome: 'undecided', chosen: [] }, goal: 'reached' } as const,
      {
        ...clean,
        session: 'harmless',
        facts: { ...clean.facts, mistake: { rule: 'O3', by: 'P1', player: null } },
      } as const,
      { ...clean, session: 'contested', facts: { ...clean.facts, numbers: 2 } },
      { ...clean, session: 'duel', facts: { ...clean.facts, numbers: 4 } },
      { ...clean, session: 'stranger', facts: { ...clean.facts, firsts: [`not ${value}`] } },
      { ...clean, session: 'silent', facts: { ...clean.facts, silent: true } },
      { ...clean, session: 'missed', goal: 'missed' } as const,
      { ...clean, session: 'stuck', verdict: { outcome: 'undecided', chosen: [] } } as const,
      game('break-o3'),
    ];
    expect(reasons(all).toReversed()).toEqual([
      ['break-o3', 'broken'],
      ['stuck', 'undecided'],
      ['missed', 'missed'],
      ['silent', 'silent'],
      ['stranger', 'stranger'],
      ['duel', 'duel'],
      ['contested', 'contested'],
      ['harmless', 'harmless'],
      ['planned', 'planned'],
      ['battle-earned', 'clean'],
    ]);
  });

  test('the mistake that is named is the one to blame, and whose it was', () => {
    const [first] = worthShowing([game('break-o3')]);
    expect(first?.reason).toMatchObject({ kind: 'broken', mistake: { rule: 'O3' } });
  });

  test('of a mistake without harm it is said whether a time was chosen, and nothing of a victory', () => {
    const idle = game('lucky-report');
    const [mistaken] = worthShowing([idle]);
    expect(mistaken?.reason).toMatchObject({ kind: 'harmless', value: idle.verdict.chosen[0]?.value });
    const [undecided] = worthShowing([{ ...idle, verdict: { outcome: 'undecided', chosen: [] } }]);
    expect(undecided?.reason).toMatchObject({ kind: 'harmless', value: null });
  });

  test('a duel of the examples surprises: nobody erred, and no time was chosen', () => {
    expect(reasons([game('duel')])).toEqual([['duel', 'deadlock']]);
    expect(reasons([game('duel', 'reached')])).toEqual([['duel', 'planned']]);
  });
});

describe('a game is opened right before', () => {
  const from = (game: Showable) => worthShowing([game])[0]?.from.seq;
  const seqOf = (name: string, isIt: (event: RecordEvent) => boolean) => recordOf(name).events.find(isIt)?.seq ?? NaN;

  test('the mistake that broke agreement, and luck that hid one', () => {
    const broken = game('break-o3');
    const { blame } = broken.verdict as Verdict;
    expect(from(broken)).toBe((blame[0]?.seq ?? NaN) - 1);
    expect(from({ ...broken, verdict: { outcome: 'consensus', chosen: broken.verdict.chosen } })).toBe(from(broken));
  });

  test('the second time, where nobody is to blame', () => {
    const broken = game('break-o3');
    const second = broken.verdict.chosen.find(({ value }) => value !== broken.verdict.chosen[0]?.value);
    const { facts } = broken;
    const before = { ...facts.before, mistake: null };
    expect(from({ ...broken, facts: { ...facts, mistake: null, before } })).toBe((second?.seq ?? NaN) - 1);
  });

  test('the act by which a time was chosen', () => {
    const clean = game('battle-earned');
    expect(from(clean)).toBe((clean.verdict.chosen[0]?.seq ?? NaN) - 1);
    expect(from({ ...clean, goal: 'missed' })).toBe(from(clean));
  });

  test('the last number of a duel', () => {
    const last = seqOf(
      'duel',
      (event) =>
        isProtocolEvent(event) && event.type === 'sent' && event.letter.kind === 'prepare' && event.letter.n === 4,
    );
    expect(from(game('duel'))).toBe(last - 1);
  });

  test('what should have come, where nobody wrote any more; a game without acts begins at its beginning', () => {
    const clean = game('battle-earned');
    const last = recordOf('battle-earned').events.findLast(({ type }) => type === 'sent' || type === 'answered');
    expect(from({ ...clean, verdict: { outcome: 'undecided', chosen: [] } })).toBe(last?.seq);
    expect(from({ ...clean, facts: { ...clean.facts, silent: true } })).toBe(0);
  });
});

describe('the goal of a room', () => {
  const facts: RoomFacts = { chosen: [], chosenAt: null, broken: [], victory: null, over: false, now: 30_000 };
  const one = { ...facts, chosen: ['06:00'], chosenAt: 20_000 };
  const two = { ...one, chosen: ['06:00', '07:00'] };
  const over = { over: true, victory: false };

  test.each<[Goal, readonly (GoalState | null)[]]>([
    [{ kind: 'consensus' }, ['open', 'reached', 'missed', 'missed']],
    [{ kind: 'chosen', value: '06:00' }, ['open', 'reached', 'missed', 'missed']],
    [{ kind: 'chosen', value: '07:00' }, ['open', 'missed', 'missed', 'missed']],
    [{ kind: 'undecided' }, ['open', 'missed', 'missed', 'reached']],
    [{ kind: 'broken' }, ['open', 'open', 'reached', 'missed']],
    [{ kind: 'victory' }, ['open', 'open', 'open', 'missed']],
    [{ kind: 'break', rule: 'O4' }, ['open', 'open', 'open', 'missed']],
    [{ kind: 'delay', for: 25_000 }, ['reached', 'missed', 'missed', 'reached']],
    [{ kind: 'decide' }, [null, null, null, null]],
  ])('%j: undecided, one time chosen, two, and the end without any', (goal, states) => {
    expect([facts, one, two, { ...facts, ...over }].map((so) => goalIn([goal], so))).toEqual(states);
  });

  test('is missed if one of several is, and there is none without a lesson', () => {
    expect(goalIn([{ kind: 'consensus' }, { kind: 'broken' }], { ...one, ...over })).toBe('missed');
    expect(goalIn([], one)).toBeNull();
  });
});

describe('O6: two officers use one number', () => {
  test('the debrief begins before it', () => {
    const [first] = worthShowing([game('number-reused')]);
    const seq = judgeRecord(recordOf('number-reused')).violations[0]?.seq ?? 0;
    expect(first).toMatchObject({ reason: { kind: 'reused' }, from: { seq: seq - 1 } });
  });

  test('both are named, and whose number it is', () => {
    const { index, record } = exampleSession('number-reused');
    expect(tourOf(index, accountOf(judgeRecord(record), index)).map((stop) => stopWords(stop, cast))).toContain(
      'Two officers have used number 1: first officer 1, and now officer 2. Only officer 1 is supposed to use it.',
    );
  });
});
