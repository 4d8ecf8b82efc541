/** The corner cases of docs/reference/two-phase-commit.md. Whole games are in scenes/. */
import { describe, expect, test } from 'vitest';
import { writeRecord } from '#shared/engine/game/record.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { judgeRecord, timeline } from '#shared/protocols/two-phase-commit/judge.ts';
import { playScene } from './scene.ts';

const ASKED = 'armies 2; P1 prepare -> A1 A2; deliver prepare';
const VOTED = `${ASKED}; A1 A2 answer prepare with [prepared] yes`;
const TOLD = `${VOTED}; deliver yes; P1 writes [committed]; P1 commit -> A1 A2; deliver commit -> A1`;
const A2_ASKS = 'A2 ask -> A1; deliver ask';

function judged(moves) {
  const { record, expected } = playScene(moves.replaceAll(';', '\n'));
  expect(readRecord(PROTOCOLS, writeRecord(record)).flaw).toBeUndefined();
  return { record, expected, verdict: judgeRecord(record), last: record.events.length };
}

test.each([
  [
    'T1: a later no does not cancel a yes',
    `${VOTED}; A1 answers prepare with [aborted] no ! T3 unsafe; deliver yes; deliver no; P1 writes [committed]`,
  ],
  ['T1: a yes in transit does not count', `${VOTED}; deliver A1 yes; P1 writes [committed] ! T1 unsafe`],
  ['T1 hides T7, and the later letters repeat a decision', `${ASKED}; P1 commit -> A1 A2 ! T1 unsafe`],
  ['T2: a commit letter counts without being answered', `${TOLD}; A1 writes [committed]`],
  [
    'T3: a general that has not said yes may abort, even if it wrote prepared',
    `${ASKED}; A1 writes [prepared]; A1 writes [aborted]`,
  ],
  ['T3: a commit letter does not allow an abort', `${TOLD}; A1 writes [aborted] ! T3 unsafe`],
  [
    'T4 is reported once for each seat',
    `${TOLD}; P1 abort -> A1 A2 ! T4 unsafe; A1 writes [committed]; A1 writes [aborted] ! T4 unsafe`,
  ],
  [
    'T4: leaving a wrong notebook as it is decides nothing',
    `${ASKED}; A1 answers prepare with [working] no ! T7 unsafe; A1 writes [committed] ! T4 unsafe consequence; A1 answers prepare with [committed]`,
  ],
  [
    'T5 is about the first yes only',
    `${VOTED}; P1 writes [aborted]; P1 abort -> A1; deliver abort; A1 writes [aborted]; A1 answers prepare with [aborted] yes`,
  ],
  ['T6, and not T5, if one move aborts and says yes', `${ASKED}; A1 answers prepare with [aborted] yes ! T6 unsafe`],
  [
    'T7, and not T4, if one move decides both ways',
    `${VOTED}; deliver yes; A1 ask -> P1; deliver ask; P1 answers ask with [committed] abort ! T7 unsafe`,
  ],
  ['T7 does not apply to a decided seat', `${ASKED}; P1 abort -> A1 A2 ! T7 unsafe`],
  [
    'T8: a promise in the same move counts, and a later root is preferred',
    `${ASKED}; A1 writes [prepared]; A1 answers prepare with [working] yes ! T8 unsafe`,
  ],
  ['T8: prepared may be erased before a promise', `${ASKED}; A1 writes [prepared]; A1 writes [working]`],
  ['T8: a decision may not go back to prepared', `${ASKED}; A1 writes [aborted]; A1 writes [prepared] ! T8 unsafe`],
  ['T9: a burnt commit', `${TOLD}; raid A1; recover A1; A1 writes [committed] ! T9 belief`],
  [
    'T9: a copy replaces a burnt letter',
    `${TOLD}; raid A1; recover A1; deliver again commit -> A1; A1 writes [committed]`,
  ],
  ['T10: a decision in the same move counts', `${TOLD}; ${A2_ASKS}; A1 answers ask with [committed] unsure ! T10 slow`],
  [
    'T10: an undecided officer may be unsure',
    `${VOTED}; A1 ask -> P1; deliver ask; P1 answers ask with [working] unsure`,
  ],
  [
    'T10 is a consequence of a notebook that says prepared',
    `${ASKED}; A1 writes [prepared]; ${A2_ASKS}; A1 answers ask with [prepared] unsure ! T10 slow consequence`,
  ],
  ['T11: a prepare after the decision', 'P1 writes [aborted]; P1 prepare -> A1 A2 ! T11 odd'],
  [
    'a move whose selected rule was reported before reports no other',
    `${ASKED}; A1 writes [aborted]; A1 answers prepare with [committed] ! T4 unsafe; A1 answers prepare with [aborted]; A1 answers prepare with [committed] yes`,
  ],
  [
    'rain and its consequences are the world’s',
    `${VOTED}; rain A1 ! T8 unsafe world; A1 writes [aborted] ! T3 unsafe consequence world; A1 ask -> A2 ! T11 odd`,
  ],
])('reports the expected violations: %s', (_, moves) => {
  const { verdict, expected } = judged(moves);
  expect(verdict.violations).toEqual(expected.violations);
});

describe('safety', () => {
  test('one general that decides both ways in one move breaks atomicity, and its written decision is the first', () => {
    const { verdict, last } = judged(`${ASKED}; A1 answers prepare with [committed] no`);
    expect(verdict.broken).toEqual({ atomicity: last, validity: last });
    expect(verdict.decided.A1).toEqual({ value: 'commit', seq: last });
  });

  test('a commit is valid if the last yes vote is cast in the same move', () => {
    const { verdict } = judged(
      `${ASKED}; A1 answers prepare with [prepared] yes; A2 answers prepare with [committed] yes`,
    );
    expect(verdict).toMatchObject({ broken: { validity: null }, quadrant: 'lucky', inDoubt: ['A1'] });
  });

  test('a unanimous commit breaks validity if a general never voted yes', () => {
    const { verdict } = judged('armies 2; A1 writes [committed]; A2 writes [committed]');
    expect(verdict).toMatchObject({ outcome: 'broken', broken: { atomicity: null, validity: 1 } });
  });

  test('an officer’s decision that differs from the generals’ does not break atomicity', () => {
    const { verdict } = judged('armies 2; P1 writes [committed]; A1 writes [aborted]; A2 writes [aborted]');
    expect(verdict).toMatchObject({ outcome: 'aborted', quadrant: 'lucky' });
  });
});

test.each([
  ['blocked', 'the officer is down and all are in doubt', `${VOTED}; raid P1`],
  ['undecided', 'the officer has recovered', `${VOTED}; raid P1; recover P1`],
  ['undecided', 'no general is up', `${VOTED}; raid P1; raid A1; raid A2`],
  ['undecided', 'a general has not voted', `${ASKED}; A1 answers prepare with [prepared] yes; raid P1`],
  ['blocked', 'that general is down', `${ASKED}; A1 answers prepare with [prepared] yes; raid P1; raid A2`],
  ['undecided', 'a general holds the decision', `${TOLD}; raid P1`],
  ['blocked', 'that letter is burnt and the other is in transit', `${TOLD}; raid P1; raid A1; recover A1`],
])('the outcome is %s if %s', (outcome, _, moves) => {
  expect(judged(moves).verdict).toMatchObject({ outcome, quadrant: 'stuck' });
});

test('the timeline has the state after each event, and repeats it for an unknown one', () => {
  const { record, last } = judged(`${VOTED}; raid P1; A1 writes [aborted]`);
  record.events.push({ seq: last + 1, at: 99_000, type: 'paused' });
  const [blocked, left, paused] = [...timeline(record)].slice(-3);
  const waiting = { promised: true, decision: null };
  expect(blocked).toEqual({
    seq: last - 1,
    duty: { P1: { promised: false, decision: null }, A1: waiting, A2: waiting },
    down: ['P1'],
    inDoubt: ['A1', 'A2'],
    outcome: 'blocked',
    violations: [],
  });
  expect(left).toMatchObject({ duty: { A1: { decision: 'abort' } }, outcome: 'undecided', violations: ['T3'] });
  expect(paused).toEqual({ ...left, seq: last + 1, violations: [] });
});
