/** The state of a class, computed by folding its event log. */
import { evolvePolls, type Ask } from '../compat/poll.ts';
import { FIRST_STEPS } from '../compat/stored-plans.ts';
import type { Lesson } from '../lessons/lesson.ts';
import type { Member } from '../room/events.ts';
import { ROOM_DEFAULTS, type RoomSettings } from '../room/settings.ts';
import { evolveKeys } from './answer-keys.ts';
import { evolveAttempts, type Assignment, type AssignmentTerms, type Attempt, type Person } from './assignments.ts';
import { evolveDepartures } from './departures.ts';
import { evolveDiscussions, withoutDiscussions, type Discussion } from './discussion.ts';
import { evolvePortfolio, type Portfolio } from './evidence.ts';
import { evolveMarking, NO_MARKING, type Marking } from './marking.ts';
import { evolveMeetings, NO_TERM, type Term } from './meetings.ts';
import { withEntry, withoutEntry } from './persistent-map.ts';
import { evolveGames, withoutExpired } from './played-games.ts';
import { evolvePlan, newPlan, type Plan } from './plan.ts';
import type { MissionSet } from './steps/missions.ts';
import { evolveSheets, NO_SHEETS, type Sheets } from './progress-sheets.ts';
import { evolveQuizzes, type Quizzes } from './quiz.ts';
import { evolveWarmUp, NO_WARM_UP, type WarmUp } from './steps/warm-up.ts';
import { evolveWorksheets, type Worksheet } from './worksheets.ts';
import type { ClassEvent, ClassSettings, RehearsalStatus, SeatPlace, Student } from './events.ts';
import { seatsIn } from './seating.ts';

export const CLASS_DEFAULTS: ClassSettings = { room: ROOM_DEFAULTS, leftovers: 'bots' };

export interface Enrolled {
  /** The hash of the student's token. */
  readonly token: string;
  /** Null while the student waits. */
  readonly place: SeatPlace | null;
}

export interface Played {
  readonly round: number;
  readonly room: string;
  readonly session: string;
  /** The start time in milliseconds since 1970. Null if it was not recorded. */
  readonly at: number | null;
  /** The id of the game's lesson. */
  readonly lesson: string | null;
  /** The game was deleted because its retention period ended. */
  readonly gone: boolean;
  /** The number of the assignment, for games that were attempts at one. */
  readonly assignment?: number;
}

export interface ClassState {
  readonly code: string;
  readonly link: string;
  readonly passphrase: string;
  readonly settings: ClassSettings;
  readonly locked: boolean;
  /** Null for a real class. */
  readonly rehearsal: RehearsalStatus | null;
  /** Only students on the roster are admitted. */
  readonly listedOnly: boolean;
  /** Homework and a student's own marks need a personal link. */
  readonly linksOnly: boolean;
  /** The current meeting, counted from 1. */
  readonly meeting: number;
  readonly term: Term;
  /** Everyone who has come to the current meeting, in order of arrival. */
  readonly students: ReadonlyMap<Student, Enrolled>;
  /** The students of earlier meetings who have not come to this one, with the hashes of their tokens. */
  readonly absent: ReadonlyMap<Student, string>;
  /** The students who have left, and whether each has asked to be deleted. */
  readonly left: ReadonlyMap<Student, { readonly asks: boolean }>;
  /** The pseudonyms that the instructor has deleted. */
  readonly deleted: ReadonlySet<string>;
  /** The number of students who ever arrived. It determines the next pseudonym. */
  readonly arrived: number;
  /** Codes, in order of opening. */
  readonly rooms: readonly string[];
  /** Maps each room's current and former members to students. Closed rooms are included. */
  readonly members: ReadonlyMap<string, ReadonlyMap<Member, Student>>;
  /** The current round, counted from 1. New games belong to it. */
  readonly round: number;
  readonly played: readonly Played[];
  /** The rooms of deleted games that are too old to be listed in `played`, by session. */
  readonly expired: ReadonlyMap<string, string>;
  /** Each room's current mission, by the room's code. */
  readonly missions: ReadonlyMap<string, MissionSet>;
  /** The class's own lessons, by id. */
  readonly lessons: ReadonlyMap<string, Lesson>;
  /** The first one is number 1. */
  readonly assignments: readonly Assignment[];
  /** By the code of the room that each is played in. */
  readonly attempts: ReadonlyMap<string, Attempt>;
  /** The rooms of the attempts, by assignment and person. Those of deleted attempts stay listed. */
  readonly attemptRooms: ReadonlyMap<number, ReadonlyMap<Person, readonly string[]>>;
  /** The rooms of the attempts that have no result, each with its assignment. Those of deleted attempts stay listed. */
  readonly unscored: ReadonlyMap<string, number>;
  /** By assignment and person. */
  readonly worksheets: ReadonlyMap<number, ReadonlyMap<Person, Worksheet>>;
  readonly quizzes: Quizzes;
  readonly warmUp: WarmUp;
  /** The number of people who ever began an attempt or a worksheet. It determines the next pseudonym. */
  readonly people: number;
  /** The evidence behind the marks. */
  readonly portfolio: Portfolio;
  /** The scopes with work on a shelf, each with the length of the log when its shelf was written. No event changes this. */
  readonly shelves: ReadonlyMap<string, number>;
  readonly marking: Marking;
  /** Days to keep finished games. Null: the server's setting applies. */
  readonly keepDays: number | null;
  /** The first one is number 1. */
  readonly asks: readonly Ask[];
  readonly discussions: readonly Discussion[];
  /** The entry of a discussion's shortlist that the instructor last highlighted. */
  readonly highlight?: { readonly meeting: number; readonly step: string; readonly moment: string | null };
  readonly plan: Plan;
  readonly sheets: Sheets;
}

export const NO_CLASS: ClassState = {
  code: '',
  link: '',
  passphrase: '',
  settings: CLASS_DEFAULTS,
  locked: false,
  rehearsal: null,
  listedOnly: false,
  linksOnly: false,
  meeting: 1,
  term: NO_TERM,
  students: new Map(),
  absent: new Map(),
  left: new Map(),
  deleted: new Set(),
  arrived: 0,
  rooms: [],
  members: new Map(),
  round: 1,
  played: [],
  expired: new Map(),
  missions: new Map(),
  lessons: new Map(),
  assignments: [],
  attempts: new Map(),
  attemptRooms: new Map(),
  unscored: new Map(),
  worksheets: new Map(),
  quizzes: new Map(),
  warmUp: NO_WARM_UP,
  people: 0,
  portfolio: new Map(),
  shelves: new Map(),
  marking: NO_MARKING,
  keepDays: null,
  asks: [],
  discussions: [],
  plan: newPlan(FIRST_STEPS),
  sheets: NO_SHEETS,
};

/** Finds a game of this class by session id. Null if it is unknown or deleted. */
export function findGame({ played }: ClassState, session: string): Played | null {
  return played.find((one) => one.session === session && !one.gone) ?? null;
}

/** The student, present or absent, whose token has this hash. */
export function studentWith({ students, absent }: ClassState, tokenHash: string): Student | null {
  for (const [student, { token }] of students) if (token === tokenHash) return student;
  for (const [student, token] of absent) if (token === tokenHash) return student;
  return null;
}

export function evolveClass(state: ClassState, event: ClassEvent): ClassState {
  switch (event.type) {
    case 'opened': {
      const { code, link, passphrase, settings } = event;
      return { ...state, code, link, passphrase, settings };
    }
    case 'relinked':
      return { ...state, link: event.link };
    case 'settled':
      return { ...state, settings: event.settings, students: seatedIn(state.students, event.settings.room) };
    case 'locked':
      return { ...state, locked: event.on };
    case 'rehearsal-set':
      return { ...state, rehearsal: event.status };
    case 'listed':
      return { ...state, listedOnly: event.only };
    case 'links-required':
      return { ...state, linksOnly: event.on };
    case 'arrived': {
      const students = withEntry(state.students, event.student, { token: event.token, place: null });
      const arrived = state.arrived + (state.absent.has(event.student) || state.left.has(event.student) ? 0 : 1);
      const [absent, left] = [withoutEntry(state.absent, event.student), withoutEntry(state.left, event.student)];
      return { ...state, students, absent, left, arrived };
    }
    case 'rekeyed': {
      if (state.absent.has(event.student))
        return { ...state, absent: withEntry(state.absent, event.student, event.token) };
      const enrolled = state.students.get(event.student);
      if (!enrolled) return state;
      return { ...state, students: withEntry(state.students, event.student, { ...enrolled, token: event.token }) };
    }
    case 'left':
    case 'withdrew':
    case 'deletion-declined':
    case 'deleted':
    case 'signed-out':
      return evolveDepartures(state, event);
    case 'went-home':
    case 'legacy-graded':
    case 'passphrase-set':
    case 'visited':
    case 'tickets-graded':
    case 'ticket-begun':
      return evolveMeetings(state, event);
    case 'meeting-ended':
      return withoutExpired(evolveMeetings(state, event));
    case 'roomed':
      return { ...state, rooms: [...state.rooms, event.room] };
    case 'unroomed': {
      const students = new Map(
        [...state.students].map(([student, enrolled]) => [
          student,
          enrolled.place?.room === event.room ? { ...enrolled, place: null } : enrolled,
        ]),
      );
      return { ...state, students, rooms: state.rooms.filter((room) => room !== event.room) };
    }
    case 'placed': {
      const enrolled = state.students.get(event.student);
      if (!enrolled) return state;
      return { ...state, students: withEntry(state.students, event.student, { ...enrolled, place: event.place }) };
    }
    case 'enrolled': {
      const members = new Map([...(state.members.get(event.room) ?? []), ...Object.entries(event.members)]);
      return { ...state, members: withEntry(state.members, event.room, members) };
    }
    case 'mission-set':
      return { ...state, missions: withEntry(state.missions, event.room, event) };
    case 'round':
      return { ...state, round: event.round };
    case 'played':
    case 'scored':
    case 'erased':
      return evolveGames(state, event);
    case 'lesson-kept':
      return { ...state, lessons: withEntry(state.lessons, event.lesson.id, event.lesson) };
    case 'lesson-dropped':
      return { ...state, lessons: new Map([...state.lessons].filter(([id]) => id !== event.lesson)) };
    case 'assigned': {
      const { title, until, records } = event;
      const homework =
        'task' in event
          ? { task: event.task, ...(event.uniform && { uniform: event.uniform }) }
          : { lesson: event.lesson, own: event.own };
      const terms = { title, until, open: true, gone: false, ...(records && { records }) };
      return { ...state, assignments: [...state.assignments, { ...homework, ...terms }] };
    }
    case 'assignment-set':
      return withAssignment(state, event.assignment, { open: event.open, until: event.until });
    case 'assignment-dropped':
      return withAssignment(state, event.assignment, { open: false, gone: true });
    case 'attempted': {
      const { assignment, script } = event;
      return evolveAttempts(script ? withAssignment(state, assignment, { script }) : state, event);
    }
    case 'worksheet-begun':
    case 'solved':
      return evolveWorksheets(state, event);
    case 'key-corrected':
      return evolveKeys(state, event);
    case 'posed':
      return { ...state, quizzes: evolveQuizzes(state.quizzes, event) };
    case 'warmed-up':
    case 'solution-shown':
      return { ...state, warmUp: evolveWarmUp(state.warmUp, event) };
    case 'observed':
    case 'participated':
      // A game may end after one of its players was deleted.
      if ([event.who].flat().every((who) => state.deleted.has(who))) return state;
      return {
        ...state,
        portfolio: evolvePortfolio(state.portfolio, event),
        marking: { ...state.marking, changes: state.marking.changes + 1 },
      };
    case 'graded-by':
    case 'column-counted':
    case 'marked':
      return { ...state, marking: evolveMarking(state.marking, event) };
    case 'collecting':
    case 'handed-in':
    case 'sheets-dropped':
      return { ...state, sheets: evolveSheets(state.sheets, event) };
    case 'discussion-opened':
    case 'discussion-advanced':
    case 'discussion-voted':
    case 'discussion-resumed':
    case 'shortlist-shown':
    case 'vote-corrected':
    case 'shot-shown':
      return evolveDiscussions(state, event);
    case 'kept':
      return { ...state, keepDays: event.days };
    case 'frozen':
    case 'guessed':
    case 'closed':
    case 'shown':
    case 'thawed':
      return evolvePolls(state, event);
    case 'stepped': {
      const term = { ...state.term, began: event.afresh ? null : (state.term.began ?? event.at) };
      const { discussions } = event.afresh ? withoutDiscussions(state) : state;
      return { ...state, term, discussions, plan: evolvePlan(state, event) };
    }
    case 'planned':
    case 'slide-shown':
    case 'nights-held':
    case 'wall-held':
      return { ...state, plan: evolvePlan(state, event) };
  }
}

/** The events of several decisions, each of which sees the class as the one before has left it. */
export function inTurn(
  state: ClassState,
  ...decisions: readonly ((state: ClassState) => readonly ClassEvent[])[]
): readonly ClassEvent[] {
  let now = state;
  return decisions.flatMap((decide) => {
    const events = decide(now);
    now = events.reduce(evolveClass, now);
    return events;
  });
}

/** Students on the seats of removed armies go back to waiting. */
function seatedIn(students: ClassState['students'], room: RoomSettings): ClassState['students'] {
  return new Map(
    [...students].map(([student, enrolled]) => {
      const { place } = enrolled;
      const gone =
        place !== null && place.seat !== null && !seatsIn(room, students.values(), place.room).includes(place.seat);
      return [student, gone ? { ...enrolled, place: null } : enrolled];
    }),
  );
}

function withAssignment(
  state: ClassState,
  number: number,
  change: Partial<AssignmentTerms & { script: Lesson }>,
): ClassState {
  const assignments = state.assignments.map((one, i) => (i + 1 === number ? { ...one, ...change } : one));
  return { ...state, assignments };
}
