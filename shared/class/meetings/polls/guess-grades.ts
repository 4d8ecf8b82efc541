/**
 * Grades for answers that were logged without one, by the rules of the release that logged them. Never change these
 * rules: instructors have already handed out the grades.
 */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { GroundTruth, PollGuess, GuessGrade, GuessGrades } from './polls.ts';

export function legacyGrades(guess: PollGuess, truth: GroundTruth, seat: Seat | null): GuessGrades {
  // The first release had neither `ruledOut` nor the answer "cannot tell".
  const isFirstRelease = truth.ruledOut === undefined && guess.chosen !== null && guess.open !== null;
  return isFirstRelease ? byTruth(guess, truth) : byEvidence(guess, truth, seat);
}

/** Release 0.1.0 compared all four answers with the truth, whether or not the student could know it. */
function byTruth({ chosen, value, open, known }: PollGuess, truth: GroundTruth): GuessGrades {
  const isChosen = truth.chosen.length > 0;
  const grade = (isRight: boolean): GuessGrade => (isRight ? 'right' : 'wrong');
  return {
    chosen: grade(chosen === isChosen),
    value: grade(value === null ? chosen === false && !isChosen : truth.chosen.includes(value)),
    open: grade(open === truth.open),
    known: grade(known.length === truth.known.length && truth.known.every((seat) => known.includes(seat))),
  };
}

/** Release 0.2.0 also asked whether the student had a proof or an announcement. */
function byEvidence(guess: PollGuess, truth: GroundTruth, seat: Seat | null): GuessGrades {
  const isAmong = (seats: readonly Seat[] = []): boolean => seat !== null && seats.includes(seat);
  const isChosen = truth.chosen.length > 0;
  const hasProof = isAmong(isChosen ? truth.known : truth.ruledOut);
  const mustKnow = hasProof && guess.unopened !== true;
  const mayKnow = hasProof || (isChosen && isAmong(truth.told));

  const grade = (answer: boolean | null, actual: boolean, isKnowable: boolean): GuessGrade => {
    if (answer === null) return isKnowable && mustKnow ? 'missed' : 'right';
    if (answer !== actual) return 'wrong';
    return isKnowable && mayKnow ? 'right' : 'lucky';
  };
  const gradeKnown = (): GuessGrade => {
    const others = guess.known.filter((one) => one !== seat);
    const misjudged = isAmong(guess.known) ? !mayKnow : mustKnow;
    if (misjudged || others.some((one) => !truth.known.includes(one))) return 'wrong';
    return others.length > 0 ? 'lucky' : 'right';
  };
  const saysChosen = guess.chosen === true;
  return {
    chosen: grade(guess.chosen, isChosen, true),
    value: saysChosen && guess.value !== null ? grade(truth.chosen.includes(guess.value), true, isChosen) : null,
    open: grade(guess.open, truth.open, isChosen && !truth.open),
    known: saysChosen && guess.known.length > 0 ? gradeKnown() : null,
  };
}
