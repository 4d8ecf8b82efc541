/** A whole class: the sum of its subjects, and the few commands that join several of them. */
import type { Decision, DecisionContext } from '../base/decision.ts';
import type { RecapState, RecapEvent, RecapInternalCommand } from '../recap/types.ts';
import type { PeopleCommand, PeopleInternalCommand } from '../people/types.ts';
import type { EvidenceCommand } from '../evidence/types.ts';
import type { MeetingsCommand, MeetingsInternalCommand, MeetingsContext } from '../meetings/types.ts';
import type { HomeworkCommand, HomeworkInternalCommand } from '../homework/types.ts';
import type { MarksCommand, MarksInternalCommand, MarksContext } from '../marks/types.ts';
import type { MaterialCommand } from '../material/types.ts';
import type { ClassPast } from '../base/past.ts';
import type { ClassPart } from '../base/part.ts';
import type { ClassSettings } from '../meetings/rooms/types.ts';
import type { StoredStep } from '../meetings/agenda/agenda.ts';
import type { Scope } from '../base/activities.ts';

export type ClassState = RecapState;
export type ClassEvent = RecapEvent | OpeningDeclaration['events'] | PlayDeclaration['events'];
/** Commands from the instructor. The sender is a separate argument, never part of a command. */
export type ClassCommand =
  | PeopleCommand
  | EvidenceCommand
  | MeetingsCommand
  | HomeworkCommand
  | MarksCommand
  | MaterialCommand
  | SwapDeclaration['commands'];
/** Commands that the server issues itself. */
export type InternalClassCommand =
  | PeopleInternalCommand
  | MeetingsInternalCommand
  | HomeworkInternalCommand
  | MarksInternalCommand
  | RecapInternalCommand
  | OpeningDeclaration['internalCommands']
  | PlayDeclaration['internalCommands'];
export type ClassDecision = Decision<ClassEvent>;
export type WholePart<Declaration> = ClassPart<Declaration, ClassState, ClassEvent, MeetingsContext>;

/** What the host has gathered for a decision, for any subject. */
export type ClassContext = DecisionContext &
  Pick<MeetingsContext, 'discussed' | 'tallies'> &
  Pick<MarksContext, 'recalled'>;

export interface OpeningDeclaration {
  internalCommands: {
    readonly type: 'open';
    readonly code: string;
    readonly link: string;
    readonly passphrase: string;
    readonly settings: ClassSettings;
    readonly agenda?: readonly StoredStep[] | undefined;
    readonly rehearsal?: boolean | undefined;
    readonly trialEnds?: number | undefined;
    readonly past?: ClassPast | undefined;
  };
  events:
    /** `link` and `passphrase` are hashes of the credentials for the instructor's dashboard. */
    {
      readonly type: 'opened';
      readonly code: string;
      readonly link: string;
      readonly passphrase: string;
      readonly settings: ClassSettings;
      /** The log continues this past, so its fold begins with that one's state. */
      readonly past?: ClassPast;
    };
}

export interface PlayDeclaration {
  internalCommands: {
    readonly type: 'play';
    readonly room: string;
    readonly session: string;
    readonly at: number;
    readonly lesson?: string;
  };
  events:
    /** `at`: the start time in milliseconds since 1970, missing in older logs. `lesson`: the id of the game's lesson. */
    {
      readonly type: 'played';
      readonly room: string;
      readonly session: string;
      readonly at?: number;
      /** What the game counts towards. Missing in older logs. */
      readonly scope?: Scope;
      readonly lesson?: string;
    };
}

export interface SwapDeclaration {
  commands:
    /**
     * Swaps a prepared meeting's agenda, protocol, topic and homework with the current one's. `replaces`: the current
     * agenda's digest.
     */
    { readonly type: 'swap-meeting'; readonly meeting: string; readonly current: number; readonly replaces?: string };
}
