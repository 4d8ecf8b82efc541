/** Follows a student's mistakes and an instructor's hint through the game that is on. */
import { makesUpFor, type TakenSide } from '#shared/class/meetings/open-mistake.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RuleId } from '#shared/engine/game/verdict.ts';
import { conceptOfRule, type Concept } from '#shared/learning/questions/concepts.ts';
import type { StudentOfClass } from '#shared/wire/class-view.ts';
import type { RoomSummary } from './room-summary.ts';

/** The seat that a student plays, in a game that isn't over. */
export interface RunningSeat {
  readonly protocols: Outlined;
  readonly seat: Seat;
  readonly summary: RoomSummary;
}

export interface RunningMistake {
  readonly rule: RuleId;
  readonly concept: Concept;
}

export interface ListedMistake extends RunningMistake {
  /** It was made in a game that has ended. */
  readonly isEarlier: boolean;
  /** It was a cause of broken agreement, which is known once its game has ended. */
  readonly isHarmful: boolean;
  /** The move was safe, and only hindered progress. */
  readonly isSlow: boolean;
}

/** How things have gone since an instructor's hint. `warned`: the referee has objected to a move again. */
export type HintOutcome = 'no-move' | 'right' | 'wrong' | 'warned';

export function mistakesAt({ protocols, seat, summary }: RunningSeat) {
  return summary.slips
    .filter((slip) => slip.seat === seat)
    .map(({ rule, seq }) => {
      const made = summary.decisions.findLast((one) => one.seat === seat && one.seq <= seq && !one.isRight);
      return { rule, seq, concept: made?.concept ?? conceptOfRule(protocols, rule), side: made?.side ?? null };
    });
}

/** The mistake for which a student is listed: the latest that they haven't made up for and nobody has dealt with. */
export function listedMistakeOf(student: StudentOfClass, running: RunningSeat | null): ListedMistake | null {
  const { mistake } = student;
  const isOpen = (made: Pick<TakenSide, 'concept' | 'side'>, seq: number): boolean =>
    running?.summary.decisions.some(
      (later) => later.seat === running.seat && later.seq > seq && makesUpFor(running.protocols, made, later),
    ) !== true;
  const dealtUntil = dealtUntilIn(student, running);
  const latest = running && mistakesAt(running).findLast((one) => one.seq > dealtUntil && isOpen(one, one.seq));
  if (latest) return { rule: latest.rule, concept: latest.concept, isEarlier: false, isHarmful: false, isSlow: false };
  if (mistake === undefined || !isOpen(mistake, 0)) return null;
  const { rule, concept, harmful = false, slow = false } = mistake;
  return { rule, concept, isEarlier: true, isHarmful: harmful, isSlow: slow };
}

/** Null without a hint in this game, and once somebody has dealt with the student after it. */
export function hintOutcomeOf(student: StudentOfClass, running: RunningSeat | null): HintOutcome | null {
  const { hintedAfter: after, warnedSinceHint } = student;
  if (running === null || after === undefined || dealtUntilIn(student, running) >= after) return null;
  const next = running.summary.decisions.find(({ seat, seq }) => seat === running.seat && seq > after);
  if (next?.isRight === false) return 'wrong';
  if (warnedSinceHint) return 'warned';
  return next === undefined ? 'no-move' : 'right';
}

function dealtUntilIn({ dealtWith }: StudentOfClass, running: RunningSeat | null): number {
  return dealtWith?.game !== undefined && dealtWith.game.session === running?.summary.session ? dealtWith.game.seq : -1;
}
