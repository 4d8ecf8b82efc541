/**
 * Who is in a class, and how students leave it. Leaving keeps their marks, and only the instructor can delete them. `students`
 * holds only those who have come to the current meeting, so nothing seats, asks or marks the others. They wait in `absent` with
 * their identities until they open the class again.
 */
import { mapped, withEntry, without, withoutEntry } from '../base/collections.ts';
import { logAsEvent } from '../base/part.ts';
import { done, refuse } from '../base/decision.ts';
import type { PeopleDecision, PeoplePart, EnrolmentDeclaration, PeopleState } from './types.ts';
import type { Student, SeatPlace } from '../base/people.ts';
import { deletePeople, withdrawStudent } from './leaving.ts';
import { isStudent, withAbsent } from './students.ts';

export const enrolmentPart: PeoplePart<EnrolmentDeclaration> = {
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
    arrive(state, { token, student, fromHome }, { placeFor }) {
      const who = student ?? `s${state.arrived + 1}`;
      return fromHome
        ? done({ type: 'arrived', student: who, token }, { type: 'went-home', students: [who] })
        : arrive(who, token, placeFor(who));
    },
    return(state, { student }, { placeFor }) {
      const token = state.absent.get(student);
      return token === undefined ? done() : arrive(student, token, placeFor(student));
    },
    rekey: (state, { student, token }) =>
      isStudent(state, student) ? done({ type: 'rekeyed', student, token }) : refuse('unknown-student'),
    list: ({ listedOnly }, { only }) => (listedOnly === only ? done() : done({ type: 'listed', only })),
    'went-home': logAsEvent,
    'signed-out': logAsEvent,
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
    placed({ students }, { student, place, byHand }) {
      const enrolled = students.get(student);
      if (!enrolled) return {};
      return { students: withEntry(students, student, { token: enrolled.token, place, ...(byHand && { byHand }) }) };
    },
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
    'signed-out': () => ({}),
    deleted: (state, { who }) => ({ ...withoutStudents(state, who), deleted: new Set([...state.deleted, ...who]) }),
  },
};

function arrive(student: Student, token: string, place: SeatPlace | null): PeopleDecision {
  return done({ type: 'arrived', student, token }, ...(place ? [{ type: 'placed', student, place } as const] : []));
}

function withoutStudents({ students, absent, left }: PeopleState, who: readonly Student[]): Partial<PeopleState> {
  return { students: without(students, who), absent: without(absent, who), left: without(left, who) };
}
