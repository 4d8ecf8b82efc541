/** Computes which goals of a lesson a game has reached. Goals are checked by the judge's verdict, never by hand. */
import type { GameEvent } from '../paxos/play/events.ts';
import type { Verdict } from '../paxos/judge/verdict.ts';
import { causeOf } from '../paxos/rules.ts';
import { armyOf } from '../game/seats.ts';
import type { Violation } from '../paxos/finding.ts';
import type { Goal, Lesson } from './lesson.ts';
import { stoppedBefore } from '../paxos/lessons/score.ts';

/** The player's role in a lesson: a seat, or the commander of the red army. */
export type Role = Lesson['seats'][number];

type DelayGoal = Extract<Goal, { kind: 'delay' }>;

/** The player's own contribution. A player who did nothing reaches no goal. */
export interface OwnPart {
  readonly acted: boolean;
  /** Its decisions were right at the first choice. */
  readonly decided: boolean;
  /** Its last answer was right; null where nobody is asked, as in class. */
  readonly answered: boolean | null;
}

/** Game time in milliseconds, of each event by its seq and of the end. */
export interface Clock {
  readonly at: (seq: number) => number;
  readonly end: number;
  /** The number of messengers that were stopped before a game time. Null if the reader can't tell. */
  readonly stopped: (before: number) => number | null;
}

export function clockOf(events: readonly GameEvent[]): Clock {
  return {
    at: (seq) => events.find((event) => event.seq === seq)?.at ?? 0,
    end: events.at(-1)?.at ?? 0,
    stopped: (before) => stoppedBefore(events, before),
  };
}

/** `reached` is null if the check needs the record and there is none. */
export interface Reached {
  readonly goal: Goal;
  readonly reached: boolean | null;
}

export function goalsReached(
  goals: readonly Goal[],
  role: Role,
  verdict: Verdict,
  clock: Clock | null,
  own: OwnPart,
): readonly Reached[] {
  return goals.map((goal) => ({ goal, reached: own.acted && isReached(goal, role, verdict, clock, own) }));
}

function isReached(
  goal: Goal,
  role: Role,
  verdict: Verdict,
  clock: Clock | null,
  { decided, answered }: OwnPart,
): boolean | null {
  switch (goal.kind) {
    case 'decide':
      return decided;
    case 'answer':
      return answered;
    case 'consensus':
    case 'undecided':
    case 'broken':
      return verdict.outcome === goal.kind;
    case 'victory':
      return verdict.battle.outcome === 'victory';
    case 'clean':
      return !ownMistakes(role, verdict).some(({ severity }) => severity === 'unsafe');
    case 'know':
      return role !== 'red' && verdict.knows[role] !== null;
    case 'chosen':
      return verdict.chosen.some(({ value }) => value === goal.value);
    case 'break':
      return ownViolations(role, verdict).some(({ rule }) => rule === goal.rule);
    case 'delay':
      return clock === null ? null : isDelayed(goal, verdict, clock);
  }
}

/** Whether no time was chosen for long enough, within the budget. A game that ended earlier does not count. */
function isDelayed({ for: least, budget }: DelayGoal, { chosen: [first] }: Verdict, clock: Clock): boolean | null {
  if ((first === undefined ? clock.end : clock.at(first.seq)) < least) return false;
  if (budget === undefined) return true;
  const stopped = clock.stopped(least);
  return stopped === null ? null : stopped <= budget;
}

/**
 * A role's violations of any severity. An army's order counts for both its players. The red army has none, and
 * what the world did counts for nobody.
 */
export function ownViolations(role: Role, { violations }: Verdict): readonly Violation[] {
  if (role === 'red') return [];
  return violations.filter(({ by, world }) => world !== true && (by === role || by === `army ${armyOf(role)}`));
}

/** The violations that count against a player. Those that depend on what the player couldn't know don't. */
export function ownMistakes(role: Role, verdict: Verdict): readonly Violation[] {
  return ownViolations(role, verdict).filter(({ rule, severity }) => severity !== 'odd' && causeOf(rule) !== 'hidden');
}
