/** Goals of lessons, by the judge's own verdict on games that are told as scenes. */
import { describe, expect, test } from 'vitest';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import {
  gameTimesOf,
  goalsReached,
  ownViolations,
  type OwnContribution,
  type LessonRole,
} from '#shared/learning/lessons/goals.ts';
import type { Goal } from '#shared/learning/lessons/lesson.ts';
import { exampleText } from '../../../support/example-text.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

function game(name: string) {
  const read = readRecord(exampleText(name));
  if (!read.ok) throw new Error(`${name} is no record`);
  return { verdict: judgeRecord(read.record), clock: gameTimesOf(read.record.events) };
}

const ACTED: OwnContribution = { acted: true, decided: false, answered: null };

function reached(name: string, goal: Goal, role: LessonRole = 'P1', own = ACTED): boolean | null {
  const { verdict, clock } = game(name);
  return goalsReached(paxos, [goal], role, verdict, clock, own)[0]?.reached ?? null;
}

describe('goalsReached', () => {
  test('an outcome goal is reached if it matches the judge’s outcome', () => {
    const outcomes = ['consensus', 'undecided', 'broken'] as const;
    const said = (name: string) => outcomes.filter((kind) => reached(name, { kind }) === true);
    expect(said('story-sequential')).toEqual(['consensus']);
    expect(said('duel')).toEqual(['undecided']);
    expect(said('break-o3')).toEqual(['broken']);
  });

  test('a victory counts, earned or not', () => {
    const kind = 'victory';
    expect(
      ['battle-earned', 'battle-luck', 'battle-defeat', 'battle-stalemate'].map((name) => reached(name, { kind })),
    ).toEqual([true, true, false, false]);
  });

  test('a player who breaks a rule fails the “clean” goal and reaches “break” for it; the red army is always clean', () => {
    const { verdict } = game('break-o3');
    const guilty = verdict.violations.filter(({ severity }) => severity === 'unsafe').map(({ by }) => by);
    const [culprit] = guilty as LessonRole[];
    expect(reached('break-o3', { kind: 'clean' }, culprit)).toBe(false);
    expect(reached('break-o3', { kind: 'clean' }, 'red')).toBe(true);
    expect(reached('break-o3', { kind: 'break', rule: 'O3' }, culprit)).toBe(true);
    expect(reached('break-o3', { kind: 'break', rule: 'G4' }, culprit)).toBe(false);
    expect(reached('break-o3', { kind: 'break', rule: 'O3' }, 'red')).toBe(false);
  });

  test('an attack ordered without proof (X1) counts against both players of the army', () => {
    const { verdict } = game('order-unproven');
    const army = verdict.violations.find(({ rule }) => rule === 'X1')?.by.slice(-1);
    const rules = (role: LessonRole) => ownViolations(role, verdict).map(({ rule }) => rule);
    expect(rules(`A${Number(army)}`)).toContain('X1');
    expect(rules(`P${Number(army)}`)).toContain('X1');
  });

  test('"know" is reached only by a seat that has its own proof', () => {
    const { verdict } = game('story-sequential');
    for (const seat of ['P1', 'P2', 'A1', 'A2', 'A3'] as const) {
      expect(reached('story-sequential', { kind: 'know' }, seat), seat).toBe(verdict.knows[seat] !== null);
    }
    expect(Object.values(verdict.knows).some((since) => since !== null)).toBe(true);
    expect(reached('story-sequential', { kind: 'know' }, 'red')).toBe(false);
  });

  test('"chosen" is reached only if its time is the chosen one', () => {
    const value = game('story-sequential').verdict.chosen[0]?.value ?? '';
    expect(reached('story-sequential', { kind: 'chosen', value })).toBe(true);
    expect(reached('story-sequential', { kind: 'chosen', value: '23:59' })).toBe(false);
  });

  test('a “delay” goal counts the time until a value is first chosen, or the game ends', () => {
    const { verdict, clock } = game('story-sequential');
    const first = clock.at(verdict.chosen[0]?.seq ?? 0);
    expect(first).toBeGreaterThan(0);
    expect(reached('story-sequential', { kind: 'delay', for: first })).toBe(true);
    expect(reached('story-sequential', { kind: 'delay', for: first + 1 })).toBe(false);
    const { end } = game('duel').clock;
    expect(reached('duel', { kind: 'delay', for: end })).toBe(true);
    expect(reached('duel', { kind: 'delay', for: end + 1 })).toBe(false);
  });

  test('a “delay” goal fails if more messengers than its budget are stopped during the delay', () => {
    // Messengers are captured after 18, 19 and 20 seconds.
    const within = (least: number, budget: number) =>
      reached('vanished-officer', { kind: 'delay', for: least, budget });
    expect([within(20_001, 3), within(20_001, 2), within(20_000, 2)]).toEqual([true, false, true]);
  });

  test('a delay goal cannot be judged without the record', () => {
    const { verdict } = game('duel');
    expect(goalsReached(paxos, [{ kind: 'delay', for: 1 }], 'red', verdict, null, ACTED)[0]?.reached).toBeNull();
  });

  test('a player who made no move reaches no goal, whatever the others did', () => {
    const idle = { acted: false, decided: false, answered: null };
    expect(reached('story-sequential', { kind: 'consensus' }, 'P3', idle)).toBe(false);
    expect(reached('story-sequential', { kind: 'clean' }, 'P3', idle)).toBe(false);
  });

  test('"decide" is reached only if the player made the right decision', () => {
    expect(reached('duel', { kind: 'decide' })).toBe(false);
    expect(reached('duel', { kind: 'decide' }, 'P1', { acted: true, decided: true, answered: null })).toBe(true);
  });

  test('"answer" is reached if the player answered correctly, and is unknown if nobody was asked', () => {
    const answered = (right: boolean | null) =>
      reached('duel', { kind: 'answer' }, 'P1', { acted: true, decided: false, answered: right });
    expect([answered(true), answered(false), answered(null)]).toEqual([true, false, null]);
  });
});
