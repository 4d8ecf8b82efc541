/** Students' work on homework: their attempts at its lessons, and the worksheets of its questions and puzzles. */
import type { LessonRole } from '../../learning/lessons/goals.ts';
import type { Lesson } from '../../learning/lessons/lesson.ts';
import type { LessonResult } from '../../learning/lessons/result.ts';
import type { PuzzleId } from '../../learning/puzzles/puzzles.ts';
import { mapped, withEntry, without, withoutEntry } from '../base/collections.ts';
import { logAsEvent, type ClassPart } from '../base/part.ts';
import type { ClassState } from '../base/class.ts';
import { done, refuse } from '../base/decision.ts';
import {
  type Attempt,
  type AttemptStart,
  type Starter,
  type Worksheet,
  type WorksheetStart,
  type WorkTerms,
} from './homework.ts';
import type { Person } from '../base/people.ts';
import { passLesson } from './worksheets.ts';
import {
  assignmentIn,
  attemptByToken,
  attemptRefusal,
  attemptRoomsOf,
  hasBegun,
  worksheetByToken,
  worksheetRefusal,
} from './assignments.ts';
import { evolveEarlierWork } from './earlier-work.ts';
import { noteLateness } from './overdue.ts';

type AttemptsRecord =
  /** The tokens of these people's worksheets and attempts stop working. Null stands for everyone's worksheets. */
  | { readonly type: 'signed-out'; readonly people: readonly Person[] | null }
  /** These people's work on the assignment is deleted. Their students do it again under other pseudonyms. */
  | { readonly type: 'homework-restarted'; readonly assignment: number; readonly people: readonly Person[] };

interface Attempts {
  state: {
    /** By the code of the room that each is played in. */
    readonly attempts: ReadonlyMap<string, Attempt>;
    /** The rooms of the attempts, by assignment and person. Those of deleted attempts stay listed. */
    readonly attemptRooms: ReadonlyMap<number, ReadonlyMap<Person, readonly string[]>>;
    /** The rooms of the attempts that have no result, each with its assignment. Those of deleted attempts stay listed. */
    readonly unscored: ReadonlyMap<string, number>;
    /** By assignment and person. */
    readonly worksheets: ReadonlyMap<number, ReadonlyMap<Person, Worksheet>>;
    /** By assignment, the people whose work dates from release 0.3.0 or before, and counts as it did then. */
    readonly earlierWork: ReadonlyMap<number, ReadonlyMap<Person, true>>;
    /** The number of people who ever began an attempt or a worksheet. It determines the next pseudonym. */
    readonly people: number;
  };
  internalCommands:
    | (AttemptStart & {
        readonly type: 'attempt';
        readonly token: string;
        readonly room: string;
      })
    | { readonly type: 'score'; readonly room: string; readonly result: LessonResult }
    /** Begins a person's worksheet, or opens it in another browser. */
    | (WorksheetStart &
        WorkTerms & {
          readonly type: 'begin-worksheet';
          /** The class expects this student, so a full assignment still takes them. */
          readonly isExpected?: boolean;
        })
    | AttemptsRecord;
  events:
    /** `token` is the SHA-256 of the token for this attempt's room. */
    | {
        readonly type: 'attempted';
        readonly by?: Starter;
        readonly device?: string;
        readonly lesson?: string;
        readonly assignment: number;
        readonly person: Person;
        readonly token: string;
        readonly room: string;
        readonly role: LessonRole;
        readonly at: number;
        /** Only in logs of earlier releases: it played a version-1 lesson in place of the built-in one. */
        readonly scripted?: true;
        /** Only the assignment's first scripted attempt carries the lesson. */
        readonly script?: Lesson;
      }
    | { readonly type: 'scored'; readonly room: string; readonly result: LessonResult }
    | (WorksheetStart & { readonly type: 'worksheet-begun' })
    /** `puzzle` is the id of any item of the worksheet. */
    | { readonly type: 'solved'; readonly assignment: number; readonly person: Person; readonly puzzle: PuzzleId }
    | AttemptsRecord;
}

declare module '../base/class.ts' {
  interface DeclaredParts {
    attempts: Attempts;
  }
}

const MAX_TOKENS = 4;

export const attemptsPart: ClassPart<Attempts> = {
  state: {
    attempts: new Map(),
    attemptRooms: new Map(),
    unscored: new Map(),
    worksheets: new Map(),
    earlierWork: new Map(),
    people: 0,
  },
  internalCommands: {
    attempt(state, command) {
      // A retry after a lost response carries the same token, and must not begin a second attempt.
      if (attemptByToken(state, command.token) !== null) return done();
      const reason = attemptRefusal(state, command);
      if (reason !== null) return refuse(reason);
      const { assignment, person, token, room, role, at, lesson, device, by } = command;
      return done(...noteLateness(state, command), {
        type: 'attempted',
        assignment,
        person,
        token,
        room,
        role,
        at,
        ...(lesson && { lesson }),
        ...(device && { device }),
        ...(by && { by }),
      });
    },
    score(state, { room, result }, { protocols }) {
      const attempt = state.attempts.get(room);
      // A result is final once it says whether the player acted.
      const isOpen = attempt !== undefined && attempt.result?.acted === undefined;
      return isOpen ? done({ type: 'scored', room, result }, ...passLesson(protocols, state, attempt, result)) : done();
    },
    'begin-worksheet'(state, command) {
      const { assignment: number, person, token, device, at, concepts, by } = command;
      if (worksheetByToken(state, number, token) !== null) return done();
      const reason = worksheetRefusal(state, command);
      if (reason !== null) return refuse(reason);
      const begun = { type: 'worksheet-begun', assignment: number, person, token, at } as const;
      const fields = { ...(concepts && { concepts }), ...(device && { device }), ...(by && { by }) };
      return done(...noteLateness(state, command), { ...begun, ...fields });
    },
    'signed-out': logAsEvent,
    'homework-restarted'(state, command) {
      if (assignmentIn(state, command.assignment) === null) return refuse('unknown-assignment');
      const people = command.people.filter((who) => hasBegun(state, command.assignment, who));
      return done(...(people.length === 0 ? [] : [{ ...command, people }]));
    },
  },
  events: {
    attempted(state, event) {
      const { assignment, person, token, room, role, at, scripted, lesson, device, by } = event;
      const byPerson = state.attemptRooms.get(assignment);
      const rooms = byPerson?.get(person) ?? [];
      const number = Math.max(0, ...rooms.map((one) => state.attempts.get(one)?.number ?? 0)) + 1;
      const attempt: Attempt = {
        assignment,
        person,
        number,
        token,
        room,
        role,
        at,
        session: null,
        result: null,
        ...(lesson && { lesson }),
        ...(device && { device }),
        ...(by && { by }),
      };
      return {
        attempts: withEntry(state.attempts, room, scripted ? { ...attempt, scripted } : attempt),
        attemptRooms: withEntry(state.attemptRooms, assignment, withEntry(byPerson, person, [...rooms, room])),
        unscored: withEntry(state.unscored, room, assignment),
        earlierWork: evolveEarlierWork(state, event),
        people: Math.max(state.people, Number(person.slice(1))),
      };
    },
    scored: (state, { room, result }) => ({
      attempts: withAttempt(state, room, { result }),
      unscored: withoutEntry(state.unscored, room),
    }),
    'worksheet-begun'(state, event) {
      const { assignment, person, at, token, concepts, device, by } = event;
      const blank = {
        assignment,
        person,
        at,
        ...(concepts && { concepts }),
        ...(by && { by }),
        tokens: [],
        solved: [],
      };
      const sheet = state.worksheets.get(assignment)?.get(person) ?? blank;
      const tokens = [...sheet.tokens, token].slice(-MAX_TOKENS);
      return {
        ...withSheet(state, { ...(device && { device }), ...sheet, tokens }),
        earlierWork: evolveEarlierWork(state, event),
      };
    },
    solved(state, { assignment, person, puzzle }) {
      const sheet = state.worksheets.get(assignment)?.get(person);
      return sheet ? withSheet(state, { ...sheet, solved: [...sheet.solved, puzzle] }) : {};
    },
    'signed-out'(state, event) {
      const worksheets = mapped(state.worksheets, (sheets) =>
        mapped(sheets, (sheet) => ((event.people?.includes(sheet.person) ?? true) ? { ...sheet, tokens: [] } : sheet)),
      );
      const attempts = mapped(state.attempts, (attempt, room) =>
        event.people?.includes(attempt.person) ? { ...attempt, token: `revoked ${room}` } : attempt,
      );
      return { worksheets, attempts };
    },
    'homework-restarted'(state, { assignment, people }) {
      const rooms = people.flatMap((person) => state.attemptRooms.get(assignment)?.get(person) ?? []);
      const others = <Value>(all: ReadonlyMap<number, ReadonlyMap<string, Value>>) =>
        mapped(all, (byPerson, number) => (number === assignment ? without(byPerson, people) : byPerson));
      return {
        worksheets: others(state.worksheets),
        earlierWork: others(state.earlierWork),
        attemptRooms: others(state.attemptRooms),
        attempts: without(state.attempts, rooms),
        members: without(state.members, rooms),
        // A game of an earlier release stays listed, because it decides the rule by which everyone else is graded.
        played: state.played.flatMap((game) => {
          if (!rooms.includes(game.room)) return game;
          return state.marking.games.has(game.session) ? [] : { ...game, gone: true };
        }),
      };
    },
  },
  follows: {
    played: (state, { room, session }) => ({ attempts: withAttempt(state, room, { session }) }),
    deleted: (state, { who }) => ({
      worksheets: mapped(state.worksheets, (all) => without(all, who)),
      attempts: without(state.attempts, attemptRoomsOf(state, who)),
    }),
  },
};

function withAttempt({ attempts }: ClassState, room: string, change: Partial<Attempt>): ClassState['attempts'] {
  const attempt = attempts.get(room);
  return attempt === undefined ? attempts : withEntry(attempts, room, { ...attempt, ...change });
}

function withSheet({ worksheets, people }: ClassState, sheet: Worksheet): Partial<ClassState> {
  const { assignment, person } = sheet;
  return {
    worksheets: withEntry(worksheets, assignment, withEntry(worksheets.get(assignment), person, sheet)),
    people: Math.max(people, Number(person.slice(1))),
  };
}
