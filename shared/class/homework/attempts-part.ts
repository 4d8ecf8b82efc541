/** Students' work on homework: their attempts at its lessons, and the worksheets of its questions and puzzles. */
import { mapped, withEntry, without, withoutEntry } from '../base/collections.ts';
import { logAsEvent } from '../base/part.ts';
import { done, refuse } from '../base/decision.ts';
import type { Attempt, Worksheet } from './homework.ts';
import { passLesson } from './worksheets.ts';
import { assignmentIn } from './assignments.ts';
import { attemptRefusal, attemptRoomsOf, hasBegun, worksheetRefusal, withAttempt } from './attempts.ts';
import { evolveEarlierWork } from './earlier-work.ts';
import { backInTime } from './overdue-work.ts';
import type { HomeworkPart, AttemptsDeclaration, HomeworkState } from './types.ts';
import { withoutEvidence } from '../evidence/portfolio.ts';

const MAX_TOKENS = 4;

export const attemptsPart: HomeworkPart<AttemptsDeclaration> = {
  state: {
    attempts: new Map(),
    attemptRooms: new Map(),
    unscored: new Map(),
    worksheets: new Map(),
    earlierWork: new Map(),
    personCount: 0,
  },
  internalCommands: {
    attempt(state, command) {
      const reason = attemptRefusal(state, command);
      if (reason !== null) return refuse(reason);
      const { assignment, person, token, room, role, at, lesson } = command;
      const attempted = { type: 'attempted', assignment, person, token, room, role, at } as const;
      const isFirst = lesson === undefined && !hasBegun(state, assignment, person);
      return done(
        ...backInTime(state, assignment, person),
        ...(isFirst ? [{ type: 'try-begun', scope: { assignment }, who: person, at } as const] : []),
        { ...attempted, ...(lesson && { lesson }) },
      );
    },
    score(state, { room, result }, { protocols }) {
      const attempt = state.attempts.get(room);
      // A result is final once it says whether the player acted.
      const isOpen = attempt !== undefined && attempt.result?.acted === undefined;
      return isOpen ? done({ type: 'scored', room, result }, ...passLesson(protocols, state, attempt, result)) : done();
    },
    'begin-worksheet'(state, command) {
      const { assignment, person, at, concepts } = command;
      if (state.worksheets.get(assignment)?.has(person)) return done();
      const reason = worksheetRefusal(state, command);
      if (reason !== null) return refuse(reason);
      return done({ type: 'worksheet-begun', assignment, person, at, ...(concepts && { concepts }) });
    },
    'runs-carried': logAsEvent,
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
        personCount: Math.max(state.personCount, Number(person.slice(1))),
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
      const sheet: Worksheet = state.worksheets.get(assignment)?.get(person) ?? blank;
      const tokens = [...sheet.tokens, token ?? []].flat().slice(-MAX_TOKENS);
      const devices = token && device && { devices: { ...sheet.devices, [token]: device } };
      return {
        ...withSheet(state, { ...sheet, tokens, ...devices }),
        earlierWork: evolveEarlierWork(state, event),
      };
    },
    'runs-carried'(state, { assignment, person, carried }) {
      const sheet = state.worksheets.get(assignment)?.get(person);
      return sheet ? withSheet(state, { ...sheet, carried }) : {};
    },
    solved(state, { assignment, person, puzzle }) {
      const sheet = state.worksheets.get(assignment)?.get(person);
      return sheet ? withSheet(state, { ...sheet, solved: [...sheet.solved, puzzle] }) : {};
    },
    'homework-restarted'(state, { assignment, people }) {
      const rooms = people.flatMap((person) => state.attemptRooms.get(assignment)?.get(person) ?? []);
      const others = <Value>(all: ReadonlyMap<number, ReadonlyMap<string, Value>>) =>
        mapped(all, (byPerson, number) => (number === assignment ? without(byPerson, people) : byPerson));
      return {
        ...withoutEvidence(state, { assignment }, people),
        worksheets: others(state.worksheets),
        earlierWork: others(state.earlierWork),
        attemptRooms: others(state.attemptRooms),
        attempts: without(state.attempts, rooms),
        members: without(state.members, rooms),
        // A game of an earlier release stays listed, because it decides the rule by which everyone else is graded.
        games: state.games.flatMap((game) => {
          if (!rooms.includes(game.room)) return game;
          return state.gradebook.games.has(game.session) ? [] : { ...game, gone: true };
        }),
      };
    },
  },
  follows: {
    'signed-out'(state, event) {
      const worksheets = mapped(state.worksheets, (sheets) =>
        mapped(sheets, (sheet) => ((event.people?.includes(sheet.person) ?? true) ? { ...sheet, tokens: [] } : sheet)),
      );
      const attempts = mapped(state.attempts, (attempt, room) =>
        event.people?.includes(attempt.person) ? { ...attempt, token: `revoked ${room}` } : attempt,
      );
      return { worksheets, attempts };
    },
    /** A game that is deleted by hand takes its attempt and result with it. */
    erased({ games, attempts, members }, { session, due }) {
      const room = games.find((game) => game.session === session)?.room;
      if (due || room === undefined || attempts.get(room)?.session !== session) return {};
      return { attempts: withoutEntry(attempts, room), members: withoutEntry(members, room) };
    },
    /** Games in meetings belong to everyone who played, so only those of attempts go. */
    deleted(state, { who }) {
      const rooms = attemptRoomsOf(state, who);
      return {
        worksheets: mapped(state.worksheets, (all) => without(all, who)),
        attempts: without(state.attempts, rooms),
        members: without(state.members, rooms),
        games: state.games.filter(({ room }) => !rooms.includes(room)),
      };
    },
  },
};

function withSheet({ worksheets, personCount }: HomeworkState, sheet: Worksheet): Partial<HomeworkState> {
  const { assignment, person } = sheet;
  return {
    worksheets: withEntry(worksheets, assignment, withEntry(worksheets.get(assignment), person, sheet)),
    personCount: Math.max(personCount, Number(person.slice(1))),
  };
}
