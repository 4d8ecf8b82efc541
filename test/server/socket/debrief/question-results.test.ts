import { expect, test } from 'vitest';
import type { PollGuess, GroundTruth } from '../../../../shared/class/model/polls.ts';
import { questionResults } from '../../../../shared/compat/poll/question-results.ts';
import type { ClassEvent } from '../../../../shared/class/model/class.ts';
import { CLASS_DEFAULTS, withEvent } from '../../../support/class-state.ts';
import { NO_CLASS } from '../../../../shared/class/class.ts';
import type { Proposer } from '../../../../shared/engine/game/seats.ts';

const OPEN: GroundTruth = { chosen: [], open: true, known: [], ruledOut: [] };
const DECIDED: GroundTruth = { chosen: ['06:00'], open: false, known: ['P1'], ruledOut: [] };
const NOT_YET: PollGuess = { chosen: false, value: null, open: true, known: [] };
const SIX: PollGuess = { chosen: true, value: '06:00', open: false, known: ['P1'] };

const NONE = { chosen: 0, value: 0, open: 0, known: 0 };
const EACH = { chosen: 1, value: 1, open: 1, known: 1 };

/** Two in room R1, of which one answers; one in room R2. */
function asked() {
  const placed = (student: string, room: string, seat: Proposer): readonly ClassEvent[] => [
    { type: 'arrived', student, token: `hash of ${student}` },
    { type: 'placed', student, place: { room, seat, role: 'player' } },
  ];
  const events: readonly ClassEvent[] = [
    { type: 'opened', code: 'CLASS1', link: 'l', passphrase: '', settings: CLASS_DEFAULTS },
    { type: 'roomed', room: 'R1' },
    { type: 'roomed', room: 'R2' },
    ...placed('s1', 'R1', 'P1'),
    ...placed('s2', 'R1', 'P2'),
    ...placed('s3', 'R2', 'P1'),
    {
      type: 'frozen',
      ask: 1,
      rooms: ['R1', 'R2'],
      truths: { R1: OPEN, R2: DECIDED },
      moments: { R1: { session: 'one', seq: 7 }, R2: { session: 'two', seq: 9 } },
    },
    { type: 'guessed', ask: 1, student: 's1', guess: SIX },
    { type: 'guessed', ask: 1, student: 's3', guess: SIX },
    { type: 'thawed', ask: 1 },
    // The next one is asked in room R2 alone, which has begun another game.
    { type: 'frozen', ask: 2, rooms: ['R2'], truths: { R2: OPEN }, moments: { R2: { session: 'three', seq: 4 } } },
    { type: 'guessed', ask: 2, student: 's3', guess: NOT_YET },
    { type: 'thawed', ask: 2 },
  ];
  return events.reduce(withEvent, NO_CLASS);
}

test('a question that was asked in two rooms gives each game its own right answer and tally', () => {
  const state = asked();
  expect(questionResults(state, 'one', true)).toEqual([
    {
      ask: 1,
      seq: 7,
      truth: OPEN,
      tally: { asked: 2, answered: 1, chosen: 1, open: 0, unsure: { chosen: 0, open: 0 }, values: { '06:00': 1 } },
      given: EACH,
      right: NONE,
      lucky: NONE,
    },
  ]);
  expect(questionResults(state, 'two', true)).toEqual([
    {
      ask: 1,
      seq: 9,
      truth: DECIDED,
      tally: { asked: 1, answered: 1, chosen: 1, open: 0, unsure: { chosen: 0, open: 0 }, values: { '06:00': 1 } },
      given: EACH,
      right: EACH,
      lucky: NONE,
    },
  ]);
});

test('each game of a room has only its own questions', () => {
  expect(questionResults(asked(), 'three', true)).toMatchObject([{ ask: 2, seq: 4, tally: { asked: 1, chosen: 0 } }]);
  expect(questionResults(asked(), 'four', true)).toEqual([]);
});

test('a question that was not revealed is left out for students', () => {
  expect(questionResults(asked(), 'one', false)).toEqual([]);
});
