import type { Seat } from '#shared/engine/game/seats.ts';
import { STATE_OF } from '#shared/protocols/two-phase-commit/letters.ts';
import type { Referee } from '#shared/protocols/two-phase-commit/referee.ts';
import { isInDoubt } from '#shared/protocols/two-phase-commit/rules.ts';
import { m } from '#messages';
import type { SeatCard } from '../../replay/viewer/replay-part.ts';
import { stateWords } from './words.ts';

export function standingOf({ seats }: Referee, seat: Seat): SeatCard | null {
  const own = seats.get(seat);
  if (own === undefined) return null;
  const { state } = own.notebook;
  const { duty } = own;
  const owed = duty.decision === null ? (duty.promised ? 'prepared' : state) : STATE_OF[duty.decision];
  const fault = { words: m.watch_owed({ duty: stateWords(owed) }), look: 'fault' } as const;
  const note = owed !== state ? fault : isInDoubt(duty) ? { words: m.tpc_in_doubt() } : undefined;
  return state === 'working'
    ? { title: stateWords(state), look: 'blank', note }
    : { title: '', detail: stateWords(state), note };
}
