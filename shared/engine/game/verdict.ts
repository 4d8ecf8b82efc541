/** The parts of a verdict that all protocols share (SPEC.md, "The judge"). */
import type { GameEvent } from './events.ts';
import { armyOf, type Seat } from './seats.ts';

/**
 *  unsafe  can break the protocol's safety
 *  belief  safety holds, but someone acts on what they cannot know
 *  slow    only progress suffers
 *  odd     harmless, but strange
 */
export type Severity = 'unsafe' | 'belief' | 'slow' | 'odd';

/** The id of a rule in a protocol's outline, such as `G1`. */
export type RuleId = string;

export interface Finding<Rule extends string = string> {
  readonly rule: Rule;
  readonly severity: Severity;
  /** False if the violation only follows from an earlier move that corrupted the notebook, which is then the root cause. */
  readonly root: boolean;
}

/** A finding, with its event and its author. `by` is a seat, or "army i" for what a whole army does. */
export interface Violation<Rule extends string = string> extends Finding<Rule> {
  readonly seq: number;
  readonly by: Seat | `army ${number}`;
  /** The rain erased a notebook, or this move follows from that. It is not held against the player. */
  readonly world?: true;
}

/** An event with the referee's findings, to which a protocol adds its own. Diagrams and replays are folds of these. */
export interface JudgedEvent<Rule extends string = string> {
  readonly event: GameEvent;
  /** The ids of the rules that the player broke by mistake. Safe moves, and what the rain caused, are left out. */
  readonly broken: readonly Rule[];
}

/** sound: decided, no unsafe move. stuck: undecided, no unsafe move. lucky: unsafe, not broken. fatal: unsafe, broken. */
export type Quadrant = 'sound' | 'stuck' | 'lucky' | 'fatal';

export function classifyGame(result: 'decided' | 'undecided' | 'broken', violations: readonly Finding[]): Quadrant {
  if (violations.some(({ severity }) => severity === 'unsafe')) return result === 'broken' ? 'fatal' : 'lucky';
  return result === 'undecided' ? 'stuck' : 'sound';
}

export interface Verdict<Rule extends string = string> {
  readonly record: string;
  /** Left out for Paxos. */
  readonly protocol?: string;
  /** `broken`, `undecided`, or one of the protocol's own outcomes. */
  readonly outcome: string;
  readonly quadrant: Quadrant;
  readonly violations: readonly Violation<Rule>[];
}

/** What a team earns in one game. The red army wins unless the team has `agreed`. */
export interface Stars {
  /** The armies won, and agreement held. */
  readonly agreed: boolean;
  /** Every army took part, and knew what it was doing. */
  readonly together: boolean;
  /** No player made an unsafe move or acted without proof. */
  readonly clean: boolean;
}

/** How far the army got, in a game of many instances. */
export interface MarchProgress {
  readonly taken: number;
  readonly of: number;
  /** The seed with which others can play the same game. */
  readonly road: string;
  /** Agreement was broken, so the room may play this night again. */
  readonly split?: true;
  /** The edition of the rules. Absent for the first. */
  readonly edition?: number;
}

export function countStars({ agreed, together, clean }: Stars): number {
  return Number(agreed) + Number(together) + Number(clean);
}

/** A mistake is a player's move that was unsafe or lacked proof. A safe move that differs from the textbook's is none. */
export function isMistake({ severity, world }: Pick<Violation, 'severity' | 'world'>): boolean {
  return world !== true && (severity === 'unsafe' || severity === 'belief');
}

export const isClean = (violations: readonly Violation[]): boolean => !violations.some(isMistake);

/** The ids of the rules that were broken, or only of those that one seat's player or army broke. */
export function rulesBrokenIn({ violations }: Verdict, seat?: Seat): readonly RuleId[] {
  const isOwn = ({ by, world }: Violation): boolean =>
    seat === undefined || (world !== true && (by === seat || by === `army ${armyOf(seat)}`));
  return [...new Set(violations.filter(isOwn).map(({ rule }) => rule))];
}

/** The referee's objection to a move. `sentence` names the message `remark_…`, which `facts` fill. `blocks`: the player can't insist on the move. */
export interface Warning {
  readonly sentence: string;
  readonly facts: Readonly<Record<string, string | number>>;
  readonly isMistake: boolean;
  readonly blocks: boolean;
}

/** The side that scores for a battle: the armies are blue. Null for one that was stopped before every army had its order. */
export type Winner = 'blue' | 'red' | null;
