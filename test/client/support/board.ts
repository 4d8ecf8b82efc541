/** A class at its instructor's dashboard, as short as a test can say it: real rooms, each on a line that the test holds. */
import { agenda } from './agenda.ts';
import { vi } from 'vitest';
import { CLASS_DEFAULTS } from '../../support/class-state.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { RoomView, SeatView } from '#shared/wire/room-view.ts';
import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import { FakeLine, settled } from './fake-socket.ts';
import { OFFERED_PROTOCOLS } from './render.ts';
import { roomView } from './rooms.ts';
import { KEEPING } from './retention.ts';

export function dashboardView(rest: Partial<DashboardView> = {}): DashboardView {
  return {
    role: 'instructor',
    code: 'CLASS1',
    locked: false,
    settings: CLASS_DEFAULTS,
    students: [],
    rooms: [],
    unreadable: [],
    played: [],
    lessons: [],
    assignments: [],
    warmUp: { puzzle: 'accept-everything', solved: 0, shown: null },
    ticket: { students: 0, finished: 0, finishing: 0, fixed: false, own: [], revisit: [] },
    meeting: 1,
    absent: [],
    marking: { gradeBy: 'understanding', changes: 0 },
    sheets: { count: 0, changes: 0 },
    keeping: KEEPING,
    asks: [],
    discussion: null,
    agenda: agenda(),
    roster: [],
    joining: 'anybody',
    recoverable: false,
    lan: [],
    hostGone: false,
    stalled: false,
    ...rest,
  };
}

export interface DashboardRoom {
  readonly code: string;
  readonly line: FakeLine;
  readonly model: RoomModel;
}

interface Shape {
  readonly phase?: RoomView['phase'];
  readonly running?: boolean;
  readonly now?: number;
  readonly events?: readonly GameEvent[];
  /** Whoever sits there; bots on all other seats. */
  readonly people?: Readonly<Record<string, Partial<SeatView>>>;
  readonly rest?: Partial<RoomView>;
}

/** As its host sees it, who has no seat. */
export function hostedRoom(
  code: string,
  { phase = 'playing', running = true, now = 0, people = {}, rest }: Shape,
): RoomView {
  const view = roomView({ seat: null, role: 'instructor', phase, session: phase === 'lobby' ? null : `g-${code}` });
  const game = view.game === null ? null : { ...view.game, now, running, speed: 1 };
  const seats = view.seats.map((one, i) => {
    const person = people[one.seat];
    const taken = { member: `m${i + 2}`, name: `N${one.seat}`, bot: false, here: true };
    return person === undefined ? one : { ...one, ...taken, ...person };
  });
  return { ...view, code, game, seats, settings: ROOM_DEFAULTS, ...rest };
}

export async function dashboardRoom(code: string, shape: Shape = {}): Promise<DashboardRoom> {
  const line = new FakeLine();
  const model = new RoomModel(OFFERED_PROTOCOLS, new Connection(line), { code, token: 't'.repeat(32) });
  line.open();
  await settled();
  const room = hostedRoom(code, shape);
  const log = room.game === null ? null : { session: room.game.session, from: 0, events: shape.events ?? [] };
  line.take('enter').answer({ ok: true, room, log, verdict: null });
  await line.flush();
  return { code, line, model };
}

export interface FakeClass {
  readonly model: ClassModel;
  readonly view: DashboardView;
  readonly teach: ReturnType<typeof vi.fn>;
  readonly request: ReturnType<typeof vi.fn>;
}

/** Everything that is asked of it is done. */
export function fakeClass(rooms: readonly DashboardRoom[], rest: Partial<DashboardView> = {}): FakeClass {
  const view = dashboardView({ rooms: rooms.map(({ code }) => code), ...rest });
  const teach = vi.fn(() => Promise.resolve(null));
  const request = vi.fn(() => Promise.resolve({ ok: true }));
  const model = { may: () => true, view, rooms: new Map(rooms.map((room) => [room.code, room.model])), teach, request };
  return { model: model as unknown as ClassModel, view, teach, request };
}
