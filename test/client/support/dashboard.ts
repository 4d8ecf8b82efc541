/** A class as its instructor sees it, and a model of it that notes what it is asked. */
import { agenda } from './agenda.ts';
import { SvelteMap } from 'svelte/reactivity';
import { vi } from 'vitest';
import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
import type { ClassCommand } from '#shared/class/whole/types.ts';
import type { SeatPlace, Student } from '#shared/class/base/people.ts';
import { CLASS_DEFAULTS } from '../../support/class-state.ts';
import type { DashboardView, StudentOfClass } from '#shared/wire/class-view.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import { KEEPING } from './retention.ts';
import { hasRole, OWNER } from '#shared/class/people/team.ts';

export const ROOM = 'R00M01';
export const OTHER = 'R00M02';

export function student(
  id: Student,
  name: string,
  place: SeatPlace | null = null,
  rest: Partial<StudentOfClass> = {},
): StudentOfClass {
  return { student: id, record: `r${id}`, name, place, is: 'here', awayFor: 0, listed: true, ...rest };
}

/** Ann and Bob sit together on officer 1 of room 1, Cem is its general 2, Dua watches it, Eve waits; room 2 is empty. */
export const STUDENTS = [
  student('s1', 'Ann', { room: ROOM, seat: 'P1', role: 'player' }),
  student('s2', 'Bob', { room: ROOM, seat: 'P1', role: 'partner' }),
  student('s3', 'Cem', { room: ROOM, seat: 'A2', role: 'player' }),
  student('s4', 'Dua', { room: ROOM, seat: null, role: 'watcher' }),
  student('s5', 'Eve'),
];

export function dashboardView(rest: Partial<DashboardView> = {}): DashboardView {
  return {
    role: 'instructor',
    code: 'K7Q4MX',
    locked: false,
    settings: CLASS_DEFAULTS,
    students: STUDENTS,
    rooms: [ROOM, OTHER],
    unreadable: [],
    played: [],
    lessons: [],
    assignments: [],
    warmUp: { puzzle: 'accept-everything', solved: 0, shown: null },
    ticket: { students: 0, finished: 0, finishing: 0, fixed: false, own: [], revisit: [] },
    meeting: 1,
    meetings: [{ key: 1, number: 1, topic: null, protocol: 'paxos', began: null }],
    planEdits: 0,
    absent: [],
    marking: { gradeBy: 'understanding', changes: 0 },
    sheets: { count: 0, changes: 0 },
    keeping: KEEPING,
    asks: [],
    discussion: null,
    agenda: agenda(),
    roster: [],
    records: { changes: 0, requests: 0 },
    joining: 'anybody',
    warnings: [],
    recoverable: false,
    lan: [],
    stalled: false,
    ...rest,
  };
}

export function fakeModel(view: DashboardView) {
  const refusals: (Refused | null)[] = [];
  const taught: ClassCommand[] = [];
  const request = vi.fn((_name: string, _request: unknown): Promise<unknown> => Promise.resolve({ ok: true }));
  const model = {
    view,
    seenAt: performance.now(),
    trouble: null,
    refusal: null,
    rooms: new Map(),
    debrief: { cursor: null, goesOn: false },
    nudges: 0,
    may: (least) => hasRole(view.you ?? OWNER, least),
    status: { state: 'online' },
    teach: (command: ClassCommand) => {
      taught.push(command);
      return Promise.resolve(refusals.shift() ?? null);
    },
    needsSittingFor: () => false,
    withdrawRefusalIf: () => undefined,
    request,
    ask: async (name: string, payload: unknown) => {
      const reply = (await request(name, payload)) as { readonly ok: boolean };
      return reply.ok ? null : reply;
    },
  } as unknown as ClassModel;
  return { model, taught, request, refusals };
}

/** A dashboard's address that keeps its open column, and notes where else it is sent. */
export function fakeAddress(rest = {}) {
  const fields = new SvelteMap<string, string | null>();
  return {
    get column() {
      return fields.get('column') ?? null;
    },
    set column(id) {
      fields.set('column', id);
    },
    meeting: null,
    showsDetails: true,
    sitting: null,
    section: null,
    openMeeting: vi.fn(),
    showStep: vi.fn(),
    showStudents: vi.fn(),
    ...rest,
  };
}
