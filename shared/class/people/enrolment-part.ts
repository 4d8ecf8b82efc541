/**
 * Who is in a class, and how students leave it. Leaving keeps their marks, and only the instructor can delete them. `students`
 * holds only those who have come to the current meeting, so nothing seats, asks or marks the others. They wait in `absent` with
 * their identities until they open the class again.
 */
import type { Outline } from '../../engine/game/outline.ts';
import { mapped, withEntry, without, withoutEntry } from '../base/collections.ts';
import { logAsEvent, type ClassPart } from '../base/part.ts';
import type { ClassState } from '../base/class.ts';
import { done, refuse, type ClassDecision } from '../base/decision.ts';
import type { EnrolledStudent, Student } from '../base/people.ts';
import { gamesAt, agendaStepAt } from '../meetings/agenda/agenda.ts';
import { meetingProtocol } from '../base/protocol.ts';
import { deletePeople, withdrawStudent } from '../meetings/rooms/seats.ts';
import { everyStudent, isStudent } from './students.ts';
import { rulesOf } from '../meetings/steps/table.ts';

type RosterRecord =
  /** These students had the class open before the meeting began, but are no longer there. */
  | { readonly type: 'went-home'; readonly students: readonly Student[] }
  | { readonly type: 'deletion-declined'; readonly students: readonly Student[] }
  /** These pseudonyms are deleted with all their work. */
  | { readonly type: 'deleted'; readonly who: readonly string[] };

interface Roster {
  state: {
    /** Everyone who has come to the current meeting, in order of arrival. */
    readonly students: ReadonlyMap<Student, EnrolledStudent>;
    /** The students of earlier meetings who have not come to this one, with the hashes of their tokens. */
    readonly absent: ReadonlyMap<Student, string>;
    /** The students who have left, and whether each has asked to be deleted. */
    readonly left: ReadonlyMap<Student, { readonly asks: boolean }>;
    readonly deleted: ReadonlySet<string>;
    /** The number of students who ever arrived. It determines the next pseudonym. */
    readonly arrived: number;
    readonly locked: boolean;
    readonly listedOnly: boolean;
    /** Homework and a student's own marks need proof. */
    readonly linksOnly: boolean;
  };
  commands:
    | { readonly type: 'lock'; readonly on: boolean }
    | { readonly type: 'require-links'; readonly on: boolean }
    /** Both put the student out of the class. `remove` also deletes their work, and `dismiss` keeps it. */
    | { readonly type: 'remove'; readonly student: Student }
    | { readonly type: 'dismiss'; readonly student: Student };
  /** Without `keep`, the student also asks to be deleted. */
  studentCommands: { readonly type: 'leave'; readonly keep?: true };
  internalCommands:
    /** `student` has left earlier and comes back. One who comes `fromHome` is absent until they enter the class. */
    | {
        readonly type: 'arrive';
        readonly token: string;
        readonly student: Student | null;
        readonly fromHome: boolean;
      }
    | { readonly type: 'return'; readonly student: Student }
    | { readonly type: 'rekey'; readonly student: Student; readonly token: string }
    | { readonly type: 'list'; readonly only: boolean }
    | RosterRecord;
  events:
    | { readonly type: 'locked'; readonly on: boolean }
    /** Whether only students on the roster are admitted. The roster is stored with the names. */
    | { readonly type: 'listed'; readonly only: boolean }
    | { readonly type: 'links-required'; readonly on: boolean }
    /** `token` is the SHA-256 of the token that the student's browser holds. */
    | { readonly type: 'arrived'; readonly student: Student; readonly token: string }
    /** The student's token is replaced. The old token stops working. */
    | { readonly type: 'rekeyed'; readonly student: Student; readonly token: string }
    /** The student's token stops working. `asks`: they want to be deleted. */
    | { readonly type: 'withdrew'; readonly student: Student; readonly asks: boolean }
    /** Earlier releases deleted a student who left. */
    | { readonly type: 'left'; readonly student: Student }
    | RosterRecord;
}

declare module '../base/class.ts' {
  interface DeclaredParts {
    roster: Roster;
  }
}

export const rosterPart: ClassPart<Roster> = {
  state: {
    students: new Map(),
    absent: new Map(),
    left: new Map(),
    deleted: new Set(),
    arrived: 0,
    locked: false,
    listedOnly: false,
    linksOnly: false,
  },
  commands: {
    lock: ({ locked }, { on }) => (locked === on ? done() : done({ type: 'locked', on })),
    'require-links'({ linksOnly }, { on }) {
      if (linksOnly === on) return done();
      // Sign everybody out: before links are required, anybody can open a worksheet under a classmate's name.
      return done({ type: 'links-required', on }, ...(on ? [{ type: 'signed-out', people: null } as const] : []));
    },
    remove(state, { student }, { peopleOf }) {
      if (!isStudent(state, student)) return refuse('unknown-student');
      return done(...deletePeople(state, [student, ...(peopleOf?.(student) ?? [])]));
    },
    dismiss: (state, { student }) =>
      isStudent(state, student) ? done(...withdrawStudent(state, student, false)) : refuse('unknown-student'),
  },
  studentCommands: {
    leave: (state, { keep }, { by, aliases }) =>
      done(
        ...aliases.flatMap((who) => (isStudent(state, who) ? withdrawStudent(state, who, who === by && !keep) : [])),
      ),
  },
  internalCommands: {
    arrive(state, { token, student, fromHome }, { protocols }) {
      const who = student ?? `s${state.arrived + 1}`;
      return fromHome
        ? done({ type: 'arrived', student: who, token }, { type: 'went-home', students: [who] })
        : arrive(meetingProtocol(protocols, state).outline, state, token, who);
    },
    return(state, { student }, { protocols }) {
      const token = state.absent.get(student);
      return token === undefined ? done() : arrive(meetingProtocol(protocols, state).outline, state, token, student);
    },
    rekey: (state, { student, token }) =>
      isStudent(state, student) ? done({ type: 'rekeyed', student, token }) : refuse('unknown-student'),
    list: ({ listedOnly }, { only }) => (listedOnly === only ? done() : done({ type: 'listed', only })),
    'went-home': logAsEvent,
    'deletion-declined': logAsEvent,
    deleted: (state, { who }) => done(...deletePeople(state, who)),
  },
  events: {
    locked: (_, { on }) => ({ locked: on }),
    listed: (_, { only }) => ({ listedOnly: only }),
    'links-required': (_, { on }) => ({ linksOnly: on }),
    arrived: ({ students, absent, left, arrived }, { student, token }) => ({
      students: withEntry(students, student, { token, place: null }),
      absent: withoutEntry(absent, student),
      left: withoutEntry(left, student),
      arrived: arrived + (absent.has(student) || left.has(student) ? 0 : 1),
    }),
    rekeyed({ students, absent }, { student, token }) {
      if (absent.has(student)) return { absent: withEntry(absent, student, token) };
      const enrolled = students.get(student);
      return enrolled ? { students: withEntry(students, student, { ...enrolled, token }) } : {};
    },
    withdrew: (state, { student, asks }) => ({
      ...withoutStudents(state, [student]),
      left: new Map(state.left).set(student, { asks }),
    }),
    left: (state, { student }) => withoutStudents(state, [student]),
    'went-home': (state, { students }) => withAbsent(state, students),
    'deletion-declined': ({ left }, { students }) => ({
      left: mapped(left, (one, student) => (students.includes(student) ? { asks: false } : one)),
    }),
    deleted: (state, { who }) => ({ ...withoutStudents(state, who), deleted: new Set([...state.deleted, ...who]) }),
  },
  follows: { 'meeting-ended': (state) => withAbsent(state, [...state.students.keys()]) },
};

/** If the rooms are playing, their step finds the student a place. */
function arrive(outline: Outline, state: ClassState, token: string, student: Student): ClassDecision {
  const { plan } = state;
  const place = rulesOf(agendaStepAt(plan, gamesAt(plan))).games?.latecomer(outline, state, student) ?? null;
  return done({ type: 'arrived', student, token }, ...(place ? [{ type: 'placed', student, place } as const] : []));
}

function withoutStudents({ students, absent, left }: ClassState, who: readonly Student[]): Partial<ClassState> {
  return { students: without(students, who), absent: without(absent, who), left: without(left, who) };
}

function withAbsent(state: ClassState, who: readonly Student[]): Pick<ClassState, 'students' | 'absent'> {
  const gone = new Set(who);
  const students = new Map([...state.students].filter(([student]) => !gone.has(student)));
  return { students, absent: new Map([...everyStudent(state)].filter(([one]) => !students.has(one))) };
}
