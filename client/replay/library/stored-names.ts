/** The players' names for a replay. They are stored beside a game and never in it, so no file or link carries them. */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Names } from '../../ui/words/named-cast.ts';
import { library } from './library.ts';
import { nameFor, sessionOf } from './session-summary.ts';
import type { SessionSummary } from './stored-session.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';

export function playerNamesOf({ players = [] }: Pick<SessionSummary, 'players'>): Names {
  return new Map(players.flatMap(({ place, name }) => (place === 'red' || name === null ? [] : [[place, name]])));
}

export const readerSeatOf = ({ seat, place }: Pick<SessionSummary, 'seat' | 'place'>): Seat | null =>
  place === 'red' ? null : (place ?? seat);

/** `session` is the server's id for the game. */
export async function storedNames(session: string): Promise<Names> {
  const cards = await library.list();
  return playerNamesOf(
    cards.find((card) => card.players !== undefined && sessionOf(card) === nameFor(splitInstanceId(session).game)) ??
      {},
  );
}
