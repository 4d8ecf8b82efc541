/** The rooms of a class: opened, read, and made to follow it. What a room already is, it is not told twice. */
import { decideClassInternal } from '../../class/decide.ts';
import type { Student } from '../../class/events.ts';
import { isStill, type ClassState } from '../../class/state.ts';
import type { Room } from '../room/room.ts';
import type { Classroom } from './classroom.ts';
import type { ClassDeps } from './deps.ts';
import { desiredMembers } from './desired-members.ts';

/** What no token's hash is. */
const NOBODY = '';

/** For the last orders, in milliseconds, where a game is not over when the class goes on. */
const LAST_ORDERS = 30_000;

export class ClassRooms {
  /** Those that could not be read when they were last looked for. */
  readonly unreadable = new Set<string>();
  readonly #classroom: Classroom;
  readonly #deps: ClassDeps;

  constructor(classroom: Classroom, deps: ClassDeps) {
    this.#classroom = classroom;
    this.#deps = deps;
  }

  /** Those that can be read. */
  async all(): Promise<readonly Room[]> {
    const found = await Promise.all(this.#classroom.decided.rooms.map((code) => this.find(code)));
    return found.filter((room) => room !== null);
  }

  /** A room whose log is damaged is as good as none: the others go on, and the desk is told. */
  async find(code: string): Promise<Room | null> {
    try {
      const room = await this.#deps.rooms.find(code);
      if (this.unreadable.delete(code)) this.#classroom.presence.changed();
      return room;
    } catch (error) {
      this.#deps.log.error({ error, class: this.#classroom.code, room: code }, 'a room of a class cannot be read');
      this.unreadable.add(code);
      this.#classroom.presence.changed();
      return null;
    }
  }

  open(): Promise<Room> {
    const { code, decided } = this.#classroom;
    return this.#deps.rooms.open(decided.settings.room, { code, link: decided.link, attempt: null });
  }

  /** Characters of the settings, where so many rooms have them in their own logs. */
  sizeOfSettings(rooms: number): number {
    return rooms === 0 ? 0 : rooms * JSON.stringify(this.#classroom.decided.settings.room).length;
  }

  /** The room knows its members by pseudonyms of its own: the class keeps whose they are, also once they have left. */
  noteMembers(room: Room, wanted: readonly { readonly student: Student; readonly token: string }[]): void {
    const members = wanted.flatMap(({ student, token }) => {
      const member = room.memberToBe(token);
      return member === null ? [] : [[member, student] as const];
    });
    const command = { type: 'enrol', room: room.code, members: Object.fromEntries(members) } as const;
    const decision = decideClassInternal(this.#classroom.decided, command, this.#deps.limits.students);
    if (decision.ok && decision.events.length > 0) this.#classroom.runInternal(command, () => undefined);
  }

  /** Makes every room what the class, as it is durable, wants it to be; `before`: as it was until now. */
  async settleAll(before: ClassState): Promise<void> {
    for (const code of new Set([...before.rooms, ...this.#classroom.state.rooms])) await this.settle(code);
  }

  async settle(code: string): Promise<void> {
    const room = await this.find(code);
    // Read late: what was decided meanwhile counts.
    const { state, decided, names } = this.#classroom;
    if (room === null) return;
    const attempt = state.attempts.get(code);
    if (attempt !== undefined) {
      await this.#classroom.attempts.settle(room, attempt);
      return;
    }
    if (!state.rooms.includes(code)) {
      // Given up: nobody is in it any more, not even its host.
      room.classControl.reconcileMembers([]);
      room.classControl.rekeyHost(NOBODY);
      return;
    }
    room.classControl.rekeyHost(state.link);
    // A room that had begun a game just before it was told is told again when it is over.
    if (room.state.settings.armies !== state.settings.room.armies) room.classControl.settle(state.settings.room);
    const wanted = desiredMembers(state, code);
    // Whoever has another secret by now is the same member, on the same seat.
    for (const [member, student] of decided.members.get(code) ?? []) {
      const token = wanted.find((one) => one.student === student)?.token;
      if (token !== undefined) room.classControl.rekey(member, token);
    }
    room.classControl.reconcileMembers(wanted.map((one) => ({ ...one, name: names.of(one.student) })));
    this.noteMembers(room, wanted);
    // A question that is decided holds time already; one that is over does until that is durable.
    if (isStill(state, code) || isStill(decided, code)) room.classControl.freeze();
    else room.classControl.thaw();
    await this.#followQuestion(room, state);
    await this.#followPlan(room, state);
  }

  /** Before what was true is shown, each game that it is about goes to its end. */
  async #followQuestion(room: Room, { asks }: ClassState): Promise<void> {
    const ask = asks.at(-1);
    if (ask?.closed !== true || ask.shown) return;
    if (ask.moments[room.code]?.session === room.state.session) room.classControl.callDawn(LAST_ORDERS);
    const rooms = await this.all();
    if (rooms.some(({ code, playing }) => playing && ask.rooms.includes(code))) return;
    this.#classroom.runInternal({ type: 'reveal' }, () => undefined);
  }

  /** The game of a round begins with its step, and ends with a later one. What was begun by hand meanwhile goes on. */
  async #followPlan(room: Room, { plan, played, round }: ClassState): Promise<void> {
    const { steps, at, since } = plan;
    const kind = steps[at]?.kind;
    const last = played.findLast((one) => one.room === room.code);
    if (since === null || plan.round !== round) return;
    if (kind === 'play' && last?.round !== round) await room.classControl.begin(`round-${round}`);
    if ((kind === 'look-back' || kind === 'end') && (last?.at ?? since) < since)
      room.classControl.callDawn(LAST_ORDERS);
  }
}
