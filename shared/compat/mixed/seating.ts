/**
 * Older clients in a class that is on the march. Each room plays the newest missions that all its clients know: the
 * march, the old campaign or the ladder. Older clients sit together, so that few classmates miss the march.
 */
import { applyClassEvents } from '../../class/class.ts';
import { move } from '../../class/seats.ts';
import { eventsOf } from '../../class/model/decision.ts';
import type { ClassEvent, ClassState, CommandOf } from '../../class/model/class.ts';
import type { SeatPlace, Student } from '../../class/model/people.ts';
import { meetingProtocol, type ClassProtocols } from '../../class/protocol.ts';
import { placesIn } from '../../class/state/seating.ts';
import { outlineInPlay } from '../../class/state/games.ts';
import { decideNextMission, latecomerPlace } from '../../class/steps/missions.ts';
import { MARCH_SINCE, OLDEST_WIRE_VERSION } from '../../wire/wire.ts';
import { CAMPAIGNS_SINCE, LONG_LETTERS_SINCE } from '../wire/versions.ts';
import { acceptStored, evolveStored, refuse, type StoredDecision, type StoredEvent } from '../class/log.ts';

export interface Versions {
  /** Undefined if the student hasn't connected since the class was loaded. */
  readonly versionOf: (student: Student) => number | undefined;
  readonly teachersVersion: () => number;
  /** Whether this room is in the middle of a night of the march's second edition. */
  readonly playsSecondEdition: (room: string) => boolean;
}

export function isMarching(protocols: ClassProtocols, state: ClassState): boolean {
  return outlineInPlay(protocols, state).campaignOf !== undefined;
}

/** The oldest wire version that can play the room's latest mission. Undefined if it has had none. */
function neededIn({ missions }: ClassState, room: string): number | undefined {
  const last = missions.get(room);
  if (last === undefined) return undefined;
  if (last.road !== undefined) return MARCH_SINCE;
  return last.campaign ? CAMPAIGNS_SINCE : OLDEST_WIRE_VERSION;
}

export function canPlayIn(state: ClassState, room: string, version: number | undefined, versions: Versions): boolean {
  if (version === undefined || version >= LONG_LETTERS_SINCE) return true;
  return version >= (neededIn(state, room) ?? version) && !versions.playsSecondEdition(room);
}

export function decideKnownMission(
  protocols: ClassProtocols,
  state: ClassState,
  command: CommandOf<'next-mission'>,
  { versionOf, teachersVersion }: Versions,
): readonly ClassEvent[] {
  const events = decideNextMission(protocols, state, command);
  if (!isMarching(protocols, state)) return events;
  const needed = neededIn(state, command.room);
  const seated = placesIn(applyClassEvents(protocols, state, events), command.room);
  const oldest = Math.min(
    // After a restart, a student's version is unknown until they reconnect, so assume the one that the room already needs.
    ...[...seated.keys()].map((student) => versionOf(student) ?? needed ?? MARCH_SINCE),
    // A teacher's older client that connects later must not send the rooms back to their first night.
    Math.max(teachersVersion(), needed ?? OLDEST_WIRE_VERSION),
  );
  if (oldest >= MARCH_SINCE) return events;
  const plan = { ...state.plan };
  delete plan.roads;
  if (oldest < CAMPAIGNS_SINCE) delete plan.campaign;
  return decideNextMission(protocols, { ...state, plan }, command);
}

/** Adjusts the places that an instructor's command gives out. `playing`: the rooms in which a game is on. */
export function withOlderClients(
  protocols: ClassProtocols,
  state: ClassState,
  type: string,
  decision: StoredDecision,
  playing: ReadonlySet<string>,
  versions: Versions,
): StoredDecision {
  const { versionOf } = versions;
  if (!decision.ok || !decision.events.some(isPlacement)) return decision;
  const after = decision.events.reduce((now, event) => evolveStored(protocols, now, event), state);
  if (!isMarching(protocols, after)) return decision;
  const isBarred = (event: StoredEvent): boolean =>
    isPlacement(event) &&
    playing.has(event.place.room) &&
    !canPlayIn(state, event.place.room, versionOf(event.student), versions);
  if (type === 'move' || type === 'swap') return decision.events.some(isBarred) ? refuse('older-client') : decision;
  const fresh = after.rooms.filter((room) => !state.rooms.includes(room));
  return acceptStored(...gathered(decision.events, fresh, versionOf).filter((event) => !isBarred(event)));
}

type Placement = Extract<ClassEvent, { type: 'placed' }> & { readonly place: SeatPlace };
const isPlacement = (event: StoredEvent): event is Placement => event.type === 'placed' && event.place !== null;

/** Hands the places in these rooms out again, room by room, beginning with the oldest clients. */
function gathered(
  events: readonly StoredEvent[],
  rooms: readonly string[],
  versionOf: Versions['versionOf'],
): readonly StoredEvent[] {
  const placements = events.filter(isPlacement);
  const byRoom = rooms.flatMap((room) => placements.filter(({ place }) => place.room === room));
  const age = (student: Student): number => Math.min(MARCH_SINCE, versionOf(student) ?? MARCH_SINCE);
  const students = byRoom.map(({ student }) => student).sort((a, b) => age(a) - age(b));
  return events.map((event) =>
    isPlacement(event) ? { ...event, student: students[byRoom.indexOf(event)] ?? event.student } : event,
  );
}

/** A latecomer's place in a room whose missions this version knows. Null if there is none. */
export function compatiblePlace(
  protocols: ClassProtocols,
  state: ClassState,
  version: number | undefined,
  versions: Versions,
): SeatPlace | null {
  const { outline } = meetingProtocol(protocols, state);
  const rooms = state.rooms.filter((room) => canPlayIn(state, room, version, versions));
  return latecomerPlace(outline, { ...state, rooms });
}

/** Seats a student where their older client can play. `fresh`: a room that was opened for this. */
export function decideOldClientSeat(
  protocols: ClassProtocols,
  state: ClassState,
  student: Student,
  fresh: string | null,
  versions: Versions,
): readonly ClassEvent[] {
  if (!isMarching(protocols, state) || !state.students.has(student)) return [];
  const protocol = meetingProtocol(protocols, state);
  const roomed: readonly ClassEvent[] = fresh === null ? [] : [{ type: 'roomed', room: fresh }];
  const grown = applyClassEvents(protocols, state, roomed);
  const place = compatiblePlace(protocols, grown, versions.versionOf(student), versions);
  return [...roomed, ...eventsOf(move(protocol.outline, grown, student, place))];
}
