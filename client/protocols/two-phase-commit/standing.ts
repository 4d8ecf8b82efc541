import type { Seat } from '#shared/engine/game/seats.ts';
import { STATE_OF, type NotebookState } from '#shared/protocols/two-phase-commit/letters.ts';
import type { Referee, RefereedSeat } from '#shared/protocols/two-phase-commit/referee.ts';
import { isInDoubt } from '#shared/protocols/two-phase-commit/rules.ts';
import { m } from '#messages';
import type { SeatCard } from '../../replay/viewer/replay-part.ts';
import { stateWords } from './words.ts';

export function standingOf({ seats, messages }: Referee, seat: Seat): SeatCard | null {
  const own = seats.get(seat);
  if (own === undefined) return null;
  const { state } = own.notebook;
  const { duty } = own;
  const owed = owedState(own, messages.armies);
  const fault = { words: m.watch_owed({ duty: stateWords(owed) }), look: 'fault' } as const;
  const note = owed !== state ? fault : isInDoubt(duty) ? { words: m.tpc_in_doubt() } : undefined;
  return state === 'working'
    ? { title: stateWords(state), look: 'blank', note }
    : { title: '', detail: stateWords(state), note };
}

/** What the right moves would have left in a notebook. A decision that was a guess counts only once letters bear it out. */
function owedState({ notebook, duty, heard, reported }: RefereedSeat, armies: number): NotebookState {
  const { decision, promised } = duty;
  if (decision === null) return promised ? 'prepared' : notebook.state;
  const isGuess = (['T1', 'T2', 'T3'] as const).some((rule) => reported.has(rule));
  if (!isGuess || heard.decisions.has(decision) || heard.yes.size === armies) return STATE_OF[decision];
  return promised ? 'prepared' : 'working';
}
