/** Classes as the server shows them, as short as a test can say it. */
import type { StudentDiscussion } from '#shared/class/meetings/discussion/discussion-views.ts';
import type { Question } from '#shared/protocols/paxos/questions/question.ts';
import { marksOf } from '#shared/class/evidence/work-marks.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { agenda } from './agenda.ts';
import { CLASS_DEFAULTS } from '../../support/class-state.ts';
import type { DashboardView, StudentView } from '#shared/wire/class-view.ts';
import { KEEPING } from './retention.ts';

export function studentView(rest: Partial<StudentView> = {}): StudentView {
  return {
    role: 'student',
    code: 'CLASS2',
    student: 's1',
    name: 'Ada',
    activity: { kind: 'play', games: 'none' },
    more: true,
    place: null,
    roomNumber: null,
    waiting: 1,
    partners: [],
    warmUp: null,
    quiz: null,
    homework: [],
    corrections: {},
    marks: { meeting: 1, ...marksOf(PROTOCOLS) },
    discussion: null,
    stalled: false,
    ...rest,
  };
}

/** A student on a seat of this room. */
export function seatedView(room: string, rest: Partial<StudentView> = {}): StudentView {
  return studentView({ place: { room, seat: 'P1', role: 'player' }, roomNumber: 1, waiting: 0, ...rest });
}

export function studentDiscussion(
  { concept, prompt, position, options }: Question,
  rest: Partial<StudentDiscussion> = {},
): StudentDiscussion {
  const question = { concept, prompt, position, options };
  return { number: 1, stage: 'first-vote', question, played: true, outcome: null, first: null, second: null, ...rest };
}

export function dashboardView(rooms: readonly string[], rest: Partial<DashboardView> = {}): DashboardView {
  return {
    role: 'instructor',
    code: 'CLASS2',
    meetings: Array.from({ length: rest.meeting ?? 1 }, (_, i) => ({
      key: i + 1,
      number: i + 1,
      topic: null,
      protocol: 'paxos',
      began: null,
    })),
    planEdits: 0,
    meeting: 1,
    absent: [],
    locked: false,
    settings: CLASS_DEFAULTS,
    students: [],
    rooms,
    unreadable: [],
    played: [],
    lessons: [],
    assignments: [],
    warmUp: { puzzle: 'accept-everything', solved: 0, shown: null },
    ticket: { students: 0, finished: 0, finishing: 0, fixed: false, own: [], revisit: [] },
    marking: { gradeBy: 'understanding', changes: 0 },
    records: { changes: 0, requests: 0 },
    sheets: { count: 0, changes: 0 },
    keeping: KEEPING,
    asks: [],
    discussion: null,
    agenda: agenda(),
    roster: [],
    joining: 'anybody',
    recoverable: false,
    lan: [],
    stalled: false,
    ...rest,
  };
}
