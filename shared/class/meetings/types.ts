/** The fields, commands and events of meetings. The larger parts declare theirs in the subfolders. */
import type { Lesson } from '../../learning/lessons/lesson.ts';
import type { Decision } from '../base/decision.ts';
import type { EvidenceState, EvidenceEvent } from '../evidence/types.ts';
import type { AgendaDeclaration } from './agenda/types.ts';
import type { RoomsDeclaration, GamesDeclaration } from './rooms/types.ts';
import type { ParticipationDeclaration } from './participation/types.ts';
import type {
  WarmUpDeclaration,
  BattlesDeclaration,
  NightsDeclaration,
  DiscussionDeclaration,
  TicketDeclaration,
} from './steps/types.ts';
import type { EnrolmentDeclaration } from '../people/types.ts';
import type { DealtWith, GamePoint } from './open-mistake.ts';
import type { ClassPart, CommandContext } from '../base/part.ts';
import type { QuestionToOpen, Tallies } from './discussion/discussion.ts';
import type { Sitting, Section } from '../base/sections.ts';
import type { Term, SittingResult } from '../evidence/mark-pair.ts';
import type { Student } from '../base/people.ts';
import type { StoredStep, Agenda, MeetingStep } from './agenda/agenda.ts';
import type { PreparedMeeting, Schedule, MeetingKey, DateChange } from './meeting.ts';
import type { ClockGap } from '../base/clock-gaps.ts';
import type { Poll, PollEvent } from './polls/polls.ts';

export type MeetingsState = EvidenceState &
  SittingsDeclaration['state'] &
  MeetingListDeclaration['state'] &
  AgendaDeclaration['state'] &
  RoomsDeclaration['state'] &
  GamesDeclaration['state'] &
  ParticipationDeclaration['state'] &
  LessonsDeclaration['state'] &
  HelpDeclaration['state'] &
  DowntimeDeclaration['state'] &
  PollsDeclaration['state'] &
  WarmUpDeclaration['state'] &
  BattlesDeclaration['state'] &
  NightsDeclaration['state'] &
  DiscussionDeclaration['state'] &
  TicketDeclaration['state'];
export type MeetingsEvent =
  | EvidenceEvent
  | SittingsDeclaration['events']
  | MeetingListDeclaration['events']
  | AgendaDeclaration['events']
  | RoomsDeclaration['events']
  | GamesDeclaration['events']
  | ParticipationDeclaration['events']
  | LessonsDeclaration['events']
  | HelpDeclaration['events']
  | DowntimeDeclaration['events']
  | PollsDeclaration['events']
  | WarmUpDeclaration['events']
  | BattlesDeclaration['events']
  | NightsDeclaration['events']
  | DiscussionDeclaration['events']
  | TicketDeclaration['events'];
export type MeetingsCommand =
  | SittingsDeclaration['commands']
  | MeetingListDeclaration['commands']
  | AgendaDeclaration['commands']
  | RoomsDeclaration['commands']
  | GamesDeclaration['commands']
  | ParticipationDeclaration['commands']
  | LessonsDeclaration['commands']
  | HelpDeclaration['commands']
  | WarmUpDeclaration['commands']
  | DiscussionDeclaration['commands']
  | TicketDeclaration['commands'];
export type MeetingsInternalCommand =
  | RoomsDeclaration['internalCommands']
  | GamesDeclaration['internalCommands']
  | NightsDeclaration['internalCommands'];
/** Commands from a student's phone. Those for homework go to its worksheet instead. */
export type StudentCommand =
  | EnrolmentDeclaration['studentCommands']
  | HelpDeclaration['studentCommands']
  | WarmUpDeclaration['studentCommands']
  | DiscussionDeclaration['studentCommands']
  | TicketDeclaration['studentCommands'];
export type MeetingsDecision = Decision<MeetingsEvent>;
export type MeetingsPart<Declaration> = ClassPart<Declaration, MeetingsState, MeetingsEvent, MeetingsContext>;

export interface MeetingsContext extends CommandContext<MeetingsState, MeetingsEvent> {
  /** The question of the next discussion, for a command that opens one. */
  readonly discussed?: QuestionToOpen;
  /** The sitting's tallies with one vote for each student, for a command that ends it. */
  readonly tallies?: Readonly<Record<number, Tallies>>;
  /** The puzzles that homework and its drafts have taken, so that a warm-up can avoid them. */
  readonly puzzlesInHomework: () => readonly string[];
}

export interface SittingsDeclaration {
  state: {
    /** The current sitting, counted from 1. `sittingOf` says which meeting it holds. */
    readonly sitting: number;
    /** Every sitting up to the current one. Missing while each meeting has been held once, for the whole class. */
    readonly sittings?: readonly Sitting[];
    readonly term: Term;
    /** The last sitting that was explicitly labelled as being for the whole class, rather than by default. */
    readonly confirmedSitting?: number;
  };
  commands:
    /** Ends meeting `from` and begins the next. Does nothing if that meeting has already ended. */
    | {
        readonly type: 'next-meeting';
        readonly from: number;
        /** Nobody is invited to the next one until `hold-meeting` or its first step starts it. */
        readonly recess?: true;
      }
    /** Ends sitting `from`, if it has begun, and prepares a sitting of `meeting`. Without `section`, its section is undecided. */
    | {
        readonly type: 'hold-meeting';
        readonly from: number;
        readonly meeting: number;
        readonly section?: Section | null;
        /** The sender saw no step taken in sitting `from`, and so doesn't mean to end one that has begun since. */
        readonly unbegun?: true;
        /** As in `next-meeting`. */
        readonly recess?: true;
      }
    /** Corrects who the current sitting is for, or with `ended` who an earlier one was for. */
    | {
        readonly type: 'label-sitting';
        readonly sitting: number;
        readonly section: Section | null;
        readonly ended?: true;
      };
  events:
    | { readonly type: 'sitting-corrected'; readonly sitting: number; readonly section: Section | null }
    /** `confirmed`: somebody explicitly chose the whole class, which is also the default. */
    | { readonly type: 'sitting-labelled'; readonly section: Section | null; readonly confirmed?: true }
    /** The next meeting begins with nobody present, and with `steps` as its agenda. */
    | {
        readonly type: 'meeting-ended';
        readonly meeting: number;
        readonly marks: SittingResult['marks'];
        readonly unmarked?: readonly Student[];
        /** By question. Without them, each device's vote counts. */
        readonly tallies?: Readonly<Record<number, Tallies>>;
        readonly steps: readonly StoredStep[];
        /** Missing in a class that holds each meeting once. */
        readonly next?: Sitting;
        /** The id of the prepared meeting that becomes the next one. */
        readonly prepared?: string;
      };
}

export interface MeetingListDeclaration {
  state: {
    readonly name?: string | undefined;
    /** The latest agenda of each meeting that the class has left. For the current meeting, `agenda` applies instead. */
    readonly pastAgendas?: ReadonlyMap<number, Agenda['steps']>;
    /** The agenda with which each sitting ended, by its number. No later edit changes it. */
    readonly taughtAgendas?: ReadonlyMap<number, Agenda['steps']>;
    /** By number, each meeting's topic and the id under which it was prepared. */
    readonly topics?: ReadonlyMap<number, { readonly id?: string; readonly topic: string | null }>;
    /** The meetings that the class has yet to reach, in order. */
    readonly upcoming?: readonly PreparedMeeting[];
    readonly schedule?: Schedule;
    /** Increases with every edit of `pastAgendas` or `upcoming`, so that a page can tell when to fetch an agenda again. */
    readonly agendaEdits?: number;
  };
  /** `seen` and `replaces` are what the sender saw. The command is refused if a colleague has changed that since. */
  commands:
    | { readonly type: 'name-class'; readonly name: string | null; readonly seen?: string | null }
    | {
        readonly type: 'set-topic';
        readonly meeting: MeetingKey;
        readonly topic: string | null;
        readonly seen?: string | null;
      }
    | { readonly type: 'set-dates'; readonly dates: readonly DateChange[] }
    | (PreparedMeeting & { readonly type: 'add-meeting' })
    /** Null moves it to the end. */
    | { readonly type: 'move-meeting'; readonly meeting: string; readonly before: string | null }
    | { readonly type: 'remove-meeting'; readonly meeting: string; readonly replaces?: string };
  /** An event names a meeting by its number if it has one. */
  events:
    | { readonly type: 'class-named'; readonly name: string | null }
    | { readonly type: 'topic-set'; readonly meeting: MeetingKey; readonly topic: string | null }
    | { readonly type: 'dates-set'; readonly dates: readonly DateChange[] }
    /** Replaces the prepared meeting with this id, or else goes at the end. */
    | (PreparedMeeting & { readonly type: 'meeting-prepared' })
    | { readonly type: 'meeting-revised'; readonly meeting: number; readonly steps: readonly MeetingStep[] }
    | { readonly type: 'meeting-moved'; readonly meeting: string; readonly before: string | null }
    /** `withDrafts`: its homework drafts go with it. Earlier releases left them behind. */
    | { readonly type: 'meeting-removed'; readonly meeting: string; readonly withDrafts?: true };
}

export interface LessonsDeclaration {
  state: {
    /** The class's own lessons, by id. */
    readonly lessons: ReadonlyMap<string, Lesson>;
  };
  commands:
    /** Saves this lesson in the class. It replaces any lesson with the same id. */
    | { readonly type: 'keep-lesson'; readonly lesson: Lesson }
    | { readonly type: 'drop-lesson'; readonly lesson: string };
  events:
    | { readonly type: 'lesson-kept'; readonly lesson: Lesson }
    | { readonly type: 'lesson-dropped'; readonly lesson: string };
}

export interface HelpDeclaration {
  state: {
    /** When each hand was raised, in milliseconds since 1970. */
    readonly hands: ReadonlyMap<Student, number>;
    readonly dealtWith: ReadonlyMap<Student, DealtWith>;
  };
  /** `game`: how far the student's running game had got. */
  commands: { readonly type: 'deal-with'; readonly student: Student; readonly game?: GamePoint };
  studentCommands: { readonly type: 'raise-hand'; readonly on: boolean };
  events:
    | { readonly type: 'hand-raised'; readonly student: Student; readonly at: number }
    | { readonly type: 'hand-lowered'; readonly student: Student }
    | (DealtWith & { readonly type: 'dealt-with'; readonly student: Student });
}

export interface DowntimeDeclaration {
  state: {
    /** The server's downtime during this sitting, in milliseconds since 1970. `to` is null until the class is loaded again. */
    readonly standstills?: readonly { readonly from: number; readonly to: number | null }[] | undefined;
    /** The last gap that the deadlines allow for, after the earlier ones that a correction could still undo. */
    readonly clockGaps?: readonly ClockGap[];
  };
  events:
    | { readonly type: 'server-stopped'; readonly at: number }
    | { readonly type: 'server-resumed'; readonly at: number }
    | { readonly type: 'clock-jumped'; readonly gaps: readonly ClockGap[] };
}

export interface PollsDeclaration {
  state: {
    /** The current meeting's polls, counted from 1. Missing if the class has never had one. */
    readonly polls?: readonly Poll[];
  };
  events: PollEvent;
}
