/** Creates and loads the rooms of a class, and reconciles them with its state. Reconciling is idempotent. */
import { decideClassInternal } from '../../class/whole/class.ts';
import { meetingProtocol } from '../../class/meetings/sittings.ts';
import { isAnswerSecret } from '../../class/meetings/discussion/open-discussion.ts';
import type { Student } from '../../class/base/people.ts';
import { decideNextNight, isOnCampaign, startsNights } from '../../class/meetings/steps/nights.ts';
import { areGamesPaused } from '../../class/meetings/agenda/agenda.ts';
import type { ClassState } from '../../class/whole/types.ts';
import type { Outline } from '../../engine/game/outline.ts';
import { isNight } from '../../engine/game/mode.ts';
import type { Room } from '../room/room.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassPresence } from './class-presence.ts';
import type { ClassDeps } from './deps.ts';
import type { Attempt } from '../../class/homework/homework.ts';
import { isSameJson } from '../../wire/json-patch.ts';
import type { Refused } from '../../wire/refusal.ts';
import { isSizedToGroup, placesOf, settingsIn } from '../../class/meetings/rooms/seating.ts';
import { outlineInPlay } from '../../class/meetings/rooms/games.ts';
import type { RoomSettings } from '../../engine/room/settings.ts';
import { protocolIn } from '../../engine/game/protocol-id.ts';
import { gameKindIn, currentTraits } from '../../class/meetings/agenda/step-traits.ts';
import { ClassBattles } from './class-battles.ts';

/** A value that matches no token's hash. */
const NOBODY = '';

/** Milliseconds for the last orders, if a game is still running when the class moves on. */
export const CLASS_LAST_ORDERS_MS = 30_000;

export function settingsFor(outline: Outline, state: ClassState, room: string): RoomSettings {
  return settingsIn(outline, state.settings.room, placesOf(state).byRoom.get(room) ?? [], room);
}

export class ClassRooms {
  /** The rooms whose last load failed. */
  readonly unreadable = new Set<string>();
  readonly #log: ClassLog;
  readonly #names: ClassNames;
  readonly #presence: ClassPresence;
  readonly #deps: ClassDeps;
  readonly #battles: ClassBattles;

  constructor(log: ClassLog, names: ClassNames, presence: ClassPresence, deps: ClassDeps) {
    this.#log = log;
    this.#names = names;
    this.#presence = presence;
    this.#deps = deps;
    this.#battles = new ClassBattles(log, presence, deps, () => this.open());
  }

  async all(): Promise<readonly Room[]> {
    const found = await Promise.all(this.#log.decided.rooms.map((code) => this.find(code)));
    return found.filter((room) => room !== null);
  }

  /** A room with a damaged log is treated as missing. The other rooms continue, and the dashboard is notified. */
  async find(code: string): Promise<Room | null> {
    try {
      const room = await this.#deps.rooms.find(code);
      if (this.unreadable.delete(code)) this.#presence.changed();
      return room;
    } catch (error) {
      this.#deps.log.error({ error, class: this.#log.code, room: code }, 'failed to load a room in a class');
      this.unreadable.add(code);
      this.#presence.changed();
      return null;
    }
  }

  open(): Promise<Room> {
    const { code, decided } = this.#log;
    return this.#deps.rooms.open(decided.settings.room, { code, link: decided.link, attempt: null });
  }

  /** The characters that the settings add to the logs of this many rooms. */
  sizeOfSettings(rooms: number): number {
    return rooms === 0 ? 0 : rooms * JSON.stringify(this.#log.decided.settings.room).length;
  }

  /** A room has its own member ids. The class records each id's student, and keeps that after the student leaves. */
  #noteMembers(room: Room, wanted: readonly { readonly student: Student; readonly token: string }[]): void {
    const members = wanted.flatMap(({ student, token }) => {
      const member = room.members.find(token);
      return member === null ? [] : [[member, student] as const];
    });
    const command = { type: 'enrol', room: room.code, members: Object.fromEntries(members) } as const;
    const decision = decideClassInternal(this.#deps.protocols, this.#log.decided, command);
    if (decision.ok && decision.events.length > 0) this.#log.runInternal(command);
  }

  /** Reconciles the rooms that a change concerns with the durable state of the class. `before` is the previous state. */
  async settleAll(before: ClassState): Promise<void> {
    const { state } = this.#log;
    const concerned = [...new Set([...before.rooms, ...state.rooms])].filter(
      (code) => this.unreadable.has(code) || this.#concerns(code, before, state),
    );
    // Runs in parallel, as each room waits for its game's start to be stored. In sequence, each would cost a commit and new views.
    await Promise.all(concerned.map((code) => this.settle(code)));
    if (this.#battles.isOn && (state.plan !== before.plan || state.students !== before.students))
      await this.#battles.seatWaiting();
  }

  /** During battles, a student who connects gets a seat, and their room may have been waiting for somebody to come. */
  async welcome(student: Student): Promise<void> {
    if (!this.#battles.isOn) return;
    const place = this.#log.decided.students.get(student)?.place;
    if (place?.role === 'player') await this.settle(place.room);
    else await this.#battles.seatWaiting();
  }

  async settle(code: string): Promise<void> {
    const room = await this.find(code);
    // Reads the state after the await, so that decisions made meanwhile count.
    const { state, decided } = this.#log;
    if (room === null) return;
    const attempt = state.attempts.get(code);
    if (attempt !== undefined) {
      await this.settleAttempt(room, attempt);
      return;
    }
    if (!state.rooms.includes(code)) {
      // The class has dropped this room. Nobody has access any more, not even its host.
      room.classControl.reconcileMembers([]);
      room.classControl.rekeyHost(NOBODY);
      return;
    }
    room.classControl.rekeyHost(state.link);
    // A room that started a game just before the settings changed gets them when that game is over.
    const { outline } = meetingProtocol(this.#deps.protocols, state);
    const settings = settingsFor(outline, state, code);
    const { armies, protocol } = room.state.settings;
    const playsCampaign = protocolIn(this.#deps.protocols, room.state.settings).outline.campaignOf === outline.id;
    if (armies !== settings.armies || (protocol !== settings.protocol && !playsCampaign)) {
      // A room whose group has grown or shrunk keeps its night and its other settings.
      const isResized =
        protocol === settings.protocol && [settings, room.state.settings].every((one) => isSizedToGroup(outline, one));
      room.classControl.settle(isResized ? { ...room.state.settings, armies: settings.armies } : settings);
    }
    const seated = placesOf(state).byRoom.get(code) ?? [];
    const wanted = seated.map(({ student, token, place }) => ({ student, token, as: place.role, seat: place.seat }));
    // A student with a new token stays the same member, on the same seat.
    for (const [member, student] of decided.members.get(code) ?? []) {
      const token = wanted.find((one) => one.student === student)?.token;
      if (token !== undefined) room.classControl.rekey(member, token);
    }
    room.classControl.reconcileMembers(wanted.map((one) => ({ ...one, name: this.#names.of(one.student) })));
    this.#noteMembers(room, wanted);
    // Pause as soon as a pause is decided, but resume only once the resumption is durable.
    if ([state, decided].some((one) => areGamesPaused(one.plan))) room.classControl.freeze();
    else room.classControl.thaw();
    room.classControl.withhold(isAnswerSecret(state) || isAnswerSecret(decided));
    await this.#followStep(room, state);
  }

  /** Most changes are answers and votes, which concern no room. */
  #concerns(room: string, before: ClassState, after: ClassState): boolean {
    const inputs = this.#inputsOf(before, room);
    return (
      this.#inputsOf(after, room).some((input, i) => input !== inputs[i]) ||
      !isSameJson(placesOf(before).byRoom.get(room), placesOf(after).byRoom.get(room)) ||
      after.played.slice(before.played.length).some((game) => game.room === room)
    );
  }

  /** Everything that `settle` reads from the class's state, apart from a room's students. */
  #inputsOf(state: ClassState, room: string): readonly unknown[] {
    const { link, settings, plan, round, rooms, missions, battles } = state;
    return [link, settings, plan, round, rooms, isAnswerSecret(state), missions.get(room), battles?.get(room)];
  }

  /** Starts and ends the room's games as the current step requires. */
  async #followStep(room: Room, state: ClassState): Promise<void> {
    const { decided } = this.#log;
    const { classControl } = room;
    const isOver = classControl.isInSeries
      ? !this.#battles.isOn
      : classControl.playsNights && !isOnCampaign(decided) && !isNight(decided.settings.room);
    if (isOver) {
      classControl.end();
      classControl.returnSeats();
      classControl.settle(settingsFor(meetingProtocol(this.#deps.protocols, decided).outline, decided, room.code));
    }
    await this.#battles.follow(room, state);
    await this.#followMissions(room, state);
    await this.#followPlan(room, state);
  }

  /** Reconciles the room with the attempt, and starts its game once everyone is there. */
  async settleAttempt(room: Room, { person, token, role }: Attempt): Promise<Refused | null> {
    room.classControl.rekeyHost(this.#log.state.link);
    for (const member of this.#log.decided.members.get(room.code)?.keys() ?? []) room.classControl.rekey(member, token);
    const [as, seat] = role === 'red' ? (['red', null] as const) : (['player', role] as const);
    const wanted = [{ student: person, token, as, seat }];
    room.classControl.reconcileMembers(wanted.map((one) => ({ ...one, name: this.#names.of(person) })));
    this.#noteMembers(room, wanted);
    return room.classControl.begin('attempt');
  }

  /** The class seats a room for its next night first, and the room starts it once that is durable. */
  async #followMissions(room: Room, state: ClassState): Promise<void> {
    const { code, classControl } = room;
    const { decided } = this.#log;
    const { outline } = meetingProtocol(this.#deps.protocols, decided);
    if (!startsNights(state, room.code) || !startsNights(decided, room.code) || !room.countdown.isReady) return;
    const after = classControl.session;
    const set = state.missions.get(code);
    if (set?.after === after) {
      // A step that an earlier release began may have no road.
      const played = set.road === undefined ? outline : outlineInPlay(this.#deps.protocols, state);
      if (state.plan.preview && played.campaignOf !== undefined && classControl.announceNight(played, set))
        room.countdown.preview();
      else await classControl.beginNight(played, set);
      return;
    }
    const present = [...decided.students.keys()].filter((student) => this.#presence.whereabouts(student).is === 'here');
    const command = { type: 'next-mission', room: code, after, present } as const;
    if (decideNextNight(this.#deps.protocols, decided, command).length > 0) this.#log.runInternal(command);
  }

  /** A round's game starts with its agenda step and ends at a later one. A manually started game continues. */
  async #followPlan(room: Room, state: ClassState): Promise<void> {
    const { plan, played, round } = state;
    const { since } = plan;
    const last = played.findLast((one) => one.room === room.code);
    if (since === null || plan.round !== round || plan.idle || areGamesPaused(plan)) return;
    if (gameKindIn(plan) === 'single' && last?.round !== round) await room.classControl.begin(`round-${round}`);
    if (currentTraits(plan).callsLastOrders && (last?.at ?? since) < since)
      room.classControl.callDawn(CLASS_LAST_ORDERS_MS);
  }
}
