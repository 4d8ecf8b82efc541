/** Grades each wrong move of two-phase commit once, with details from the record. */
import { letterSentBy } from '../../engine/game/events.ts';
import type { Setting } from '../../engine/game/header.ts';
import { acceptorsOf, type Seat } from '../../engine/game/seats.ts';
import { gradeMoves, type GradedMoves, type WithSequels } from '../../engine/replay/diagnosis.ts';
import { seatOfAct, type ProtocolEvent } from './events.ts';
import type { Decision, Letter, NotebookState } from './letters.ts';
import type { Violation } from './outline.ts';
import { isMove } from './record.ts';
import { advance, newReferee, seatIn } from './referee.ts';
import { decisionsOf, dutyByNotebook, effectOf, findingOn, type Duty } from './rules.ts';

/** A move, and where its player stood when making it. */
export interface PlayedMove {
  readonly seq: number;
  readonly by: Seat;
  readonly letter: Letter | null;
  /** The notebook before the move, and after it. */
  readonly before: NotebookState;
  readonly after: NotebookState;
  /** The duty before the move. */
  readonly duty: Duty;
  readonly decisions: readonly Decision[];
  /** How many generals' `yes` had reached the player, and whose had not. */
  readonly yeses: number;
  readonly missing: readonly Seat[];
  /** The move would have been safe if the notebook had been right. */
  readonly followsNotebook: boolean;
}

export function movesIn(setting: Setting, events: readonly ProtocolEvent[]): readonly PlayedMove[] {
  const { armies } = setting;
  const referee = newReferee(setting);
  const moves: PlayedMove[] = [];
  for (const event of events) {
    if (isMove(event)) {
      const player = seatIn(referee, seatOfAct(event));
      const effect = effectOf(player, event);
      const byNotebook = findingOn({ ...player, duty: dutyByNotebook(player) }, effect, armies);
      moves.push({
        seq: event.seq,
        by: player.seat,
        letter: letterSentBy(event) as Letter | null,
        before: player.notebook.state,
        after: effect.state,
        duty: player.duty,
        decisions: decisionsOf(player, effect),
        yeses: player.heard.yes.size,
        missing: acceptorsOf(armies).filter((general) => !player.heard.yes.has(general)),
        followsNotebook: byNotebook?.severity !== 'unsafe',
      });
    }
    advance(referee, event);
  }
  return moves;
}

/** A violation with its move, which needs the record. */
export interface Slip extends Violation {
  readonly move?: PlayedMove | undefined;
}

export type Mistake = WithSequels<Slip>;

/** A move reports only one rule, so any unsafe move may also have left the notebook wrong. */
export function gradedMovesOf(violations: readonly Violation[], moves: readonly PlayedMove[]): GradedMoves<Mistake> {
  const slips = violations.map((one): Slip => ({ ...one, move: moves.find(({ seq }) => seq === one.seq) }));
  return gradeMoves(slips, {
    spoils: ({ by, severity }) => (severity === 'unsafe' ? [by] : []),
    follows: ({ by, root }) => (root ? null : by),
  });
}
