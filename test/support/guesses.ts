import { gradeGuess } from '../../shared/compat/poll/grade-guess.ts';
import type { GroundTruth, PollGuess, SeatDeduction } from '../../shared/class/model/polls.ts';
import type { Seat } from '../../shared/engine/game/seats.ts';
import type { PollView } from '../../shared/compat/wire/views.ts';

/** Fills in what the seats in `known`, `told` and `ruledOut` can deduce. Announcements come from the first in `known`. */
export function withDeductions(truth: GroundTruth): GroundTruth {
  const { chosen, known, told = [], ruledOut = [] } = truth;
  const sure = { chosen: true, open: false, value: chosen[0] ?? null, toldBy: [] };
  const deduced = Object.fromEntries<SeatDeduction>([
    ...ruledOut.map((seat) => [seat, { chosen: false, open: null, value: null, toldBy: [] }] as const),
    ...told.map((seat) => [seat, { ...sure, toldBy: known.slice(0, 1) }] as const),
    ...known.map((seat) => [seat, sure] as const),
  ]);
  return { deduced, ...truth };
}

/** A student's answer as the dashboard receives it, graded as the server would grade it. */
export function answerOf(
  student: string,
  guess: PollGuess,
  truth: GroundTruth,
  seat: Seat = 'P1',
): PollView['guesses'][number] {
  return { student, guess, grades: gradeGuess(guess, withDeductions(truth), seat) };
}
