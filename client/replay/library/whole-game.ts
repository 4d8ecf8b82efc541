/** Finds the most that this browser may show at a replay's address. */
import type { Seat } from '../../../shared/engine/game/seats.ts';
import type { Lack } from './fetch-game.ts';
import { gamesIn } from './games.ts';
import { library } from './library.ts';
import type { RoomProtocols } from './room-games.ts';
import { sessionOf } from './session-summary.ts';
import { openStored } from './store-session.ts';
import type { SessionSummary, StoredSession } from './stored-session.ts';

export interface Found extends StoredSession {
  /** The address was that of this seat's own log, and the whole record was found instead. */
  readonly insteadOf?: Seat;
  /** Why there is only one seat's log. */
  readonly lack?: Lack;
}

/** After this, the own log opens. A record that still arrives is stored for next time. */
const PATIENCE_MS = 5000;

export async function findWhole(protocols: RoomProtocols, id: string): Promise<Found | null> {
  const kept = await openStored(library, id);
  if (kept === null) {
    const example = await (await import('./fetch-game.ts')).fetchExample(id);
    return example === null ? null : openStored(library, example);
  }
  const { seat } = kept.card;
  if (seat === null) return kept;
  const stored = gamesIn(await library.list()).find((game) => game.ended && game.ownLogs?.some((log) => log.id === id));
  const found = stored ?? (await fetchFor(protocols, kept.card));
  if ('lack' in found) return { ...kept, lack: found.lack };
  const whole = await openStored(library, found.id);
  return whole === null ? kept : { card: { ...kept.card, ...whole.card }, body: whole.body, insteadOf: seat };
}

function fetchFor(protocols: RoomProtocols, own: SessionSummary) {
  const { origin, name, savedAt, lesson, players, night, about } = own;
  const place = own.place ?? own.seat;
  const game = {
    ...{ session: sessionOf(own), origin, name, savedAt, codes: about?.codes ?? [name] },
    ...{ ...(lesson && { lesson }), ...(players && { players }), ...(night && { night }), ...(place && { place }) },
  };
  const unreachable = { lack: 'unreachable' } as const;
  return Promise.race([
    import('./fetch-game.ts').then(({ fetchFromRoom }) => fetchFromRoom(protocols, game)).catch(() => unreachable),
    new Promise<typeof unreachable>((resolve) => void setTimeout(resolve, PATIENCE_MS, unreachable)),
  ]);
}
