/** The log of a class: students, rooms, seats and questions. Names are stored elsewhere. */
import type { Role } from '../../learning/lessons/goals.ts';
import type { Lesson } from '../../learning/lessons/lesson.ts';
import type { Result } from '../../learning/lessons/result.ts';
import type { PuzzleId } from '../../learning/puzzles/puzzles.ts';
import type { Member } from '../../engine/room/events.ts';
import type { RoomSettings } from '../../engine/room/settings.ts';
import type { Concept } from '../../learning/questions/concepts.ts';
import type { DiscussionStage, Footage, Subject } from './discussion.ts';
import type { Activity, Evidence, Scope, Miss } from './evidence.ts';
import type { Beginning, DraftEvent, Homework } from './homework.ts';
import type { ColumnId, MarkKind, Meeting, LegacyGrades, Upload, Participation, Schemed } from './marks.ts';
import type { Leftovers, Person, SeatPlace, Student } from './people.ts';
import type { ShownAttempt } from './puzzle-attempts.ts';
import type { Plan, StoredStep } from './plan.ts';
import type { ClassQuestion, KeyedOwn, Posed } from './questions.ts';
import type { Authorship, Colleague } from './team.ts';
import type { SectionEvent, Sitting } from './sections.ts';
import type { MeetingKey, MeetingListEvent } from './meetings.ts';

export interface ClassSettings {
  /** The default settings for every room of the class. */
  readonly room: RoomSettings;
  readonly leftovers: Leftovers;
}

/** A rehearsal is a class with simulated students. Once it has ended, it admits nobody. */
export type RehearsalStatus = 'on' | 'ended';

export type ClassEvent =
  /** `link` and `passphrase` are hashes of the credentials for the instructor's dashboard. */
  | {
      readonly type: 'opened';
      readonly code: string;
      readonly link: string;
      readonly passphrase: string;
      readonly settings: ClassSettings;
    }
  /** The instructor's link is replaced. The old link and all added ones stop working. */
  | { readonly type: 'relinked'; readonly link: string }
  /** The passphrase was entered on a device, whose token works beside the instructor's link. */
  | { readonly type: 'link-added'; readonly link: string }
  | { readonly type: 'settled'; readonly settings: ClassSettings }
  /** Whether only students on the roster are admitted. The roster is stored with the names. */
  | { readonly type: 'listed'; readonly only: boolean }
  | { readonly type: 'links-required'; readonly on: boolean }
  | { readonly type: 'rehearsal-set'; readonly status: RehearsalStatus }
  /** A locked class admits no new students. */
  | { readonly type: 'locked'; readonly on: boolean }
  /** `token` is the SHA-256 of the token that the student's browser holds. */
  | { readonly type: 'arrived'; readonly student: Student; readonly token: string }
  /** The student's token is replaced. The old token stops working. */
  | { readonly type: 'rekeyed'; readonly student: Student; readonly token: string }
  | DepartureEvent
  | MeetingEvent
  | MeetingListEvent
  | SectionEvent
  | { readonly type: 'roomed'; readonly room: string }
  | { readonly type: 'unroomed'; readonly room: string }
  /** Null: back in the waiting room. `byHand`: the instructor chose this. */
  | { readonly type: 'placed'; readonly student: Student; readonly place: SeatPlace | null; readonly byHand?: true }
  /** Maps the members of a room to students. The room's games use the member pseudonyms. */
  | { readonly type: 'enrolled'; readonly room: string; readonly members: Readonly<Record<Member, Student>> }
  | MissionSet
  | BattleSet
  | Excused
  /** The next round (2 or higher) begins. Games played from now on belong to it. */
  | { readonly type: 'round'; readonly round: number }
  /** `at`: the start time in milliseconds since 1970, missing in older logs. `lesson`: the id of the game's lesson. */
  | {
      readonly type: 'played';
      readonly room: string;
      readonly session: string;
      readonly at?: number;
      /** What the game counts towards. Missing in older logs. */
      readonly scope?: Scope;
      readonly lesson?: string;
    }
  /** The record of this game is deleted. `due`: its retention period ended, so it was not deleted by hand. */
  | { readonly type: 'erased'; readonly session: string; readonly due?: true }
  /** Replaces any lesson with the same id. */
  | { readonly type: 'lesson-kept'; readonly lesson: Lesson }
  | { readonly type: 'lesson-dropped'; readonly lesson: string }
  /** Assignments are counted from 1. */
  | (Homework & {
      readonly type: 'assigned';
      readonly assignment: number;
      readonly title: string | null;
      readonly until: number | null;
      readonly records?: readonly string[];
      readonly required?: true;
      readonly scheme?: Schemed['scheme'];
      readonly meeting?: MeetingKey;
    })
  | {
      readonly type: 'assignment-set';
      readonly assignment: number;
      readonly open: boolean;
      readonly until: number | null;
    }
  | { readonly type: 'assignment-moved'; readonly assignment: number; readonly meeting: MeetingKey | null }
  | { readonly type: 'assignment-dropped'; readonly assignment: number }
  | DraftEvent
  | { readonly type: 'start-set'; readonly at: number }
  /** `token` is the SHA-256 of the token for this attempt's room. */
  | {
      readonly type: 'attempted';
      readonly lesson?: string;
      readonly assignment: number;
      readonly person: Person;
      readonly token: string;
      readonly room: string;
      readonly role: Role;
      readonly at: number;
      readonly scripted?: true;
      /** Only the assignment's first scripted attempt carries the lesson. */
      readonly script?: Lesson;
    }
  | WorksheetEvent
  | QuizEvent
  | KeyCorrected
  | WarmUpEvent
  | { readonly type: 'scored'; readonly room: string; readonly result: Result }
  | EvidenceEvent
  | MarkingEvent
  | DiscussionEvent
  /** Days to keep finished games. Null: the server's setting applies. */
  | { readonly type: 'kept'; readonly days: number | null }
  | PlanEvent;

export type DepartureEvent =
  /** The student's token stops working. `asks`: they want to be deleted. */
  | { readonly type: 'withdrew'; readonly student: Student; readonly asks: boolean }
  | { readonly type: 'deletion-declined'; readonly students: readonly Student[] }
  /** These pseudonyms are deleted with all their work. */
  | { readonly type: 'deleted'; readonly who: readonly string[] }
  /** The tokens of these people's worksheets and attempts stop working. Null stands for everyone's worksheets. */
  | { readonly type: 'signed-out'; readonly people: readonly Person[] | null }
  /** These people's work on the assignment is deleted. Their students do it again under other pseudonyms. */
  | { readonly type: 'homework-restarted'; readonly assignment: number; readonly people: readonly Person[] }
  /** Earlier releases deleted a student who left. */
  | { readonly type: 'left'; readonly student: Student };

/** The server issues these itself, and each is logged as it is. */
export type TermRecord =
  /** These students had the class open before the meeting began, but are no longer there. */
  | { readonly type: 'went-home'; readonly students: readonly Student[] }
  | { readonly type: 'legacy-graded'; readonly grades: LegacyGrades }
  /** `passphrase` is a hash. */
  | { readonly type: 'passphrase-set'; readonly passphrase: string }
  /** A colleague is invited, or their link or role changes. */
  | { readonly type: 'colleague-set'; readonly colleague: Colleague }
  /** The instructor opened the class. This counts as use, so it postpones the class's deletion. */
  | { readonly type: 'visited' };

/** If it no longer counts, the students who didn't take part are no longer offered it. */
export interface ActivityCounted {
  readonly type: 'activity-counted';
  readonly meeting: number;
  readonly activity: Activity;
  readonly on: boolean;
}

export type MeetingEvent =
  | TermRecord
  | ActivityCounted
  /** The class has left an activity, at which it expected these students. */
  | { readonly type: 'activity-closed'; readonly activity: Activity; readonly who: readonly Student[] }
  | { readonly type: 'counting-begun' }
  | (Schemed & { readonly type: 'scheme-set' })
  | { readonly type: 'tickets-graded'; readonly from: number }
  | {
      readonly type: 'ticket-begun';
      readonly size: number;
      readonly concepts?: readonly Concept[];
      readonly questions?: readonly KeyedOwn[];
    }
  /** The next meeting begins with nobody present, and with `steps` as its plan. */
  | {
      readonly type: 'meeting-ended';
      readonly meeting: number;
      readonly marks: Meeting['marks'];
      readonly unmarked?: readonly Student[];
      readonly steps: readonly StoredStep[];
      /** Missing in a class that holds each meeting once. */
      readonly next?: Sitting;
      /** The id of the prepared meeting that becomes the next one. */
      readonly prepared?: string;
    };

export type PlanEvent =
  /** The whole plan. `step`: the current step's new index. */
  | (Pick<Plan, 'steps' | 'idle' | 'startedAs'> & {
      readonly type: 'planned';
      readonly step?: number;
      readonly slide?: number;
    })
  /** The class goes to this step. `at`: when, in milliseconds since 1970. */
  | (Pick<Plan, 'campaign' | 'roads' | 'preview' | 'startedAs' | 'idle' | 'paused'> & {
      readonly type: 'stepped';
      readonly step: number;
      readonly at: number;
      readonly slide?: number;
      /** The class is back at the start, and nobody has done anything, so the meeting counts as not begun. */
      readonly afresh?: true;
    })
  | { readonly type: 'slide-shown'; readonly slide: number; readonly beat?: number }
  | { readonly type: 'nights-held'; readonly on: boolean }
  | { readonly type: 'recess-set'; readonly on: boolean }
  | { readonly type: 'wall-held'; readonly scene: Plan['held'] };

/** The room is seated for this mission. It starts the mission as long as its last game is still `after`. */
export interface MissionSet {
  readonly type: 'mission-set';
  readonly room: string;
  readonly number: number;
  readonly after: string | null;
  /** The mission is a night of a campaign. */
  readonly campaign?: true;
  /** These become the room's settings, if its campaign has them. `road` is there whenever the plan has `roads`. */
  readonly road?: string;
  readonly clock?: string;
  /** Identifies the step and its `firstNight`, if it has one, so that the room goes to that night only once. */
  readonly opening?: string;
  /** The student who commands the red army for this night only. */
  readonly drafted?: Student;
}

/** The room is seated for its next battle, and starts it as long as its last game is still `after`. */
export interface BattleSet {
  readonly type: 'battle-set';
  readonly room: string;
  /** The room's battles are counted from 1, through all steps. */
  readonly number: number;
  readonly after: string | null;
  /** The id of the step, and how many games the room has begun in it before this one. */
  readonly step: string;
  readonly earlier: number;
}

export type WarmUpEvent =
  | { readonly type: 'warmed-up'; readonly student: Student; readonly moves: readonly string[] }
  /** With neither a student nor an attempt, it clears the projector. */
  | { readonly type: 'solution-shown'; readonly student: Student | null; readonly attempt?: ShownAttempt };

export type DiscussionEvent =
  | (Subject & Footage & { readonly type: 'discussion-opened'; readonly since?: number })
  | { readonly type: 'discussion-resumed'; readonly discussion: number; readonly since?: number }
  | { readonly type: 'shortlist-shown'; readonly moment: string | null }
  /** The instructor's question has a new key or explanation, and keeps its votes. */
  | { readonly type: 'vote-corrected'; readonly question: ClassQuestion }
  /** `since`: when the film gave way to the first vote, in milliseconds since 1970. */
  | { readonly type: 'shot-shown'; readonly shot: number | null; readonly since?: number }
  | { readonly type: 'discussion-advanced'; readonly stage: DiscussionStage }
  | { readonly type: 'discussion-voted'; readonly student: Student; readonly option: string };

export type QuizEvent = Posed & { readonly type: 'posed'; readonly quiz: string };

export type WorksheetEvent =
  | (Beginning & { readonly type: 'worksheet-begun' })
  /** `puzzle` is the id of any item of the worksheet. */
  | { readonly type: 'solved'; readonly assignment: number; readonly person: Person; readonly puzzle: PuzzleId };

/** `question` counts the instructor's questions in that ticket or homework from 0, and `key` is an option's id. */
export type Correction = Scope & {
  /** The server adds it. Earlier releases didn't. */
  readonly author?: Authorship;
  readonly question: number;
  readonly key: string;
  /** The answers that were right until now stay right. */
  readonly keep?: boolean;
};

/** `understanding`: the new marks of a meeting that has ended, whose answers may no longer be in the state. */
export type KeyCorrected = Correction & {
  readonly type: 'key-corrected';
  readonly understanding?: Readonly<Record<Student, number>>;
};

export type EvidenceEvent =
  /** A later attempt at the same decision, question or vote is ignored. */
  | { readonly type: 'observed'; readonly scope: Scope; readonly who: string; readonly evidence: readonly Evidence[] }
  /** These students were offered an activity (`done` is false), or took part in it. Taking part is never undone. */
  | {
      readonly type: 'participated';
      readonly scope: Scope;
      readonly who: readonly string[];
      readonly activity: Activity;
      readonly done: boolean;
      /** By student, for those who missed it. */
      readonly misses?: Readonly<Record<Student, Miss>>;
    };

export type Participated = Extract<EvidenceEvent, { type: 'participated' }>;

/** The instructor leaves a missed activity out of one student's participation, or counts it again. */
export interface Excused {
  readonly type: 'excused';
  readonly meeting: number;
  readonly who: Student;
  readonly activity: Activity;
  readonly on: boolean;
  /** The new mark, if the sitting has ended. Its work may be on a shelf, where the fold can't read it. */
  readonly mark?: Participation;
}

export type MarkingEvent =
  | { readonly type: 'graded-by'; readonly mark: MarkKind }
  | { readonly type: 'column-counted'; readonly column: ColumnId; readonly on: boolean }
  | { readonly type: 'upload-set'; readonly upload: Upload }
  | { readonly type: 'marked'; readonly session: string };
