/** Computes which goals of a lesson a game has reached. Goals are checked by the judge's verdict, never by hand. */
import type { GameEvent } from '../../engine/game/events.ts';
import type { RecordEvent } from '../../engine/game/record.ts';
import { armyOf } from '../../engine/game/seats.ts';
import { messengerKey } from '../../engine/game/state.ts';
import type { Verdict, Violation, RuleId } from '../../engine/game/verdict.ts';
import type { Goal, Lesson } from './lesson.ts';
import type { GameTimes, WithLessons } from './part.ts';
import type { Outline } from '../../engine/game/outline.ts';

export type LessonRole = Lesson['seats'][number];

/** The player's own contribution. A player who did nothing reaches no goal. */
export interface OwnContribution {
  readonly acted: boolean;
  /** The player got their decisions right at the first try. */
  readonly decided: boolean;
  /** The player's last answer was right. Null if no question is asked, as in class. */
  readonly answered: boolean | null;
}

export function gameTimesOf(events: readonly RecordEvent[]): GameTimes {
  return {
    at: (seq) => events.find((event) => event.seq === seq)?.at ?? 0,
    end: events.at(-1)?.at ?? 0,
    stopped: (before) => messengersStopped(events, before),
  };
}

/** The number of messengers that were captured, held or delayed before this game time. Each counts once. */
export function messengersStopped(events: readonly RecordEvent[], time: number): number {
  const stops = (events as readonly GameEvent[]).filter(isStop).filter(({ at }) => at < time);
  return new Set(stops.map(messengerKey)).size;
}

/** Whether the event stops a messenger. A release does not count, because the earlier stop was already counted. */
function isStop(event: GameEvent): event is Extract<GameEvent, { type: 'captured' | 'diverted' }> {
  return event.type === 'captured' || (event.type === 'diverted' && (event.due === null || event.due > event.at));
}

/** `reached` is null if the check needs the record and there is none. */
export interface GoalResult {
  readonly goal: Goal;
  readonly reached: boolean | null;
}

export function goalsReached(
  protocol: WithLessons,
  goals: readonly Goal[],
  role: LessonRole,
  verdict: Verdict,
  clock: GameTimes | null,
  own: OwnContribution,
): readonly GoalResult[] {
  return goals.map((goal) => ({ goal, reached: own.acted && isReached(protocol, goal, role, verdict, clock, own) }));
}

/** These are one player's goals, and not the whole room's. */
const PERSONAL: ReadonlySet<Goal['kind']> = new Set(['clean', 'decide', 'answer', 'know']);

/** Whether the room as a whole reached a lesson's goals. Null if they are all personal. */
export function isRoomGoalMet(
  protocol: WithLessons,
  goals: readonly Goal[],
  verdict: Verdict,
  clock: GameTimes,
): boolean | null {
  const met = goals
    .filter(({ kind }) => !PERSONAL.has(kind))
    .map((goal) =>
      goal.kind === 'break'
        ? verdict.violations.some(({ rule, world }) => rule === goal.rule && world !== true)
        : isReached(protocol, goal, 'red', verdict, clock, { acted: true, decided: true, answered: null }),
    );
  return met.length === 0 ? null : met.every(Boolean);
}

function isReached(
  { outline, lessons }: WithLessons,
  goal: Goal,
  role: LessonRole,
  verdict: Verdict,
  clock: GameTimes | null,
  { decided, answered }: OwnContribution,
): boolean | null {
  switch (goal.kind) {
    case 'decide':
      return decided;
    case 'answer':
      return answered;
    case 'consensus':
    case 'committed':
    case 'blocked':
    case 'undecided':
    case 'broken':
      return verdict.outcome === goal.kind;
    case 'unbroken':
      return verdict.outcome !== 'broken';
    case 'clean':
      return !ownMistakes(outline, role, verdict).some(({ severity }) => severity === 'unsafe');
    case 'break':
      return ownViolations(role, verdict).some(({ rule }) => rule === goal.rule);
    default:
      return lessons?.reaches?.(goal, role, verdict, clock) ?? null;
  }
}

/** A role's violations of any severity. An army's order counts for both its players, and the red army has none. */
export function ownViolations(role: LessonRole, verdict: Verdict): readonly Violation<RuleId>[] {
  if (role === 'red') return [];
  const { violations } = verdict;
  return violations.filter(({ by, world }) => world !== true && (by === role || by === `army ${armyOf(role)}`));
}

/** The violations that count against a player. Those that depend on what the player couldn't know don't. */
export function ownMistakes({ rules }: Outline, role: LessonRole, verdict: Verdict): readonly Violation<RuleId>[] {
  const hidden = rules.filter((rule) => 'cause' in rule && rule.cause === 'hidden').map(({ id }) => id);
  return ownViolations(role, verdict).filter(({ rule, severity }) => severity !== 'odd' && !hidden.includes(rule));
}
