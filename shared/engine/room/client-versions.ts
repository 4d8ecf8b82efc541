/** What a room leaves out of its games for the sake of programs and older clients. */
import type { Member } from './events.ts';
import { CUNNING_SETTINGS, NEEDED_VERSIONS, type RoomSettings } from './settings.ts';
import { programSeats, seatOf, seatOrRedOf, type RoomState } from './state.ts';

/** The first wire version in which games against a friend are the turns of a match. */
export const MATCHES_SINCE = 12;

/** The wire version of each member who has an older client. */
export function olderClientsIn(room: RoomState): Readonly<Record<Member, number>> {
  if (room.versions !== undefined) return room.versions;
  const at = (version: number, members: readonly Member[] = []) => members.map((member) => [member, version] as const);
  const { since } = CUNNING_SETTINGS.sets;
  return Object.fromEntries([
    ...at(MATCHES_SINCE - 1, room.noMatches),
    ...at(since, room.setsOnly),
    ...at(since - 1, room.older),
  ]);
}

/** The members whose clients are older than this wire version. */
export function clientsBefore(room: RoomState, since: number): readonly Member[] {
  return Object.entries(olderClientsIn(room)).flatMap(([member, version]) => (version < since ? [member] : []));
}

/** Whether the clients' versions can change the room's games. */
export function dependsOnClients(settings: RoomSettings): boolean {
  return settings.sets === true || Object.keys(NEEDED_VERSIONS).some((name) => name in settings);
}

/** Whether a seat has a program or a client from before sets, which expects the red army only to delay and copy. */
export function needsLossless(room: RoomState): boolean {
  const isSeated = (member: Member): boolean => seatOf(room, member) !== null || room.partners.has(member);
  return programSeats(room).length > 0 || clientsBefore(room, CUNNING_SETTINGS.sets.since).some(isSeated);
}

/** The settings of the next game. One that needs a newer client has no effect while a program or an older client takes part. */
export function settingsInEffect(room: RoomState): RoomSettings {
  const playing = Object.entries(olderClientsIn(room)).filter(([member]) => seatOrRedOf(room, member) !== null);
  const oldest = programSeats(room).length > 0 ? 0 : Math.min(...playing.map(([, version]) => version));
  if (oldest === Infinity) return room.settings;
  const kept = Object.entries(room.settings).filter(([name]) => (NEEDED_VERSIONS[name] ?? 0) <= oldest);
  return Object.fromEntries(kept) as RoomSettings;
}
