/**
 * Patches to a dashboard's views. Both ends remember the last views. The class's starts from the response to `enterClass`, and
 * a room's from its last whole `room` frame. A response to `enter` is never patched.
 */
import type { DashboardView } from './class-view.ts';
import { isSameJson, patchBetween, applyJsonPatch, type Patch } from './json-patch.ts';
import type { RoomView } from './room-view.ts';

export interface PatchFrame {
  /** Counted from 1 after `enterClass`. A client that misses one enters again. */
  readonly number: number;
  /** The room whose view has changed. Missing for the class. */
  readonly room?: string;
  /** Seconds to add, before the patch, to the `awayFor` of every student who is not here. */
  readonly seconds?: number;
  readonly patch: Patch;
}

export class LastViews {
  #number = 0;
  #desk: DashboardView;
  readonly #rooms = new Map<string, RoomView>();

  constructor(desk: DashboardView) {
    this.#desk = desk;
  }

  get desk(): DashboardView {
    return this.#desk;
  }

  /** The server's frame for a new view of the class. Null if only time has passed, which the page counts itself. */
  deskFrame(view: DashboardView): PatchFrame | null {
    const seconds = secondsBetween(this.#desk, view);
    const before = aged(this.#desk, seconds);
    const was = before.agenda.elapsed;
    const is = view.agenda.elapsed;
    const elapsed = was !== null && is !== null && is >= was ? is : was;
    const timed = { ...before, agenda: { ...before.agenda, elapsed } };
    if (isSameJson(timed, view)) return null;
    this.#keepDesk(view);
    return { number: (this.#number += 1), ...(seconds > 0 && { seconds }), patch: patchBetween(before, view) };
  }

  /** The server's frame for a new view of a room. Null if the view has to be sent whole. */
  roomFrame(view: RoomView): PatchFrame | null {
    const before = this.#rooms.get(view.code);
    this.keepRoom(view);
    return before === undefined
      ? null
      : { number: (this.#number += 1), room: view.code, patch: patchBetween(before, view) };
  }

  /** The client calls this with each whole `room` frame. */
  keepRoom(view: RoomView): void {
    if (this.#desk.rooms.includes(view.code)) this.#rooms.set(view.code, view);
  }

  /** The client's view after this frame. Null if an earlier frame is missing. */
  take({ number, room, seconds = 0, patch }: PatchFrame): DashboardView | RoomView | null {
    const before = room === undefined ? aged(this.#desk, seconds) : this.#rooms.get(room);
    if (number !== this.#number + 1 || before === undefined) return null;
    this.#number = number;
    const view = applyJsonPatch(before, patch) as DashboardView | RoomView;
    if ('role' in view) this.#keepDesk(view);
    else this.keepRoom(view);
    return view;
  }

  #keepDesk(view: DashboardView): void {
    this.#desk = view;
    for (const code of this.#rooms.keys()) if (!view.rooms.includes(code)) this.#rooms.delete(code);
  }
}

/** Everybody's `awayFor` ticks at the same moment, so those who have stayed away all show the same difference. */
function secondsBetween(before: DashboardView, after: DashboardView): number {
  const away = new Map(before.students.filter(({ is }) => is !== 'here').map((one) => [one.student, one.awayFor]));
  return after.students.reduce((most, one) => Math.max(most, one.awayFor - (away.get(one.student) ?? Infinity)), 0);
}

function aged(view: DashboardView, seconds: number): DashboardView {
  if (seconds === 0) return view;
  const students = view.students.map((one) => (one.is === 'here' ? one : { ...one, awayFor: one.awayFor + seconds }));
  return { ...view, students };
}
