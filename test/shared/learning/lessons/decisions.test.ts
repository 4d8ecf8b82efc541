/** Whether a player decided rightly, by the record: the first choice counts. */
import { describe, expect, test } from 'vitest';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { decisionAt, hasActed, hasDecidedRight } from '#shared/learning/lessons/decisions.ts';
import { actIn, isCorrectMove } from '#shared/protocols/paxos/lessons/decisions.ts';
import { LESSONS } from '../../../support/built-in-lessons.ts';
import type { KeyDecision } from '#shared/learning/lessons/lesson.ts';
import { stubbornOfficer } from '#shared/protocols/paxos/lessons/ladder/stubborn-officer.ts';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import { playLesson } from '../../../support/lesson-play.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

const THIRD: readonly KeyDecision[] = [{ by: 'P1', act: 'accept', n: 3 }];

describe('hasDecidedRight', () => {
  test('is false for an officer who ignores the highest-numbered report (O4), and true for one who adopts it', () => {
    const stubborn = playLesson(stubbornOfficer, 1);
    expect(hasDecidedRight(paxos, THIRD, 'P1', stubborn.verdict, stubborn.play)).toBe(false);
    const honest = playLesson(crossingLesson, 1);
    expect(hasDecidedRight(paxos, THIRD, 'P1', honest.verdict, honest.play)).toBe(true);
  });

  test('is false for a seat that had no decision to make, or never made it', () => {
    const { play, verdict } = playLesson(crossingLesson, 1);
    expect(hasDecidedRight(paxos, THIRD, 'P2', verdict, play)).toBe(false);
    expect(hasDecidedRight(paxos, [{ by: 'P1', act: 'accept', n: 9 }], 'P1', verdict, play)).toBe(false);
    expect([hasActed(paxos, 'P1', play), hasActed(paxos, 'P3', { ...play, events: play.events.slice(0, 3) })]).toEqual([
      true,
      false,
    ]);
  });
});

test('a move matches a lesson’s decision if it is of the same kind, under the same or a higher proposal number', () => {
  const accept = (n: number): PlayerCommand => ({ type: 'accept', to: ['A1'], n, value: '06:00' });
  const at = (n: number) => decisionAt(THIRD, 'P1', actIn(accept(n), { received: new Map() }));
  expect([at(2), at(3), at(4)]).toEqual([-1, 0, 0]);
  expect(decisionAt(THIRD, 'P1', actIn({ type: 'order', value: null }, { received: new Map() }))).toBe(-1);
  const hints = [
    [],
    [{ severity: 'odd', certain: true }],
    [{ severity: 'slow', certain: true }],
    [{ severity: 'unsafe', certain: false }],
  ] as const;
  expect(hints.map(isCorrectMove)).toEqual([true, true, false, true]);
});

test('a lesson that asks for a decision has one for each seat that it offers', () => {
  const without = LESSONS.filter(({ goals }) => goals.some(({ kind }) => kind === 'decide')).flatMap((lesson) =>
    lesson.seats
      .filter((seat) => !lesson.decisions?.some(({ by }) => by === seat))
      .map((seat) => `${lesson.id} ${seat}`),
  );
  expect(without).toEqual([]);
});
