/**
 * The wire protocol: every Socket.IO event between a browser and the server. The client sends requests, and each gets
 * its response through an acknowledgement. The server pushes frames.
 *
 * Only what docs/reference/protocol.md and the pages that it lists describe is public. Every other request, field and frame
 * serves our own pages and may change in any release. For those, the types and schemas in this folder are the reference.
 */
import type { ViewEvent } from '../engine/game/redact.ts';
import type { Verdict } from '../engine/game/verdict.ts';
import type { Seat } from '../engine/game/seats.ts';
import type { BlockedMove } from '../class/marks/games/blocked-moves.ts';
import type { Conflict, Gradebook } from '../class/marks/gradebook.ts';
import type { RecordId, Student } from '../class/base/people.ts';
import type { WaitingAccountView } from '../class/people/records/accounts.ts';
import type { RecordView } from '../class/people/records/records.ts';
import type { WaitingTeacher } from '../class/lms/course.ts';
import type { RosterEntry } from '../class/people/roster/roster.ts';
import type { GradesPreview, LaunchView, SendingView } from './lms-view.ts';
import type { TypedWork } from '../class/people/sign-in/verification.ts';
import type { UnclearList } from '../class/marks/whose-work/unclear-students.ts';
import type { RuleBreak, StudentActivity } from '../class/marks/games/activity-by-person.ts';
import type { Lesson } from '../learning/lessons/lesson.ts';
import type { HomeworkDraft } from '../class/homework/homework.ts';
import type { Material } from '../class/material/material.ts';
import type { JudgedExtent } from '../engine/judge/judge.ts';
import type { DiscussionNotes, ShortlistEntry } from '../class/meetings/discussion/discussion-views.ts';
import type { ListedReason } from '../class/meetings/discussion/reason.ts';
import type { AttemptChanges } from '../class/meetings/puzzles/puzzle-attempts.ts';
import type { AskedQuestion, TicketGrid } from '../class/meetings/ticket/ticket-answers.ts';
import type { WorksheetView } from '../class/homework/worksheets.ts';
import type { Member } from '../engine/room/events.ts';
import type { Refused, WireRefusal } from './refusal.ts';
import type { AssignmentCard, AttemptView, ClassCard, ClassView, DeadlineView, WorksheetResult } from './class-view.ts';
import type { FollowerCounts, FollowersFrame, DebriefCursor, DebriefFrame } from './debrief.ts';
import type { MarksView, OwnStandingsView, StudentMarksView, StudentWorkView, TrendView } from './marks-view.ts';
import type { RoomCard, RoomView } from './room-view.ts';
import type { RequestName, Requests } from './schemas.ts';
import type { PatchFrame } from './view-patches.ts';
import type { MarkChange } from '../class/people/records/mark-history.ts';
import type { PersonDigests } from '../class/people/roster/roster.ts';
import type { RosterEffect } from '../class/people/roster/roster-effect.ts';
import type { ColumnId } from '../class/base/columns.ts';
import type { MeetingView } from './meeting-view.ts';
import type { Standings } from '../class/evidence/standing.ts';
import type { WeekAttempts } from '../class/marks/standings/week-standings.ts';
import type { SheetView } from '../class/marks/progress-sheets-part.ts';
import type { GameResultsView, RecapView } from './recap-view.ts';

/**
 * Sent in the handshake as `auth.version`. A server refuses a version outside its range with `old-version`. Keep every change
 * to the public part of this version additive.
 */
export const WIRE_VERSION = 12;
export const OLDEST_WIRE_VERSION = 12;
/** The default limit on the size of one message. */
export const MESSAGE_BYTES = 192 * 1024;

/** The pause between a client's answer to one ping and the server's next. */
export const PING_MS = 2500;

/** A `claim` expires after this long without a retry. A phone in a pocket may be silent for a while. */
export const CLAIM_EXPIRY_MS = 120_000;

/** How soon a page reconnects, as Socket.IO options. These delays are part of the five seconds that a failover may take. */
export const RECONNECTION = { reconnectionDelay: 500, reconnectionDelayMax: 2000, randomizationFactor: 0.5 } as const;

/** The next events of this viewer's log, after `from` earlier ones. A client with another count enters again. */
export interface LogFrame {
  readonly session: string;
  readonly from: number;
  readonly events: readonly ViewEvent[];
}

export interface VerdictFrame {
  readonly session: string;
  readonly verdict: Verdict;
  readonly extent: JudgedExtent;
}

/** How a game will end once its scene's closing questions are answered. */
export interface PendingEnding extends VerdictFrame {
  /** The record, as if the game had ended now. Null if this member won't be allowed to fetch it. */
  readonly text: string | null;
}

/** Maps a member's pseudonym in a room to the student's pseudonym in the class. */
export type StudentsByMember = Readonly<Record<Member, Student>>;

export interface GameReview {
  /** Each time that a student took a seat, in order. */
  readonly names: readonly { readonly seat: Seat; readonly name: string }[];
  readonly blocked: readonly BlockedMove[];
}

/** `moved`: the client must enter again. `elsewhere`: another browser took over this membership. */
export type EjectReason = 'removed' | 'moved' | 'elsewhere';

interface Joined {
  readonly code: string;
  readonly token: string;
  /** Present if a number was added to the name, to tell the sender from a namesake. */
  readonly name?: string;
}

/** `waits`: the instructor has yet to match the account to a student. */
export type SignInView =
  | { readonly waits: true }
  | {
      readonly name: string;
      /** The token is signed in as this student, by a link or an account. */
      readonly in: boolean;
      /** Nothing has happened yet, and the token is already this student's, in whatever way it was signed in. */
      readonly own?: true;
      /** Present until the sender has said whether this work is theirs. */
      readonly typed?: TypedWork;
    };

/** A class that an instructor's campus account opens. */
export interface AccountClass {
  readonly code: string;
  readonly token: string;
  readonly name?: string;
}

interface Data {
  readonly open: { readonly code: string; readonly token: string };
  /** `home`: for a room in a class, the class's code. Otherwise the code that was looked up. */
  readonly look: ({ readonly room: RoomCard } | { readonly class: ClassCard }) & { readonly home: string };
  readonly join: Joined;
  /** `led` is present only while somebody presents a debrief. */
  readonly enter: {
    readonly room: RoomView;
    readonly log: LogFrame | null;
    readonly verdict: VerdictFrame | null;
    readonly led?: DebriefCursor;
  };
  /** The events that the act added to this viewer's log, and any earlier ones not yet sent. */
  readonly act: { readonly log: LogFrame | null };
  readonly arrange: object;
  readonly record: { readonly name: string; readonly text: string };
  readonly ending: PendingEnding;
  /** `tied`: the account of the request's `proof` now opens the class. */
  readonly openClass: { readonly code: string; readonly token: string; readonly tied?: true };
  readonly attend: Joined;
  readonly setPin: object;
  /** `dropped`: the student had done nothing, and the token is no longer valid. */
  readonly dropName: { readonly dropped?: true };
  /** `in`: the token is now a member's. */
  readonly claim: { readonly in: boolean };
  readonly answerClaim: object;
  readonly enterClass: { readonly class: ClassView; readonly led?: DebriefCursor };
  readonly teach: object;
  readonly study: object;
  readonly stuck: object;
  readonly puzzleProgress: object;
  readonly puzzleAttempts: AttemptChanges;
  readonly relink: object;
  readonly team: object;
  readonly deleteClass: object;
  readonly passphrase: object;
  readonly recover: object;
  readonly revokeToken: object;
  readonly nameStudent: object;
  /** Only the response to a preview has these. `remembered`: those who were left out before, if there are any. */
  readonly roster: {
    readonly effect?: RosterEffect;
    readonly digest?: string;
    readonly remembered?: readonly PersonDigests[];
  };
  readonly records: { readonly records: readonly RecordView[] };
  readonly unclear: UnclearList;
  readonly mergeTries: { readonly tries: Readonly<Record<ColumnId, Conflict>> };
  readonly uploads: { readonly column: ColumnId };
  readonly markHistory: { readonly changes: readonly MarkChange[] };
  readonly meeting: { readonly meeting: MeetingView };
  readonly links: { readonly links: readonly { readonly record: RecordId; readonly link: string }[] };
  readonly signIn: SignInView;
  /** The browser keeps `flow`, and goes to `url`. */
  readonly beginSignIn: { readonly url: string; readonly flow: string };
  /** `proof` shows for an hour who has signed in, and `label` names that account. `signOut` is the provider's page. */
  readonly finishSignIn: {
    readonly to: string;
    readonly proof: string;
    readonly label: string;
    readonly signOut?: string;
  };
  readonly accountClasses: { readonly classes: readonly AccountClass[] };
  readonly tieAccount: { readonly labels: readonly string[] };
  readonly waitingAccounts: { readonly accounts: readonly WaitingAccountView[] };
  /** The browser keeps `flow`, and goes to `url`. */
  readonly beginLaunch: { readonly url: string; readonly flow: string };
  readonly finishLaunch: LaunchView;
  /** The teacher's token. Null while the account waits. */
  readonly enterCourse: { readonly token: string | null };
  readonly course: { readonly teachers: readonly WaitingTeacher[] };
  readonly courseRoster: { readonly students: readonly RosterEntry[] };
  readonly previewGrades: { readonly preview: GradesPreview };
  readonly sendGrades: object;
  readonly sentGrades: { readonly sending: SendingView | null };
  readonly nudge: object;
  readonly hint: object;
  readonly session: {
    readonly text: string;
    readonly verdict: VerdictFrame | null;
    /** The end time in milliseconds since 1970. Null until the game is over. */
    readonly ended: number | null;
    /** Maps the record's pseudonyms to students. It may be incomplete for old classes. */
    readonly players: StudentsByMember;
    /** Only on request, and once the game is over. */
    readonly review?: GameReview;
  };
  /** Keyed by session, with the class's pseudonyms. Unfinished, deleted and other classes' games are omitted. */
  readonly breaches: { readonly games: Readonly<Record<string, readonly RuleBreak[]>> };
  /** By session, as above; null for a game that cannot be read. */
  readonly deeds: { readonly games: Readonly<Record<string, readonly StudentActivity[] | null>> };
  readonly marks: MarksView;
  /** `week`: the number of the meeting after which they hold. */
  readonly standings: {
    readonly week: number;
    readonly standings: Readonly<Record<RecordId, Standings>>;
    /** Only with a `scope`. */
    readonly attempts?: Readonly<Record<RecordId, WeekAttempts>>;
  };
  readonly trend: TrendView;
  readonly studentWork: StudentWorkView;
  readonly evidence: StudentMarksView;
  /** Null if an earlier attempt earned the marks. */
  readonly attemptEvidence: { readonly work: StudentMarksView | null };
  readonly gradebook: { readonly gradebook: Gradebook };
  readonly sheets: { readonly sheets: readonly SheetView[] };
  readonly ownTerm: OwnStandingsView & { readonly gradebook: Gradebook };
  readonly lesson: { readonly lesson: Lesson };
  readonly draft: { readonly homework: HomeworkDraft };
  /** Parts belong together if they have the same `digest`. */
  readonly material: { readonly material: Material; readonly parts: number; readonly digest: string };
  readonly assignment: { readonly assignment: AssignmentCard };
  /** `code` is that of the attempt's room, which the request's token enters. */
  readonly attempt: { readonly code: string; readonly token: string; readonly number: number };
  readonly beginWorksheet: object;
  readonly worksheet: { readonly worksheet: WorksheetView; readonly deadline: DeadlineView };
  /** The key comes only with this response, because the projector shows the dashboard's view. */
  readonly discussion: {
    readonly notes: DiscussionNotes | null;
    readonly others?: readonly DiscussionNotes[];
    /** Present if the open question takes reasons. */
    readonly reasons?: readonly ListedReason[];
  };
  readonly reason: object;
  readonly showReason: object;
  readonly ticketAnswers: TicketGrid & { readonly asked?: AskedQuestion | null };
  readonly recap: { readonly recap: RecapView };
  readonly gameResults: GameResultsView;
  readonly shortlist: { readonly moments: readonly ShortlistEntry[] };
  /** `worksheets` is present for puzzles and generated questions, which have no attempts. */
  readonly results: { readonly attempts: readonly AttemptView[]; readonly worksheets?: readonly WorksheetResult[] };
  readonly deleteSession: object;
  readonly lead: FollowerCounts;
  readonly follow: object;
  readonly debrief: { readonly session: string; readonly text: string };
}

export type Answer<Name extends RequestName> = ({ readonly ok: true } & Data[Name]) | Refused;
export type ResponseCallback<Name extends RequestName> = (answer: Answer<Name>) => void;

/** Stands for a long response to a lean page: its JSON, compressed with raw DEFLATE, in base64. */
export interface PackedResponse {
  readonly packed: string;
}

export type ClientToServer = {
  [Name in RequestName]: (request: Requests[Name], answer: ResponseCallback<Name>) => void;
};

export interface ServerToClient {
  readonly room: (room: RoomView) => void;
  readonly log: (frame: LogFrame) => void;
  readonly verdict: (frame: VerdictFrame) => void;
  /** Answers a request that came without an acknowledgement. */
  readonly refused: (refusal: {
    readonly request: string;
    readonly code: WireRefusal;
    readonly params: Refused['params'];
  }) => void;
  /** This socket is no longer in the room. It was removed, or must enter again. */
  readonly out: (reason: EjectReason, room: string) => void;
  readonly class: (view: ClassView) => void;
  /** Replaces `class` and most `room` frames for an instructor who has asked for patches. */
  readonly patch: (frame: PatchFrame) => void;
  /** For a lean page: the frames that its class's rooms have made since the last message, in order. */
  readonly bundle: (frames: readonly (readonly ['log', LogFrame] | readonly ['patch', PatchFrame])[]) => void;
  /** This socket is no longer in the class. See `out`. */
  readonly outOfClass: (reason: EjectReason) => void;
  /** The instructor asks this student to go on. */
  readonly nudged: () => void;
  readonly led: (frame: DebriefFrame) => void;
  /** Sent only to the presenter. */
  readonly followers: (frame: FollowersFrame) => void;
}
