import type { GameEvent } from '#shared/engine/game/events.ts';
import type { GameHeader } from '#shared/engine/game/header.ts';
import { stripPseudonyms, type RecordEvent } from '#shared/engine/game/record.ts';
import type { PlayerEvent } from '#shared/engine/game/redact.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { findClassGame } from '#shared/class/meetings/rooms/games.ts';
import { DAY_MS } from '#shared/class/base/calendar-day.ts';
import { memberWith } from '#shared/engine/room/parts/members.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import {
  SHARE_DAYS,
  type SharedLog,
  type ShareLink,
  type ShareOptions,
  type OpenedShare,
  type ShareRequests,
} from '#shared/wire/shares.ts';
import type { Classes } from '#shared/host/class/whole/classes.ts';
import type { Limits } from '../limits/limits.ts';
import { replayFor } from '#shared/host/room/catch-up.ts';
import type { Rooms } from '#shared/host/room/rooms.ts';
import { hashToken } from '../system/random-ids.ts';
import type { Clock } from '#shared/host/base/clock.ts';
import { inSteps } from '#shared/host/base/time-slicing.ts';
import type { Store } from '#shared/host/base/store.ts';
import { verifyLink, signLink } from './signed-link.ts';
import { roomAsOfGame } from '#shared/host/room/room-as-of-game.ts';
import type { Protocol } from '#shared/engine/game/protocol.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { storedRecord, type VerdictCache } from '#shared/host/room/verdict-cache.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import { teacherByToken } from '#shared/class/people/students.ts';

export interface ShareDeps {
  readonly protocols: readonly Protocol[];
  readonly store: Pick<Store, 'read'>;
  readonly verdicts: Pick<VerdictCache, 'on'>;
  readonly rooms: Pick<Rooms, 'find'>;
  readonly classes: Pick<Classes, 'find' | 'passFor'>;
  readonly limits: Pick<Limits, 'linkDays'>;
  /** Milliseconds since 1970. */
  readonly wallTime: () => number;
  readonly clock: Pick<Clock, 'soon'>;
  readonly linkKey: () => Promise<Buffer>;
}

/** Returns the views of the game that this member may share. People may share only the views that they may see. */
export async function shareOfferFor(
  request: ShareRequests['shares/offer'],
  sharing: ShareDeps,
): Promise<ShareOptions | Refused> {
  const access = await gameAccessFor(request, sharing);
  if ('ok' in access) return access;
  const { everything, seats, sight } = access;
  const days = SHARE_DAYS.filter((count) => count <= sharing.limits.linkDays);
  return { everything, seats: everything ? seats : seats.filter((seat) => seat === sight), days };
}

/** `sight`: where this member played. `isVoting`: the class is withholding earlier games too, as its rooms do. */
export async function gameAccessFor(
  { code, token, session }: ShareRequests['shares/offer'],
  sharing: ShareDeps,
  isVoting = false,
): Promise<
  { readonly everything: boolean; readonly seats: readonly Seat[]; readonly sight: Seat | 'red' | null } | Refused
> {
  const tokenHash = hashToken(token);
  const { game } = splitInstanceId(session);
  const sender = await senderOf(code, tokenHash, game, sharing);
  if (sender === null) return refused('bad-token');
  const room = sender.room === null ? null : await roomAsOfGame(sharing, sender.room, game);
  const [head] = await linesOf(session, sharing);
  if (room === null || head === undefined) return refused('session-gone');

  const header = JSON.parse(head) as GameHeader;
  const seats = protocolIn(sharing.protocols, header).outline.seats(header.armies);
  const sight = sender.keys.map((key) => room.held.get(key)).find(Boolean) ?? null;
  // A player still belongs to the room after moving on to the next room.
  const belongs = sight !== null || sender.keys.some((key) => memberWith(room, key) !== null);
  const opensItself = [room.nights, room.battles].some((games) => games?.at(-1)?.session === room.session);
  const isOpenToPlayer = sight !== null && !room.withheld && !isVoting && opensItself;
  const everything = room.phase === 'over' && (sender.host || isOpenToPlayer || (room.released && belongs));
  return { everything, seats, sight };
}

export async function makeLink(request: ShareRequests['shares'], sharing: ShareDeps): Promise<ShareLink | Refused> {
  const offer = await shareOfferFor(request, sharing);
  if ('ok' in offer) return offer;
  const { session, seat, days } = request;
  if (seat === null ? !offer.everything : !offer.seats.includes(seat)) return refused('record-closed');
  if (!offer.days.includes(days)) return refused('bad-request', { request: 'shares', at: 'days' });
  const until = sharing.wallTime() + days * DAY_MS;
  return { link: signLink({ session, seat, until }, await sharing.linkKey()), until };
}

/** Reads the linked game from the store. Refuses if the game has been deleted since the link was made. */
export async function openSignedLink(link: string, sharing: ShareDeps): Promise<OpenedShare | Refused> {
  const grant = verifyLink(link, await sharing.linkKey());
  if (grant === null) return refused('bad-link');
  const { session, seat, until } = grant;
  if (until <= sharing.wallTime()) return refused('link-expired');
  const view = await finishedGameView(session, seat, sharing);
  return 'ok' in view ? view : { until, ...view };
}

/** A finished game as one seat saw it. With a null seat, its whole record. */
export async function finishedGameView(
  session: string,
  seat: Seat | null,
  sharing: ShareDeps,
): Promise<SharedLog | Refused> {
  const { protocols, clock } = sharing;
  const [head, ...lines] = await linesOf(session, sharing);
  if (head === undefined) return refused('session-gone');
  // Nobody may see another view while the game is running.
  if ((JSON.parse(lines.at(-1) ?? '{}') as Partial<GameEvent>).type !== 'ended') return refused('game-on');
  if (seat === null) {
    let text = `${head}\n`;
    await inSteps(
      lines,
      clock,
      (line) => (text += `${JSON.stringify(stripPseudonyms(JSON.parse(line) as RecordEvent))}\n`),
    );
    return { text };
  }
  const header = JSON.parse(head) as GameHeader;
  const protocol = protocolIn(protocols, header);
  const events: PlayerEvent[] = [];
  const seen = await replayFor(protocol, [{ lines: [head, ...lines] }], { role: 'player', seat }, clock);
  await inSteps(seen, clock, (line) => events.push(JSON.parse(line) as PlayerEvent));
  return { log: { header: protocol.playerHeader(header, seat), seat, events } };
}

/** Null if the token is no member's. `room` is where the game was played, or null if not in this class. Rooms know the sender by `keys`. */
async function senderOf(
  code: string,
  tokenHash: string,
  session: string,
  { rooms, classes }: ShareDeps,
): Promise<{ readonly room: string | null; readonly host: boolean; readonly keys: readonly string[] } | null> {
  const classroom = await classes.find(code);
  if (classroom !== null) {
    const who = classroom.whoHas(tokenHash);
    const played = findClassGame(classroom.state, session);
    const teacher = teacherByToken(classroom.state, tokenHash);
    const host = teacher !== null && classroom.access.seesGame(teacher, session);
    return who === null
      ? null
      : { room: played?.room ?? null, host, keys: [tokenHash, ...classroom.roomKeysOf(tokenHash)] };
  }
  const room = await rooms.find(code);
  if (room === null) return null;
  const { key } = await classes.passFor(room, tokenHash);
  const member = room.memberWith(key);
  return member === null ? null : { room: code, host: member === room.state.host, keys: [tokenHash, key] };
}

async function linesOf(session: string, { protocols, store }: ShareDeps): Promise<readonly string[]> {
  return (await storedRecord(protocols, store, session)).split('\n').slice(0, -1);
}
