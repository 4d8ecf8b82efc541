/** The state of a class. `state/evolve.ts` computes it from the log. */
import type { ShownAttempt } from './puzzle-attempts.ts';
import type { Lesson } from '../../learning/lessons/lesson.ts';
import type { Member } from '../../engine/room/events.ts';
import { COMMON_DEFAULTS } from '../../engine/room/settings.ts';
import type { Discussion, Tallies } from './discussion.ts';
import type { BattleSet, ClassSettings, MissionSet, Participated, RehearsalStatus } from './events.ts';
import type { Activity, Portfolio } from './evidence.ts';
import type { Assignment, Attempt, StoredDraft, Worksheet } from './homework.ts';
import { NO_MARKING, NO_TERM, type ColumnId, type Marking, type Term } from './marks.ts';
import type { Person, SeatPlace, Student } from './people.ts';
import { namedPuzzle, FIRST_STEPS, newPlan, type Plan } from './plan.ts';
import type { Quizzes } from './questions.ts';
import type { SectionEdits, Sitting } from './sections.ts';
import type { Authorship, Colleague } from './team.ts';
import type { PreparedMeeting, Schedule } from './meetings.ts';

export interface Enrolled {
  /** The hash of the student's token. */
  readonly token: string;
  /** Null while the student waits. */
  readonly place: SeatPlace | null;
  /** The instructor chose this place, or sent the student to wait. */
  readonly byHand?: true;
}

export interface Played {
  readonly round: number;
  readonly room: string;
  readonly session: string;
  /** The number that its room had in the meeting, and the night or mission that it was. */
  readonly roomNumber?: number;
  readonly night?: number;
  readonly battle?: number;
  /** Present if the games of its step count as one activity. */
  readonly activity?: Activity;
  /** The start time in milliseconds since 1970. Null if it was not recorded. */
  readonly at: number | null;
  /** The id of the game's lesson. */
  readonly lesson: string | null;
  /** The game was deleted because its retention period ended. */
  readonly gone: boolean;
  /** The number of the assignment, for games that were attempts at one. */
  readonly assignment?: number;
}

export interface WarmUp {
  /** Each student's shortest solution as move ids, in the order in which they first solved the puzzle. */
  readonly solutions: ReadonlyMap<Student, readonly string[]>;
  /** What is on the projector. Only `show-solution` says whose it is. */
  readonly shown: (ShownAttempt & { readonly student?: Student }) | null;
}

export const NO_WARM_UP: WarmUp = { solutions: new Map(), shown: null };

export function currentWarmUp({ plan, warmUp, namedWarmUps }: ClassState): WarmUp {
  const puzzle = namedPuzzle(plan);
  return puzzle === undefined ? warmUp : (namedWarmUps?.get(puzzle) ?? NO_WARM_UP);
}

export interface ClassState {
  readonly code: string;
  readonly name?: string | undefined;
  readonly link: string;
  /** The hashes of the instructor's other tokens, which the passphrase has added since `link` was last replaced. */
  readonly addedLinks?: readonly string[] | undefined;
  /** The owner's colleagues, in order of invitation. */
  readonly team?: readonly Colleague[];
  /** Who has corrected the key of an instructor's question. */
  readonly keyCorrections?: readonly (Authorship & { readonly column: ColumnId })[];
  readonly passphrase: string;
  readonly settings: ClassSettings;
  readonly locked: boolean;
  /** Null for a real class. */
  readonly rehearsal: RehearsalStatus | null;
  /** Only students on the roster are admitted. */
  readonly listedOnly: boolean;
  /** Homework and a student's own marks need a personal link. */
  readonly linksOnly: boolean;
  readonly sections?: SectionEdits;
  /** The current sitting, counted from 1. `sittingOf` says which meeting it holds. */
  readonly meeting: number;
  /** Every sitting up to the current one. Missing while each meeting has been held once, for the whole class. */
  readonly sittings?: readonly Sitting[];
  /** The last sitting for which the whole class was chosen rather than assumed. */
  readonly confirmedSitting?: number;
  /** The latest plan of each meeting that the class has left. For the current meeting, `plan` applies instead. */
  readonly plans?: ReadonlyMap<number, Plan['steps']>;
  /** By number, each meeting's topic and the id under which it was prepared. */
  readonly labels?: ReadonlyMap<number, { readonly id?: string; readonly topic: string | null }>;
  /** The meetings that the class has yet to reach, in order. */
  readonly upcoming?: readonly PreparedMeeting[];
  readonly schedule?: Schedule;
  /** Increases with every edit of `plans` or `upcoming`, so that a page can tell when to fetch a plan again. */
  readonly planEdits?: number;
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
  /** The same for battles, in this sitting. */
  readonly battles?: ReadonlyMap<string, BattleSet> | undefined;
  /** Who took part in this sitting's `play` activities. The portfolio has these only while their activity counts. */
  readonly turnout?: readonly Participated[] | undefined;
  /** The activities that this sitting has left, each with the students who were expected at it. */
  readonly closed?: ReadonlyMap<Activity, readonly Student[]> | undefined;
  /** The class's own lessons, by id. */
  readonly lessons: ReadonlyMap<string, Lesson>;
  /** The first one is number 1. */
  readonly assignments: readonly Assignment[];
  readonly drafts?: readonly StoredDraft[];
  /** The highest id that a draft has had. */
  readonly lastDraft?: number;
  /** When a copied class is to hold its first meeting, in milliseconds since 1970. Its drafts' deadlines assume that. */
  readonly start?: number;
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
  readonly quizzes: Quizzes;
  readonly warmUp: WarmUp;
  /** The same for each puzzle that a step of this meeting names. */
  readonly namedWarmUps?: ReadonlyMap<string, WarmUp> | undefined;
  /** The number of people who ever began an attempt or a worksheet. It determines the next pseudonym. */
  readonly people: number;
  /** The evidence behind the marks. */
  readonly portfolio: Portfolio;
  /** The scopes with work on a shelf, each with the length of the log when its shelf was written. No event changes this. */
  readonly shelves: ReadonlyMap<string, number>;
  readonly marking: Marking;
  /** Days to keep finished games. Null: the server's setting applies. */
  readonly keepDays: number | null;
  readonly discussions: readonly Discussion[];
  /** The results of past sittings' discussions, by number. A snapshot drops the votes themselves. */
  readonly tallies?: ReadonlyMap<number, Tallies>;
  /** The entry of a discussion's shortlist that the instructor last highlighted. */
  readonly highlight?: { readonly meeting: number; readonly step: string; readonly moment: string | null };
  readonly plan: Plan;
}

/** The state before the first event, which replaces these settings. */
export const NO_CLASS: ClassState = {
  code: '',
  link: '',
  passphrase: '',
  settings: { room: { armies: 0, ...COMMON_DEFAULTS }, leftovers: 'bots' },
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
  earlierWork: new Map(),
  quizzes: new Map(),
  warmUp: NO_WARM_UP,
  people: 0,
  portfolio: new Map(),
  shelves: new Map(),
  marking: NO_MARKING,
  keepDays: null,
  discussions: [],
  plan: newPlan(FIRST_STEPS),
};
