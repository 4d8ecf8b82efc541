/** A player's view: the fold of its redacted log, which is all that the player can know. */
import type { Cue } from '../../engine/game/scene/scene.ts';
import type { Seat } from '../../engine/game/seats.ts';
import { blankView, evolveBaseView, clearCue, type PlayerView as EngineView } from '../../engine/game/view.ts';
import type { PlayerEvent } from './events.ts';
import type { PlayerHeader } from './header.ts';
import { EMPTY_NOTEBOOK, type Letter, type Notebook } from './letters.ts';
import { dutyByNotebook, effectOf, newSeatState, noteEffect, noteLetter, noteRaid, type SeatState } from './rules.ts';

export interface PlayerView<C = Cue> extends EngineView<Letter, PlayerHeader, Notebook, C>, SeatState {
  /** The game time at which the player last sent a letter unasked, or made its promise. Time-outs run from here. */
  waitingSince: number;
}

export function newView(header: PlayerHeader, seat: Seat): PlayerView {
  const blank = blankView<Letter, PlayerHeader, Notebook, Cue>(header, seat, EMPTY_NOTEBOOK);
  return { ...blank, ...newSeatState(seat), waitingSince: 0 };
}

export function viewEvent(view: PlayerView, event: PlayerEvent): void {
  switch (event.type) {
    case 'sent':
    case 'answered':
    case 'wrote': {
      const { promised } = view.duty;
      noteEffect(view, effectOf(view, event));
      if (event.type === 'sent' || view.duty.promised !== promised) view.waitingSince = event.at;
      // After rain, the player remembers only what the notebook says.
      if (event.type === 'wrote' && event.world === true) view.duty = dutyByNotebook(view);
      else clearCue(view);
      break;
    }
    case 'delivered':
      noteLetter(view, event.letter);
      break;
    case 'crashed':
      noteRaid(view);
      break;
    default:
  }
  evolveBaseView(view, event);
}
