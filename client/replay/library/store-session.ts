/** Stores judged sessions and returns their ids. Different sessions with the same name are all kept. */
import type { PlayerLog } from '#shared/engine/replay/perspective.ts';
import type { VerdictFrame } from '#shared/wire/wire.ts';
import {
  ownLogEntry,
  recordEntry,
  nameFor,
  ownLogId,
  sessionOf,
  type Judgement,
  type Source,
} from './session-summary.ts';
import type { RoomDetails, SessionSummary, StoredSession } from './stored-session.ts';
import type { Library } from './library.ts';

/** Above this many own logs, or unopened records, the oldest are deleted. No other record is evicted. */
export const OWN_LOG_LIMIT = 200;

/** The most characters that all unopened records may take together. */
const UNOPENED_SIZE = 20 << 20;

/** `savedAt` defaults to the current time. A record that is fetched later passes the date of its game. */
export type SaveSource = Omit<Source, 'savedAt'> & { readonly savedAt?: number };

/** Stores a judged record. The same text is the same session. A different record with the same name gets a new id. */
export async function storeRecord(
  library: Library,
  text: string,
  judged: Judgement,
  from: SaveSource,
): Promise<string> {
  const name = nameFor(judged.verdict.record);
  const id = await freeId(library, name, (kept) => isSame(kept, text, from));
  const before = await library.find(id);
  // A game that was played here keeps its names and its date when it arrives again.
  if (before?.card.players !== undefined && before.card.ended) await addRoomDetails(library, id, from);
  else await library.keep(recordEntry(id, text, judged, { savedAt: Date.now(), ...from }));
  if (from.unopened === true) await evictUnopened(library, id);
  return id;
}

async function evictUnopened(library: Library, spared: string): Promise<void> {
  const others = (await library.list()).filter(({ id, unopened }) => unopened === true && id !== spared);
  let size = 0;
  for (const [index, { id, about }] of others.entries()) {
    size += about?.size ?? 0;
    if (index + 1 >= OWN_LOG_LIMIT || size > UNOPENED_SIZE) await library.remove(id);
  }
}

/** Finds a game for its replay and marks it as opened, so that it is never evicted. */
export async function openStored(library: Library, id: string): Promise<StoredSession | null> {
  const kept = await library.find(id);
  if (kept?.card.unopened !== true) return kept;
  const opened = { ...kept, card: { ...kept.card, unopened: false } };
  await library.keep(opened);
  return opened;
}

export async function addRoomDetails(library: Library, id: string, company: RoomDetails): Promise<void> {
  const kept = await library.find(id);
  if (kept === null) return;
  const card = { ...kept.card, ...combined(kept.card, company) };
  if (JSON.stringify(card) !== JSON.stringify(kept.card)) await library.keep({ card, body: kept.body });
}

/** Merges new details into the stored ones. Stored values win, because a room forgets the names of those who have left. */
function combined(stored: RoomDetails, news: RoomDetails): RoomDetails {
  const place = stored.place ?? news.place;
  const night = stored.night?.stars && !news.night?.replaced ? stored.night : (news.night ?? stored.night);
  const added = news.players?.filter((player) => !stored.players?.some((other) => other.place === player.place));
  const players = stored.players ? [...stored.players, ...(added ?? [])] : added;
  const versus = stored.versus ?? news.versus;
  return { ...(place && { place }), ...(players && { players }), ...(night && { night }), ...(versus && { versus }) };
}

/** Stores a judged file, unless this browser has its game already. Returns the game's id. */
export async function storeFile(library: Library, name: string, text: string, judged: Judgement): Promise<string> {
  const from = { origin: 'file', name, codes: [] } as const;
  const session = nameFor(judged.verdict.record);
  const known = await openStored(library, await freeId(library, session, (kept) => isSame(kept, text, from)));
  if (known !== null) return known.card.id;
  for (const card of ownLogsIn(await library.list()).filter((one) => sessionOf(one) === session)) {
    const { body } = (await library.find(card.id)) ?? {};
    // A file can claim any id, so it matches a player's own log only if it contains all of that log's letters.
    const isPlayedHere =
      body?.kind === 'own' &&
      judged.extent.ended &&
      (await library.find(session)) === null &&
      body.log.events.every((event) => !('letter' in event) || text.includes(JSON.stringify(event.letter)));
    if (isPlayedHere) return storeRecord(library, text, judged, sourceFromOwnLog(card));
  }
  return storeRecord(library, text, judged, from);
}

/** The source under which to store a game's whole record, taken from the player's own log of that game. */
export function sourceFromOwnLog(own: SessionSummary): Source {
  const { origin, name, savedAt, lesson, title, about, place = own.seat } = own;
  const company = combined(own, place === null ? {} : { place });
  return {
    origin,
    name,
    savedAt,
    codes: about?.codes ?? [name],
    ...(lesson && { lesson }),
    ...(title && { title }),
    ...company,
  };
}

/** Stores a game that this browser played. A log that arrives again after a reload is not stored twice. */
export async function storeOwnLog(
  library: Library,
  log: PlayerLog,
  verdict: VerdictFrame | null,
  mistakes: readonly string[],
  from: SaveSource,
): Promise<string> {
  const id = ownLogId(log);
  const before = await library.find(id);
  const held = before?.body.kind === 'own' ? before.body : null;
  const more = held === null || held.log.events.length < log.events.length;
  if (!more && (verdict === null || held.verdict !== null)) return id;
  const savedAt = before?.card.savedAt ?? Date.now();
  const source = { ...from, ...combined(before?.card ?? {}, from), savedAt };
  await library.keep(ownLogEntry(log, verdict ?? held?.verdict ?? null, mistakes, source));
  for (const { id: oldest } of ownLogsIn(await library.list()).slice(OWN_LOG_LIMIT)) await library.remove(oldest);
  return id;
}

export function ownLogsIn(cards: readonly SessionSummary[]): readonly SessionSummary[] {
  return cards.filter(({ seat }) => seat !== null);
}

/** The first of `name`, `name~2`, `name~3` … that is unused, or whose session may be replaced. */
async function freeId(library: Library, name: string, mayReplace: (kept: StoredSession) => boolean): Promise<string> {
  for (let count = 1; ; count += 1) {
    const id = count === 1 ? name : `${name}~${count}`;
    const there = await library.find(id);
    if (there === null || mayReplace(there)) return id;
  }
}

/** A game's record only grows. So a record that the server sends again replaces the earlier one. */
function isSame({ card, body }: StoredSession, text: string, { origin }: SaveSource): boolean {
  if (body.kind !== 'record') return false;
  return (card.origin === origin && (origin === 'room' || origin === 'class')) || plain(body.text) === plain(text);
}

/** Normalises a record for comparison. Copies may differ in their line endings, and a shared one has no pseudonyms. */
const plain = (text: string): string => text.replaceAll(/"player":"[^"]*"|[\r\n]/g, '').trim();
