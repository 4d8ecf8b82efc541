/** Who is in a class, and how students leave it. Leaving keeps their marks, and only the instructor can delete them. */
import { withEntry, withoutEntry } from '../collections.ts';
import type { DepartureEvent } from '../model/events.ts';
import { scopeKey, workIn } from '../model/evidence.ts';
import type { Student } from '../model/people.ts';
import type { ClassState, WarmUp } from '../model/state.ts';
import { OWNER, type Teacher } from '../model/team.ts';

export function evolveDepartures(state: ClassState, event: DepartureEvent): ClassState {
  switch (event.type) {
    case 'left':
      return withoutStudent(state, event.student);
    case 'withdrew': {
      const { student, asks } = event;
      return { ...withoutStudent(state, student), left: new Map(state.left).set(student, { asks }) };
    }
    case 'deletion-declined': {
      const left = mapped(state.left, (one, student) => (event.students.includes(student) ? { asks: false } : one));
      return { ...state, left };
    }
    case 'signed-out': {
      const worksheets = mapped(state.worksheets, (sheets) =>
        mapped(sheets, (sheet) => ((event.people?.includes(sheet.person) ?? true) ? { ...sheet, tokens: [] } : sheet)),
      );
      const attempts = mapped(state.attempts, (attempt, room) =>
        event.people?.includes(attempt.person) ? { ...attempt, token: `revoked ${room}` } : attempt,
      );
      return { ...state, worksheets, attempts };
    }
    case 'homework-restarted':
      return withoutHomework(state, event);
    case 'deleted':
      return withoutWork(event.who.reduce(withoutStudent, state), event.who);
  }
}

/** The students who have asked to be deleted. */
export function askingIn({ left }: ClassState): ReadonlySet<Student> {
  return new Set([...left].filter(([, { asks }]) => asks).map(([student]) => student));
}

function withoutStudent(state: ClassState, student: Student): ClassState {
  const { students, absent, left } = state;
  return {
    ...state,
    students: withoutEntry(students, student),
    absent: withoutEntry(absent, student),
    left: withoutEntry(left, student),
  };
}

/** Games in meetings belong to everyone who played, so they stay. */
function withoutWork(state: ClassState, who: readonly string[]): ClassState {
  const { term, warmUp, namedWarmUps } = state;
  const unsolved = ({ solutions, shown }: WarmUp): WarmUp => ({
    solutions: without(solutions, who),
    shown: who.includes(shown?.student ?? '') ? null : shown,
  });
  const rooms = [...state.attempts.values()].filter(({ person }) => who.includes(person)).map(({ room }) => room);
  const others = <Value>(all: Readonly<Record<string, Value>>) =>
    Object.fromEntries(Object.entries(all).filter(([one]) => !who.includes(one)));
  return {
    ...state,
    deleted: new Set([...state.deleted, ...who]),
    assignments: state.assignments.map((one) =>
      one.restarted ? { ...one, restarted: one.restarted.filter((person) => !who.includes(person)) } : one,
    ),
    portfolio: mapped(state.portfolio, (work) => without(work, who)),
    worksheets: mapped(state.worksheets, (all) => without(all, who)),
    attempts: without(state.attempts, rooms),
    members: without(state.members, rooms),
    discussions: state.discussions.map(({ first, second, origin, ...rest }) => ({
      ...rest,
      first: without(first, who),
      second: without(second, who),
      origin: origin && { ...origin, students: origin.students.filter((one) => !who.includes(one)) },
    })),
    warmUp: unsolved(warmUp),
    ...(state.turnout && { turnout: state.turnout.filter((one) => !one.who.some((other) => who.includes(other))) }),
    ...(state.closed && { closed: mapped(state.closed, (all) => all.filter((one) => !who.includes(one))) }),
    ...(namedWarmUps && { namedWarmUps: new Map([...namedWarmUps].map(([id, one]) => [id, unsolved(one)])) }),
    played: state.played.filter(({ room }) => !rooms.includes(room)),
    term: {
      ...term,
      ended: term.ended.map((meeting) => ({
        ...meeting,
        marks: others(meeting.marks),
        ...(meeting.unmarked && { unmarked: meeting.unmarked.filter((one) => !who.includes(one)) }),
      })),
      legacyGrades: term.legacyGrades && others(term.legacyGrades),
    },
  };
}

function withoutHomework(
  state: ClassState,
  { assignment, people }: Extract<DepartureEvent, { type: 'homework-restarted' }>,
): ClassState {
  const { portfolio, marking } = state;
  const rooms = people.flatMap((person) => state.attemptRooms.get(assignment)?.get(person) ?? []);
  const others = <Value>(all: ReadonlyMap<number, ReadonlyMap<string, Value>>) =>
    mapped(all, (byPerson, number) => (number === assignment ? without(byPerson, people) : byPerson));
  return {
    ...state,
    assignments: state.assignments.map((one, i) =>
      i + 1 === assignment ? { ...one, restarted: [...(one.restarted ?? []), ...people] } : one,
    ),
    portfolio: withEntry(portfolio, scopeKey({ assignment }), without(workIn(portfolio, { assignment }), people)),
    marking: { ...marking, changes: marking.changes + 1 },
    worksheets: others(state.worksheets),
    earlierWork: others(state.earlierWork),
    attemptRooms: others(state.attemptRooms),
    attempts: without(state.attempts, rooms),
    members: without(state.members, rooms),
    // A game of an earlier release stays listed, because it decides the rule by which everyone else is graded.
    played: state.played.flatMap((game) => {
      if (!rooms.includes(game.room)) return game;
      return marking.games.has(game.session) ? [] : { ...game, gone: true };
    }),
  };
}

function without<Value>(map: ReadonlyMap<string, Value>, keys: readonly string[]): ReadonlyMap<string, Value> {
  return keys.reduce<ReadonlyMap<string, Value>>(withoutEntry, map);
}

function mapped<Key, Value>(map: ReadonlyMap<Key, Value>, change: (value: Value, key: Key) => Value) {
  return new Map([...map].map(([key, value]) => [key, change(value, key)]));
}

/** The member of the teaching team whose token has this hash. */
export function teacherWith({ link, addedLinks = [], team = [] }: ClassState, tokenHash: string): Teacher | null {
  if (tokenHash === link || addedLinks.includes(tokenHash)) return OWNER;
  return team.find((one) => !one.revoked && (one.link === tokenHash || one.addedLinks?.includes(tokenHash))) ?? null;
}

/** The student, present or absent, whose token has this hash. */
export function studentWith({ students, absent }: ClassState, tokenHash: string): Student | null {
  for (const [student, { token }] of students) if (token === tokenHash) return student;
  for (const [student, token] of absent) if (token === tokenHash) return student;
  return null;
}

/** Every student of the class, present or absent, with the hash of their token. */
export function everyStudent({ students, absent }: ClassState): ReadonlyMap<Student, string> {
  return new Map([...absent, ...[...students].map(([student, { token }]) => [student, token] as const)]);
}

export function isStudent({ students, absent }: ClassState, who: string): boolean {
  return students.has(who) || absent.has(who);
}
