/** The few facts that rooms, classes and lists need about a protocol. Every page loads it, so keep it to data. */
import { protocolIn, type Named } from './protocol-id.ts';
import type { Seat } from './seats.ts';
import type { SettingTable } from './setting-table.ts';
import { isMistake, type RuleId, type Severity } from './verdict.ts';
import type { Move } from './commands.ts';

export interface Outline {
  readonly id: string;
  readonly armies: { readonly least: number; readonly most: number };
  /** Officers first. A protocol that no room can play has none. */
  readonly seats: (armies: number) => readonly Seat[];
  /** No two protocols share a rule's id. */
  readonly rules: readonly { readonly id: RuleId; readonly name: string; readonly severity: Severity }[];

  /** The officer shares no camp with a general, so every letter crosses the valley. */
  readonly officerCampsAlone?: true;
  /** A player can retry the mistakes of a past game. */
  readonly canRetry?: true;
  /** The server can play the red army in its battles. */
  readonly hasCunning?: true;
  readonly settings?: SettingTable;
  /** Turns a room's settings into the header's secrets, where a plain copy of them won't do. */
  readonly deal?: (settings: never) => object;
  /** For a protocol whose free games grow with the number of players and rotate their seats: the setup for this many people. */
  readonly seating?: (people: number) => { readonly armies: number; readonly red: boolean };
  /** For a protocol with a story that rooms can act out: its scenes in order, and the seats that have a part in them. */
  readonly story?: { readonly scenes: readonly [string, ...string[]]; readonly seats: readonly Seat[] };
  /** For a protocol with a campaign: its nights, in order. */
  readonly nights?: readonly string[];
  /** The night on which one of the players is drafted to command the red army. */
  readonly redNight?: string;
  /** Set if this is played only as the campaign of the protocol with that id, whose rules it shares. Lists of protocols omit it. */
  readonly campaignOf?: string;
  /** The field of a record's header which says that its game was one instance among many. */
  readonly instanceField?: string;
  /** Nobody can take the red army's seat. */
  readonly noRedSeat?: true;
  readonly syllabus?: Syllabus;
  /** The ids of its puzzles, in the order of the course. No two protocols share one. */
  readonly puzzles?: readonly string[];
  /**
   * The puzzles that a class can set. Don't change a released list: a stored class takes its warm-ups from it in turn.
   */
  readonly classPuzzles?: readonly string[];
  /** The course's ids for the protocol's workshop tasks and exam. Homework can include them. */
  readonly workshops?: readonly string[];
  readonly exam?: string;
  /** For a protocol without seats: the puzzles of its prepared class, one for each core concept. The last is the hardest. */
  readonly keyPuzzles?: readonly [string, string, string];
  /** The misconception that each puzzle refutes. A class's next vote tests for it, and a wrong repair steers practice. */
  readonly refutes?: Readonly<Record<string, string>>;
  /** The lengths of its prepared class plans, in minutes. */
  readonly classLengths?: readonly number[];
}

export const hasSeats = ({ seats, armies }: Outline): boolean => seats(armies.least).length > 0;

/** Three, or the nearest number that the protocol allows. */
export function defaultArmies({ armies: { least, most } }: Pick<Outline, 'armies'>): number {
  return Math.min(most, Math.max(least, 3));
}

/** What a protocol's chapter teaches. No two protocols share an id in it. */
export interface Syllabus {
  /** In the order in which they are taught. */
  readonly concepts: readonly string[];
  /** The concepts that graded questions give most weight to. */
  readonly core: readonly string[];
  /** What a scene can ask about: every concept, and perhaps narrower topics. */
  readonly topics: readonly string[];
  /** The topics whose questions are about the player's own position in a running game. */
  readonly ownGameTopics: readonly string[];
  /** The concept of each misconception. Every wrong option stands for one. */
  readonly misconceptions: Readonly<Record<string, string>>;
  /** The concept behind each rule. */
  readonly ruleConcepts: Readonly<Record<string, string>>;
  /** Exceptions to that, by rule and then by the kind of letter that the move answers. */
  readonly replyConcepts?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** By rule: the misconceptions that lead a player to break it. */
  readonly ruleBeliefs?: Readonly<Record<string, readonly string[]>>;
  /** The concepts that a habit, such as always saying yes, gets partly right. */
  readonly sides?: Sides;
}

export type Side = 'yes' | 'no';

export interface Sides {
  /** By concept: the sides that a student must get right to have understood it. The one that games seldom test is last. */
  readonly needed: Readonly<Record<string, readonly Side[]>>;
  /** Whether a mistake takes the right side, and only gets its details wrong. `fault` is its misconception or broken rule. */
  readonly isFaultWithin: (concept: string, fault: string, option: string | null) => boolean;
  /** The side that an option of a question takes, by its id. */
  readonly ofOption: (concept: string, option: string) => Side | null;
  /** The side that a move takes. `letters` are the grounds that the player had for it. */
  readonly ofMove: (concept: string, move: Move, letters: readonly object[]) => Side | null;
}

/** Protocols, for code that reads only their outlines. */
export type Outlined = readonly { readonly outline: Outline }[];

export const selectableProtocols = <P extends Outlined[number]>(protocols: readonly P[]): readonly P[] =>
  protocols.filter(({ outline }) => outline.campaignOf === undefined);

/** The protocol that these settings name. If that is only a campaign, returns the protocol it belongs to. */
export function subjectOf<P extends Outlined[number]>(protocols: readonly P[], named: Named): P {
  const { id, campaignOf = id } = protocolIn(protocols, named).outline;
  return protocolIn(protocols, { protocol: campaignOf });
}

/** What a room plays as this protocol's campaign. */
export function campaignOutline(protocols: Outlined, of: Outline): Outline {
  return protocols.find(({ outline }) => outline.campaignOf === of.id)?.outline ?? of;
}

/** Whether breaking this rule is a mistake. For stored data that has only the rule's id. */
export function isMistakeIn({ rules }: Outline, rule: RuleId): boolean {
  return rules.some((one) => one.id === rule && isMistake(one));
}
