/** A class as its instructor or a student sees it. Like a room's view, it contains only the fields listed here. */
import type { CourseEntrance } from '../class/lms/course.ts';
import type { CountableActivity } from '../class/marks/activities.ts';
import type { CountingStatus } from '../class/meetings/participation/counting.ts';
import type { JoiningRule, Person, RecordId, SeatPlace, Student } from '../class/base/people.ts';
import type { Task, Worksheet } from '../class/homework/homework.ts';
import type { QuizView } from '../class/evidence/quiz.ts';
import type { TicketView } from '../class/meetings/ticket/ticket-view.ts';
import type { OwnWarmUp, WarmUpView } from '../class/meetings/steps/warm-up.ts';
import type { BattlesResult } from '../class/marks/battles-result.ts';
import type { Struggle } from '../class/marks/standings/help-list.ts';
import type { WorksheetScore } from '../class/homework/worksheet-score.ts';
import type { DashboardDiscussion, StudentDiscussion } from '../class/meetings/discussion/discussion-views.ts';
import type { DiagnosedMarks, GradebookState } from '../class/evidence/mark-pair.ts';
import type { RosterEntry, StudentKey } from '../class/people/roster/roster.ts';
import type { LessonForPlayers } from '../learning/lessons/for-players.ts';
import type { LessonRole } from '../learning/lessons/goals.ts';
import type { Lesson } from '../learning/lessons/lesson.ts';
import type { LessonResult } from '../learning/lessons/result.ts';
import type { StepView, AgendaView } from '../class/meetings/agenda/agenda.ts';
import type { RuleId, Warning } from '../engine/game/verdict.ts';
import type { GameResult } from '../class/meetings/rooms/game-result.ts';
import type { ClassSettings, ClassGameEntry } from '../class/meetings/rooms/types.ts';
import type { RehearsalStatus } from '../class/people/types.ts';
import type { Colleague, Teacher } from '../class/people/team.ts';
import type { Section, SectionDeadline, Sitting } from '../class/base/sections.ts';
import type { MeetingKey, MeetingSummary } from '../class/meetings/meeting.ts';
import type { PollView } from '../class/meetings/polls/polls.ts';
import type { SheetsSummary } from '../class/marks/progress-sheets-part.ts';
import type { Concept } from '../learning/questions/concepts.ts';
import type { DealtWith, OpenMistake } from '../class/meetings/open-mistake.ts';

/** The information available to anyone who has the class's code. */
export interface ClassCard {
  readonly code: string;
  /** Missing until the class is named. */
  readonly name?: string;
  readonly locked: boolean;
  readonly joining: JoiningRule;
  /** The course that it is connected to. */
  readonly course?: CourseEntrance;
  /** Missing for a real class. */
  readonly rehearsal?: RehearsalStatus;
  /** The open homework that is for everybody. Missing if there is none. */
  readonly homework?: readonly OpenHomework[];
  /** Comes with `homework` while students are arriving for a meeting, or are in one. */
  readonly expectsStudents?: true;
}

/** `away`: the student does not have the class open. `gone`: away for more than five minutes. */
export type PresenceInClass = 'here' | 'away' | 'gone';

/** Reports that a player can't get past the referee's objections. */
export interface StuckReport {
  readonly session: string;
  readonly rule: RuleId;
  /** The game time since which the player has been stuck. */
  readonly since: number;
  /** A client that sends no `ScreenReport` reports the warning here. */
  readonly warning?: Warning;
}

/** The warning or hint that a player's desk shows at the moment, as their page reports it. */
export interface ScreenReport {
  readonly session: string;
  readonly warning?: Warning;
  /** The hint in the player's own language, and whether an instructor sent it. */
  readonly hint?: { readonly words: string; readonly isSent: boolean };
}

export interface StudentOfClass {
  readonly student: Student;
  /** Null once the name is deleted. */
  readonly name: string | null;
  readonly record: RecordId;
  /** The key of their roster entry, or `none`. Missing if there is no roster. */
  readonly key?: StudentKey;
  /** The name of their record, if it is off the roster and a merge has given it another name. */
  readonly recordName?: string;
  /** They joined under a record that has since been merged into another. */
  readonly merged?: true;
  readonly place: SeatPlace | null;
  readonly is: PresenceInClass;
  /** Seconds away when this view was sent. 0 if the student is here. */
  readonly awayFor: number;
  /** On the roster, where there is one. */
  readonly listed: boolean;
  /** Reported by the student's page. Missing if the student is not stuck. */
  readonly stuck?: StuckReport;
  readonly screen?: ScreenReport;
  /** An instructor has sent them a hint in this game or puzzle. */
  readonly hinted?: true;
  /** The game's last event before that hint, and whether the referee has objected to a move of theirs since. */
  readonly hintedAfter?: number;
  readonly warnedSinceHint?: true;
  /** When they raised their hand, in milliseconds since 1970. */
  readonly hand?: number;
  /** From this meeting's finished games: one that they haven't made up for, and that nobody has dealt with. */
  readonly mistake?: OpenMistake;
  /** Somebody has dealt with them, and they have missed nothing since in a finished game, a vote or a ticket. */
  readonly dealtWith?: Pick<DealtWith, 'game'>;
  /** Missing unless their work in this meeting shows that they need help. */
  readonly struggle?: Struggle;
}

export interface SittingView extends Sitting {
  /** When its first step was taken, in milliseconds since 1970. */
  readonly began: number | null;
  /** The sitting took place: it was taught to its end, or somebody got a mark in it. */
  readonly held: boolean;
  /** For a section's current sitting: its students on the roster, and those from the roster who are sitting in. */
  readonly expected?: number;
  /** For a section's current sitting: the other section that most of those who have come belong to. */
  readonly mostlyFrom?: Section;
  /** The current sitting's progress, set only while nobody has said which of several sections it is for. */
  readonly unconfirmed?: 'prepared' | 'begun';
}

export interface PlayedGame extends Omit<ClassGameEntry, 'activity'> {
  /** The meeting in which the game was played, unless it was an attempt at an assignment. */
  readonly meeting?: number;
  /** The section that held that meeting, or to which the player of an attempt belongs. */
  readonly section?: Section;
  /** Only for a finished game of the current sitting. */
  readonly result?: GameResult;
}

interface AssignmentHeading {
  readonly assignment: number;
  readonly title: string | null;
  /** The deadline in milliseconds since 1970. Null: no deadline. */
  readonly until: number | null;
  /** The sections with a deadline of their own. They don't apply where `until` is already the student's. */
  readonly deadlines?: readonly SectionDeadline[];
}

/** Whether an assignment accepts somebody's work, and until when. */
export interface DeadlineView extends Pick<AssignmentHeading, 'until'> {
  readonly open: boolean;
  /** The server's time, from which a page counts down, because the device's clock may be wrong. */
  readonly now: number;
}

/** Changes to it aren't pushed, so a page has to ask again. */
export type AssignmentCard = AssignmentHeading &
  DeadlineView & {
    /** The request's token is a student's. `open` and `until` are then their own. */
    readonly yours?: true;
    readonly name?: string;
    /** As in the student's view of the class. */
    readonly needsPin?: true;
    /** They have a worksheet. */
    readonly begun?: true;
    /** Their last attempt at the assigned lesson. */
    readonly attempt?: { readonly room: string; readonly isOver: boolean };
    /** It is closed, except to students with an extension. */
    readonly extended?: true;
    /** The student `name` is not among those to whom it is assigned. */
    readonly notAssigned?: true;
    /** It doesn't count towards the average. */
    readonly leftOut?: true;
    /** A meeting of the class is under way. */
    readonly meetingOn?: true;
  } & (
    | {
        readonly lesson: LessonForPlayers;
        /** The roles that a player may choose. */
        readonly seats: Lesson['seats'];
      }
    | { readonly task: Task }
  );

/** An assignment that can still be done, as the students' class page lists it. */
export type OpenHomework = AssignmentHeading & HomeworkSummary & { readonly finished?: true; readonly leftOut?: true };

export type HomeworkSummary = Pick<AssignmentHeading, 'title' | 'until'> &
  ({ readonly lesson: Pick<Lesson, 'title'> } | { readonly task: Task });

/** The `draft` request returns it in full. */
export type HomeworkDraftView = HomeworkSummary & { readonly id: number; readonly meeting?: MeetingKey };

interface AssignmentStatus extends AssignmentHeading {
  /** The meeting that it follows, which may since have been removed. */
  readonly meeting?: MeetingKey;
  /** Not closed by hand. */
  readonly open: boolean;
  /** The latest of the class's and the sections' deadlines that have been postponed because the server was off. */
  readonly movedTo?: number;
  /** Release 0.11.0 let a deadline pass in an outage, so unfinished work doesn't count until the terms are set. */
  readonly lapsed?: true;
  /** The only students who get it, as they were chosen. Some may have been merged or deleted since. */
  readonly records?: readonly RecordId[];
  /** How many attempts or worksheets there are, and how many of them are finished. */
  readonly attempts: number;
  readonly scored: number;
}

export interface LessonAssignmentView extends AssignmentStatus {
  readonly lesson: Pick<Lesson, 'id' | 'title' | 'goals'> & { readonly questions: number };
}

export interface TaskAssignmentView extends AssignmentStatus {
  readonly task: Task;
  /** The questions answered or puzzles solved on all worksheets together. */
  readonly done: number;
}

/** An assignment on the instructor's dashboard. The `results` request returns its attempts or worksheets. */
export type AssignmentView = LessonAssignmentView | TaskAssignmentView;

export type WorksheetResult = Pick<AttemptView, 'person' | 'name' | 'record' | 'key' | 'begun'> &
  Partial<Pick<Worksheet, 'solved'>> &
  WorksheetScore;

export interface AttemptView {
  readonly person: Person;
  /** Null once the name is deleted. */
  readonly name: string | null;
  readonly record: RecordId;
  /** The key of the person's roster entry, or `none`. Missing if there is no roster. */
  readonly key?: StudentKey;
  readonly number: number;
  readonly role: LessonRole;
  readonly room: string;
  /** Null until its game has begun. */
  readonly session: string | null;
  /** The game's record is still stored. */
  readonly kept: boolean;
  /** Milliseconds since 1970. */
  readonly begun: number;
  /** Null while it is not over. */
  readonly result: LessonResult | null;
  /** The lesson that was played, if the attempt is stored with an earlier one than the assignment's. */
  readonly lesson?: LessonAssignmentView['lesson'];
}

/** Retention periods for automatic deletion, in days. `FOR_GOOD` stands for no limit. */
export interface RetentionDays {
  /** The instructor's choice for games. Only `DELETING_DAYS` delete any. */
  readonly chosen: number | null;
  /** How many days a game is kept after it ends. */
  readonly over: number;
  /** The value of `over` if the instructor has not chosen. */
  readonly byItself: number;
  /** The server's maximum, regardless of the instructor's choice. */
  readonly most: number;
  /** For unfinished games, counted from their last activity. */
  readonly unfinished: number;
  /** For the class with its games, names and marks, counted from its last use. */
  readonly whole: number;
  /** `whole` applies only until the class has a student or material of its own. */
  readonly whileEmpty?: true;
  /** Replaces `whole` while a start date or a deadline keeps the class for longer. */
  readonly scheduled?: number;
  /** The start date is too far off for the class to be kept unused until then. */
  readonly endsBeforeStart?: true;
}

/** `name` is null once it is deleted. */
export type ColleagueView = Omit<Colleague, 'link'> & { readonly name: string | null };

/**
 * The instructor's view. The instructor hosts every room, and enters each one separately with the same token. An assistant's view
 * has only the students whom they may see, with their flags and games.
 */
export interface DashboardView {
  readonly role: 'instructor';
  /** The colleague whose view this is. Missing for the owner. */
  readonly you?: Teacher;
  /** The current meeting is not for this assistant's sections. */
  readonly otherSection?: true;
  /** Missing until a colleague is invited. */
  readonly team?: readonly ColleagueView[];
  readonly code: string;
  /** Missing until the class is named. */
  readonly name?: string;
  /** Past, current and prepared. The `meeting` request returns one with its agenda. */
  readonly meetings: readonly MeetingSummary[];
  /** Increases when the agenda of a meeting other than the current one is edited. */
  readonly planEdits: number;
  /** The current meeting, counted from 1. */
  readonly meeting: number;
  /** The sitting that has ended, until the next one is started. */
  readonly recess?: Sitting | undefined;
  /** The students of earlier meetings who have not come to this one. They are not in `students`. */
  readonly absent: readonly Pick<StudentOfClass, 'student' | 'name' | 'record' | 'key' | 'recordName'>[];
  readonly locked: boolean;
  /** Missing for a real class. */
  readonly rehearsal?: RehearsalStatus;
  readonly settings: ClassSettings;
  /** The rooms are on the march, which limits the armies and has no seat for the red army. */
  readonly marching?: true;
  /** Those who have come to the current meeting. */
  readonly students: readonly StudentOfClass[];
  /** How many entries the viewer's list of students who may be somebody else has. The `unclear` request returns them. */
  readonly unclear?: number | undefined;
  /** How many names were turned away in this sitting, because nobody may type a new one. */
  readonly turnedAway?: number | undefined;
  /** The students who joined while the class was locked, are connected, and wait to be let in. */
  readonly lockedOut?: readonly Pick<StudentOfClass, 'student' | 'name' | 'record' | 'key'>[];
  /** Codes, in order of opening. */
  readonly rooms: readonly string[];
  /** The rooms whose logs cannot be read. */
  readonly unreadable: readonly string[];
  /** Missing if there are none. */
  readonly damaged?: readonly DamagedRecord[];
  readonly played: readonly PlayedGame[];
  /** The class's own lessons. The `lesson` request returns one in full. */
  readonly lessons: readonly Pick<Lesson, 'id' | 'title'>[];
  readonly assignments: readonly AssignmentView[];
  /** Missing until the class has had a draft. */
  readonly drafts?: readonly HomeworkDraftView[];
  readonly warmUp: WarmUpView;
  readonly ticket: TicketView;
  /** The meetings whose exit tickets have keys that students can't see yet. Missing if there are none. */
  readonly sealed?: readonly number[];
  /** During a step of battles, and in the discussion that follows it. */
  readonly battles?: BattlesResult;
  /** Before a meeting begins: the concepts that the last one has left to revisit. */
  readonly revisit: readonly Concept[];
  /** The polls that an earlier release stored for this meeting. Exports grade them. */
  readonly asks: readonly PollView[];
  /** The progress sheets that an earlier release stored. The `sheets` request returns them. */
  readonly sheets: SheetsSummary;
  /** Whether the current warm-up, vote or exit ticket counts. */
  readonly counting?: CountingStatus;
  /** The same for every activity of this sitting so far. */
  readonly countables?: readonly CountableActivity[] | undefined;
  /** The `marks` request returns the marks. `changes` increases whenever they may have changed. */
  readonly marking: Pick<GradebookState, 'gradeBy' | 'changes' | 'uploads'>;
  readonly keeping: RetentionDays;
  readonly warnings: readonly LimitWarning[];
  /** Null outside a discussion. The `discussion` request returns the answer and the votes by name. */
  readonly discussion: DashboardDiscussion | null;
  /** The `id` of the entry that the instructor has highlighted in a discussion's shortlist. Null for the default. */
  readonly highlight: string | null;
  readonly agenda: AgendaView;
  /** The roster as submitted. Empty if there is none. */
  readonly roster: readonly RosterEntry[];
  /**
   * The `records` request returns the records, and `changes` differs whenever they may have changed. `requests` counts
   * the requests for deletion.
   */
  readonly records: { readonly changes: number; readonly requests: number };
  /** The course in an LMS that the class is connected to, and how many of its teachers wait for the owner. */
  readonly course?: (CourseEntrance & { readonly teachers: number }) | undefined;
  /** How many campus or LMS accounts wait to be matched. Missing if none do, and for an assistant. */
  readonly waitingAccounts?: number | undefined;
  /** Sorted by name. Missing if the class has none. */
  readonly sections?: readonly Section[];
  /** In order, so the last is the current one. Missing unless the class has several sections, or has met by section. */
  readonly sittings?: readonly SittingView[];
  readonly joining: JoiningRule;
  /** A passphrase was set, so a lost link can be recovered. */
  readonly recoverable: boolean;
  /** The server's LAN addresses, without scheme and port. Empty unless the instructor is at the server itself. */
  readonly lan: readonly string[];
  readonly stalled: boolean;
}

export const HINT_NOTE_LENGTH = 200;

export interface StudentView {
  readonly role: 'student';
  /** They have come by their link or account, and so are shown notes and uploaded marks. */
  readonly verified?: true;
  readonly hasPin?: true;
  /** They have no PIN, although this browser didn't come by link or account. The page asks them to choose one. */
  readonly needsPin?: true;
  /** They joined while the class was locked, so they get homework but no seat. */
  readonly lockedOut?: true;
  readonly code: string;
  /** Missing until the class is named. */
  readonly className?: string;
  /** Missing for a real class. */
  readonly rehearsal?: RehearsalStatus;
  readonly student: Student;
  /** The student has the class open, but hasn't come to the current meeting. */
  readonly absent?: true;
  /** Set until the next sitting is started. `cameAt`: when the last one began, if this student came to it. */
  readonly recess?: { readonly cameAt: number | null };
  /** The section that is meeting, if it is not the student's own. */
  readonly guestOf?: Section;
  /** The student did this meeting's exit ticket in an earlier sitting, whose marks count. */
  readonly earlierTicket?: true;
  readonly name: string | null;
  /** The meeting's protocol, left out for Paxos. */
  readonly protocol?: string;
  readonly activity: StepView;
  /** The agenda has another game after this step. */
  readonly more: boolean;
  /** The agenda has a briefing before its next game. */
  readonly beforeBriefing?: true;
  /** Null while the student waits. Its room is entered with the same token, and again shortly if that fails with `moved`. */
  readonly place: SeatPlace | null;
  /** The room's number on the wall, counted from 1. Null while the student waits. */
  readonly roomNumber: number | null;
  /** How many wait for a seat, this student included. A change in this alone is sent late, and later in a larger class. */
  readonly waiting: number;
  /** Names of those on the same seat. */
  readonly partners: readonly string[];
  /** In the wrap-up of a class that only plays. `began` is in milliseconds since 1970. */
  readonly ending?: { readonly score: BattlesResult['score']; readonly began: number };
  /** The student's hand is raised. */
  readonly hand?: true;
  /** Identifies the last hint that an instructor sent for this game or puzzle. */
  readonly hint?: number;
  /** The instructor's own words, which came with that hint. */
  readonly hintNote?: string;
  /** The page shows that note without the game's own hint. */
  readonly hintNoteOnly?: true;
  /** The puzzle during the warm-up step. */
  readonly warmUp: OwnWarmUp | null;
  /** The exit ticket, during its step. */
  readonly quiz: QuizView | null;
  readonly homework: readonly OpenHomework[];
  /** This student's marks in the current meeting. */
  readonly marks: DiagnosedMarks & { readonly meeting: number };
  /** By meeting: how often an answer key has been corrected. */
  readonly corrections: Readonly<Record<number, number>>;
  /** The answer to `ownTerm` may have changed whenever this, `marks`, `corrections` or `homework` has. */
  readonly termStamp: string;
  /** Null outside a discussion. */
  readonly discussion: StudentDiscussion | null;
  readonly stalled: boolean;
}

export type ClassView = DashboardView | StudentView;

export type { Student };

/** A limit that the class is near, or has reached. `size` and `disk` are given in percent. */
export interface LimitWarning {
  readonly limit: 'size' | 'disk' | 'students' | 'assignments' | 'lessons' | 'attempts';
  readonly used: number;
  readonly most: number;
  /** The assignment whose attempts are meant. */
  readonly assignment?: number;
}

/** A student's record that the instructor has to enter again. `remains` is what is legible of its stored row. */
export interface DamagedRecord {
  readonly record: RecordId;
  readonly name: string | null;
  readonly remains: string;
}
