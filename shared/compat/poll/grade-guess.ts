/** Grades a student's guess during a pause, against the room's ground truth and what the student could know. */
import type { Seat } from '../../engine/game/seats.ts';
import { legacyGrades } from './legacy-grades.ts';
import type { PollGuess, GuessGrade, GuessGrades, GroundTruth, SeatDeduction } from './model.ts';

const NOTHING: SeatDeduction = { chosen: null, open: null, value: null, toldBy: [] };

/**
 * Called once, when the answer is given. The result is logged with the answer, so a change here leaves past grades alone.
 * `seat`: the seat whose letters this student had. Null for a student who reads no letters.
 */
export function gradeGuess(guess: PollGuess, truth: GroundTruth, seat: Seat | null): GuessGrades {
  // An earlier release began this pause, so all of its answers follow that release's rules.
  if (truth.deduced === undefined) return legacyGrades(guess, truth, seat);
  const deduced = (seat === null ? undefined : truth.deduced[seat]) ?? NOTHING;
  const hasProof = truth.known.some((one) => one === seat);
  const isHearsay = deduced.chosen === true && deduced.toldBy.length > 0 && !hasProof;
  const mayDoubt = guess.unopened === true || isHearsay;

  /** A deduction differs from the truth only if somebody broke a rule. The student loses nothing by that. */
  const grade = (answer: boolean | null, actual: boolean, deduction: boolean | null): GuessGrade => {
    if (answer === deduction) return 'right';
    if (answer === null) return mayDoubt || deduction !== actual ? 'right' : 'missed';
    return answer === actual ? 'lucky' : 'wrong';
  };
  const gradeValue = (value: string): GuessGrade => {
    const isDeduced = deduced.chosen === true && deduced.value === value;
    if (!truth.chosen.includes(value)) return isDeduced ? 'right' : 'wrong';
    // If agreement is broken, a student may have proof of either time.
    return isDeduced || hasProof ? 'right' : 'lucky';
  };
  /** Students can tell whether they know the chosen time themselves. Of others, they know only who announced it. */
  const gradeKnown = (said: readonly Seat[]): GuessGrade => {
    const misjudged = said.some((one) => one === seat) ? deduced.chosen !== true : hasProof && !mayDoubt;
    const guessed = said.filter((one) => one !== seat && !deduced.toldBy.includes(one));
    if (misjudged || guessed.some((one) => !truth.known.includes(one))) return 'wrong';
    return guessed.length > 0 ? 'lucky' : 'right';
  };

  const { chosen, value, open, known } = guess;
  // Only students who say that a time is chosen are asked which time, and who knows it.
  return {
    chosen: grade(chosen, truth.chosen.length > 0, deduced.chosen),
    value: chosen === true && value !== null ? gradeValue(value) : null,
    open: grade(open, truth.open, deduced.open),
    known: chosen === true && known.length > 0 ? gradeKnown(known) : null,
  };
}
