/** The fields, commands and events of the class's people. Names are stored elsewhere, in the students' records. */
import type { ClassPast } from '../base/past.ts';
import type { Decision } from '../base/decision.ts';
import type { ClassPart } from '../base/part.ts';
import type { Colleague } from './team.ts';
import type { JoiningRule, Student, Person, EnrolledStudent, SeatPlace, RecordId } from '../base/people.ts';
import type { SectionEdits, Section } from '../base/sections.ts';

export type PeopleState = TeamDeclaration['state'] & EnrolmentDeclaration['state'] & SectionsDeclaration['state'];
export type PeopleEvent = TeamDeclaration['events'] | EnrolmentDeclaration['events'] | SectionsDeclaration['events'];
export type PeopleCommand =
  | TeamDeclaration['commands']
  | EnrolmentDeclaration['commands']
  | SectionsDeclaration['commands'];
export type PeopleInternalCommand = TeamDeclaration['internalCommands'] | EnrolmentDeclaration['internalCommands'];
export type PeopleDecision = Decision<PeopleEvent>;
export type PeoplePart<Declaration> = ClassPart<Declaration, PeopleState, PeopleEvent>;

/** A rehearsal is a class with simulated students. Once it has ended, it admits nobody. */
export type RehearsalStatus = 'on' | 'ended';

type TeamRecord =
  | { readonly type: 'colleague-set'; readonly colleague: Colleague }
  /** The instructor opened the class. This counts as use, so it postpones the class's deletion. */
  | { readonly type: 'visited' };

/** All three are hashes: of the new passphrase, of the sender's token, and of the tokens that stop working. */
export interface PassphraseChange {
  readonly type: 'change-passphrase';
  readonly passphrase: string;
  readonly sender: string;
  readonly signedOut: readonly string[];
}

export interface TeamDeclaration {
  state: {
    readonly code: string;
    /** The hash of the token in the owner's link. */
    readonly ownerTokenHash: string;
    /** Whoever last replaced the owner's link may have got in with the passphrase, so a new passphrase must end that link too. */
    readonly linkFromPassphrase?: true | undefined;
    /** The hashes of the owner's other tokens, which the passphrase and campus accounts have added since that link was last replaced. */
    readonly addedLinks?: readonly string[] | undefined;
    readonly passphrase: string;
    /** The owner's colleagues, in order of invitation. */
    readonly team?: readonly Colleague[];
    /** Null for a real class. */
    readonly rehearsal: RehearsalStatus | null;
    /** When a rehearsal that was opened without a password is deleted, in milliseconds since 1970. */
    readonly trialEnds?: number;
    readonly past?: ClassPast;
  };
  /** Does nothing in a real class. */
  commands: { readonly type: 'end-rehearsal' };
  internalCommands:
    | { readonly type: 'relink'; readonly link: string; readonly withoutPassphrase?: true }
    | { readonly type: 'add-link'; readonly link: string }
    | { readonly type: 'remove-link'; readonly link: string }
    | PassphraseChange
    | TeamRecord;
  events:
    /**
     * The instructor's link is replaced. The old link and all added ones stop working. `withoutPassphrase`: the sender
     * didn't get in with the passphrase. Releases before 0.11.0 didn't log that, and up to 0.4.0 the passphrase itself replaced the link.
     */
    | { readonly type: 'relinked'; readonly link: string; readonly withoutPassphrase?: true }
    /** The passphrase was entered on a device, whose token works beside the instructor's link. */
    | { readonly type: 'link-added'; readonly link: string }
    /** These added tokens stop working. */
    | { readonly type: 'links-removed'; readonly links: readonly string[] }
    /** `passphrase` is a hash, or '' if there is none. */
    | { readonly type: 'passphrase-set'; readonly passphrase: string }
    | { readonly type: 'rehearsal-set'; readonly status: RehearsalStatus; readonly trialEnds?: number }
    | TeamRecord;
}

type EnrolmentRecord =
  /** These students had the class open before the meeting began, but are no longer there. */
  | { readonly type: 'went-home'; readonly students: readonly Student[] }
  | { readonly type: 'deletion-declined'; readonly students: readonly Student[] }
  /** These pseudonyms are deleted with all their work. */
  | { readonly type: 'deleted'; readonly who: readonly string[] };

/** Only earlier releases wrote these. */
type EarlierEnrolmentEvent =
  | { readonly type: 'listed'; readonly only: boolean }
  | { readonly type: 'links-required'; readonly on: boolean }
  /** The token with which the student arrived is replaced. */
  | { readonly type: 'rekeyed'; readonly student: Student; readonly token: string }
  /** The tokens of these people's worksheets and attempts stop working. Null stands for everyone's worksheets. */
  | { readonly type: 'signed-out'; readonly people: readonly Person[] | null }
  /** The student has left, and is deleted. */
  | { readonly type: 'left'; readonly student: Student }
  /** A code for pairing two devices. */
  | { readonly type: 'pin-offered' }
  | { readonly type: 'pin-used' }
  | { readonly type: 'pin-cancelled' };

export interface EnrolmentDeclaration {
  state: {
    /** Everyone who has come to the current meeting, in order of arrival. */
    readonly present: ReadonlyMap<Student, EnrolledStudent>;
    /** The students of earlier meetings who have not come to this one, with what rooms know them by. */
    readonly absent: ReadonlyMap<Student, string>;
    /** The students who have left, and whether each has asked to be deleted. */
    readonly left: ReadonlyMap<Student, { readonly asks: boolean }>;
    readonly deleted: ReadonlySet<string>;
    /** The number of students who ever arrived. It determines the next pseudonym. */
    readonly arrivalCount: number;
    readonly locked: boolean;
    /** Read it with `joiningRuleOf`. */
    readonly joining?: JoiningRule;
    /** The ticks of release 0.12.0 and earlier: only the roster may join, and homework needs a personal link. */
    readonly listedOnly: boolean;
    readonly linksOnly: boolean;
  };
  commands:
    | { readonly type: 'lock'; readonly on: boolean }
    | { readonly type: 'set-joining'; readonly joining: JoiningRule }
    /** Both put the student out of the class. `remove` also deletes their work, and `dismiss` keeps it. */
    | { readonly type: 'remove'; readonly student: Student }
    | { readonly type: 'dismiss'; readonly student: Student };
  /** Without `keep`, the student also asks to be deleted. */
  studentCommands: { readonly type: 'leave'; readonly keep?: true };
  internalCommands:
    /** `student` has left earlier and comes back. One who comes `fromHome` is absent until they enter the class. */
    | {
        readonly type: 'arrive';
        readonly token: string;
        readonly student: Student | null;
        readonly fromHome: boolean;
      }
    | { readonly type: 'return'; readonly student: Student }
    | { readonly type: 'joining-set'; readonly joining: JoiningRule }
    | EnrolmentRecord;
  events:
    | { readonly type: 'locked'; readonly on: boolean }
    | { readonly type: 'joining-set'; readonly joining: JoiningRule }
    | EarlierEnrolmentEvent
    | { readonly type: 'arrived'; readonly student: Student; readonly token: string }
    /** Null: back in the waiting room. `byHand`: the instructor chose this. */
    | { readonly type: 'placed'; readonly student: Student; readonly place: SeatPlace | null; readonly byHand?: true }
    /** The student is signed out everywhere. `asks`: they want to be deleted. */
    | { readonly type: 'withdrew'; readonly student: Student; readonly asks: boolean }
    | EnrolmentRecord;
}

export interface SectionsDeclaration {
  state: {
    readonly sections?: SectionEdits;
  };
  commands:
    | { readonly type: 'add-section'; readonly section: Section }
    /** Renaming to another section's name merges the two, and null removes the section. */
    | { readonly type: 'rename-section'; readonly section: Section; readonly to: Section | null }
    | { readonly type: 'move-to-section'; readonly records: readonly RecordId[]; readonly section: Section | null };
  events:
    | { readonly type: 'section-added'; readonly section: Section }
    | { readonly type: 'section-renamed'; readonly section: Section; readonly to: Section | null }
    /** The `released` records follow the roster again. */
    | {
        readonly type: 'moved-to-section';
        readonly records: readonly RecordId[];
        readonly released: readonly RecordId[];
        readonly section: Section | null;
      };
}
