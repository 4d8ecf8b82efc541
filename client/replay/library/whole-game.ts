/** Finds the fullest version of a game that this browser may show: the whole record if possible, or else one seat's log. */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { MissingReason } from './fetch-game.ts';
import { gamesIn } from './games.ts';
import { library } from './library.ts';
import type { RoomProtocols } from './room-games.ts';
import { sessionOf } from './session-summary.ts';
import { openStored, sourceFromOwnLog } from './store-session.ts';
import type { SessionSummary, StoredSession } from './stored-session.ts';

export interface FoundGame extends StoredSession {
  /** The address was that of this seat's own log, and the whole record was found instead. */
  readonly insteadOf?: Seat;
  /** Why there is only one seat's log. */
  readonly lack?: MissingReason;
  /** The game was fetched from its class, and isn't in the library. */
  readonly isFetched?: true;
}

/** How long to wait for the whole record before opening the player's own log. A late record is stored for next time. */
const PATIENCE_MS = 5000;

export async function findFullestGame(protocols: RoomProtocols, id: string): Promise<FoundGame | null> {
  const kept = await openStored(library, id);
  if (kept === null) {
    const example = await (await import('./fetch-game.ts')).fetchExample(id);
    return example === null ? fromClass(protocols, id) : openStored(library, example);
  }
  const { seat } = kept.card;
  if (seat === null) return kept;
  const stored = gamesIn(await library.list()).find((game) => game.ended && game.ownLogs?.some((log) => log.id === id));
  const found = stored ?? (await fetchFor(protocols, kept.card));
  if ('lack' in found) {
    // The room may have closed or gone on to another game, while its class still has this one.
    const asksClass = kept.card.origin === 'class' && found.lack !== 'unreachable';
    const other = asksClass ? await fromClass(protocols, sessionOf(kept.card)).catch(() => null) : null;
    if (other?.body.kind !== 'record') return { ...kept, lack: found.lack };
    return { ...other, card: { ...kept.card, ...other.card }, insteadOf: seat };
  }
  const whole = await openStored(library, found.id);
  return whole === null ? kept : { card: { ...kept.card, ...whole.card }, body: whole.body, insteadOf: seat };
}

async function fromClass(protocols: RoomProtocols, session: string): Promise<FoundGame | null> {
  const game = await (await import('./class-games.ts')).fetchClassGame(protocols, session);
  return game && { ...game, isFetched: true };
}

function fetchFor(protocols: RoomProtocols, own: SessionSummary) {
  const game = { session: sessionOf(own), ...sourceFromOwnLog(own) };
  const unreachable = { lack: 'unreachable' } as const;
  return Promise.race([
    import('./fetch-game.ts').then(({ fetchFromRoom }) => fetchFromRoom(protocols, game)).catch(() => unreachable),
    new Promise<typeof unreachable>((resolve) => void setTimeout(resolve, PATIENCE_MS, unreachable)),
  ]);
}
