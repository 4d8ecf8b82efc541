/**
 * Who is in a class, and how students leave it. Leaving keeps their marks, and only the instructor can delete them. `present`
 * holds only those who have come to the current meeting, so nothing seats, asks or marks the others. They wait in `absent` with
 * their identities until they open the class again.
 */
import { mapped, withEntry, without, withoutEntry } from '../base/collections.ts';
import { logAsEvent } from '../base/part.ts';
import { done, refuse } from '../base/decision.ts';
import type { PeopleDecision, PeoplePart, EnrolmentDeclaration, PeopleState } from './types.ts';
import type { JoiningRule, Student, SeatPlace } from '../base/people.ts';
import { deletePeople, withdrawStudent } from './leaving.ts';
import { isStudent, withAbsent } from './students.ts';

export const enrolmentPart: PeoplePart<EnrolmentDeclaration> = {
  state: {
    present: new Map(),
    absent: new Map(),
    left: new Map(),
    deleted: new Set(),
    arrivalCount: 0,
    locked: false,
    listedOnly: false,
    linksOnly: false,
  },
  commands: {
    lock: ({ locked }, { on }) => (locked === on ? done() : done({ type: 'locked', on })),
    'set-joining': setJoining,
    remove: (state, { student }, { aliasesOf }) =>
      isStudent(state, student)
        ? done(...deletePeople(state, aliasesOf?.(student) ?? [student]))
        : refuse('unknown-student'),
    dismiss: (state, { student }, { aliasesOf }) =>
      isStudent(state, student) ? withdraw(state, aliasesOf?.(student) ?? [student], null) : refuse('unknown-student'),
  },
  studentCommands: {
    leave: (state, { keep }, { by, aliases }) => withdraw(state, aliases, keep ? null : by),
  },
  internalCommands: {
    arrive(state, { token, student, fromHome }, { placeFor }) {
      const who = student ?? `s${state.arrivalCount + 1}`;
      return fromHome
        ? done({ type: 'arrived', student: who, token }, { type: 'went-home', students: [who] })
        : arrive(who, token, placeFor(who));
    },
    return(state, { student }, { placeFor }) {
      const token = state.absent.get(student);
      return token === undefined ? done() : arrive(student, token, placeFor(student));
    },
    'joining-set': setJoining,
    'went-home': logAsEvent,
    'deletion-declined': logAsEvent,
    deleted: (state, { who }) => done(...deletePeople(state, who)),
  },
  events: {
    locked: (_, { on }) => ({ locked: on }),
    'joining-set': (_, { joining }) => ({ joining }),
    listed: (_, { only }) => ({ listedOnly: only }),
    'links-required': (_, { on }) => ({ linksOnly: on }),
    arrived: ({ present, absent, left, arrivalCount }, { student, token }) => ({
      present: withEntry(present, student, { token, place: null }),
      absent: withoutEntry(absent, student),
      left: withoutEntry(left, student),
      arrivalCount: arrivalCount + (absent.has(student) || left.has(student) ? 0 : 1),
    }),
    placed({ present }, { student, place, byHand }) {
      const enrolled = present.get(student);
      if (!enrolled) return {};
      return { present: withEntry(present, student, { token: enrolled.token, place, ...(byHand && { byHand }) }) };
    },
    rekeyed({ present, absent }, { student, token }) {
      if (absent.has(student)) return { absent: withEntry(absent, student, token) };
      const enrolled = present.get(student);
      return enrolled ? { present: withEntry(present, student, { ...enrolled, token }) } : {};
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
    'pin-offered': () => ({}),
    'pin-used': () => ({}),
    'pin-cancelled': () => ({}),
    deleted: (state, { who }) => ({ ...withoutStudents(state, who), deleted: new Set([...state.deleted, ...who]) }),
  },
};

function setJoining(state: PeopleState, { joining }: { readonly joining: JoiningRule }): PeopleDecision {
  return state.joining === joining ? done() : done({ type: 'joining-set', joining });
}

/** Puts a student out under all their pseudonyms. `asking`: the one under which they ask to be deleted. */
function withdraw(state: PeopleState, aliases: readonly string[], asking: Student | null): PeopleDecision {
  return done(...aliases.flatMap((who) => (isStudent(state, who) ? withdrawStudent(state, who, who === asking) : [])));
}

function arrive(student: Student, token: string, place: SeatPlace | null): PeopleDecision {
  return done({ type: 'arrived', student, token }, ...(place ? [{ type: 'placed', student, place } as const] : []));
}

function withoutStudents({ present, absent, left }: PeopleState, who: readonly Student[]): Partial<PeopleState> {
  return { present: without(present, who), absent: without(absent, who), left: without(left, who) };
}
