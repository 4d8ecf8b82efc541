/** A player's result in a lesson: the ending's headline, and a sentence for each goal. */
import type { Verdict } from '../../shared/paxos/judge/verdict.ts';
import type { LessonForPlayers } from '../../shared/lessons/for-players.ts';
import type { Reached, Role } from '../../shared/lessons/goals.ts';
import type { Goal } from '../../shared/lessons/lesson.ts';
import { m } from '../i18n/generated/messages.js';
import { saidIn } from './lesson-texts.ts';
import { goalWords } from './lessons.ts';
import { agreedWords } from '../paxos/words/outcome.ts';
import { capitalised } from './text.ts';
import type { Headline } from './protocol-words.ts';

export interface Played {
  readonly lesson: Pick<LessonForPlayers, 'headline' | 'letters'>;
  readonly role: Role;
  readonly verdict: Verdict;
  readonly goals: readonly Reached[];
  /** The player made at least one move. */
  readonly acted: boolean;
  /** The game time at which a time was first chosen. Null if none was, or without the record. */
  readonly chosenAt: number | null;
  /** The red army held out for long enough, but stopped too many messengers. */
  readonly overBudget: boolean;
}

/** Reports the goals, not the battle: some lessons are meant to be lost, and a bot can win one for the player. */
export function lessonHeadline(played: Played): Headline {
  const { lesson, goals } = played;
  const missed = goals.filter(({ reached }) => reached === false).map(({ goal }) => goal.kind);
  if (missed.length > 0) return { words: failureWords(played, missed), won: false };
  if (goals.some(({ reached }) => reached === null)) return { words: m.lesson_over(), won: null };
  return { ...(lesson.headline === undefined ? { words: successWords(played) } : saidIn(lesson.headline)), won: true };
}

function successWords({ lesson, role, verdict: { battle, outcome, chosen }, goals }: Played): string {
  const wants = (kind: Goal['kind']) => goals.some(({ goal }) => goal.kind === kind);
  const delay = goals.map(({ goal }) => goal).find((goal) => goal.kind === 'delay');
  if (role === 'red' && delay !== undefined) return m.headline_red_held({ seconds: Math.round(delay.for / 1000) });
  if (role === 'red' && outcome === 'undecided') return m.headline_red_undecided();
  if (role === 'red' || lesson.letters === 'announcements') return m.headline_complete();
  if (wants('broken')) return m.headline_broken();
  if (wants('undecided')) return m.headline_undecided();
  if (wants('break')) return m.headline_complete();
  if (battle.earned) return m.outcome_victory();
  const [first] = chosen;
  return outcome === 'consensus' && first !== undefined
    ? m.headline_agreed({ value: first.value })
    : m.headline_complete();
}

function failureWords({ role, verdict, acted, chosenAt, overBudget }: Played, missed: readonly Goal['kind'][]): string {
  if (!acted) return m.headline_idle();
  if (overBudget) return m.headline_red_over_budget();
  if (role === 'red' && missed.some((kind) => kind === 'delay' || kind === 'undecided')) {
    const [first] = verdict.chosen;
    return first === undefined ? m.headline_red_early() : agreedWords(first.value, chosenAt);
  }
  if (missed.includes('clean')) return m.headline_unsafe();
  return missed.every((kind) => kind === 'decide' || kind === 'answer') ? m.headline_almost() : m.headline_missed();
}

/** Says what came of a goal. While that isn't known, it only names the goal. */
export function reachedWords({ goal, reached }: Reached): string {
  if (reached === null) return capitalised(goalWords(goal));
  switch (goal.kind) {
    case 'chosen':
      return (reached ? m.goal_chosen_met : m.goal_chosen_missed)({ value: goal.value });
    case 'break':
      return (reached ? m.goal_break_met : m.goal_break_missed)({ name: m[`rule_${goal.rule}_name` as const]() });
    case 'delay': {
      const [seconds, budget] = [Math.round(goal.for / 1000), goal.budget];
      if (budget === undefined) return (reached ? m.goal_delay_met : m.goal_delay_missed)({ seconds });
      return (reached ? m.goal_budget_met : m.goal_budget_missed)({ seconds, budget });
    }
    case 'consensus':
      return reached ? m.goal_consensus_met() : m.goal_consensus_missed();
    case 'committed':
      return reached ? m.tpc_goal_committed_met() : m.tpc_goal_committed_missed();
    case 'blocked':
      return reached ? m.tpc_goal_blocked_met() : m.tpc_goal_blocked_missed();
    case 'unbroken':
      return reached ? m.tpc_goal_unbroken_met() : m.tpc_goal_unbroken_missed();
    case 'undecided':
      return reached ? m.goal_undecided_met() : m.goal_undecided_missed();
    case 'broken':
      return reached ? m.goal_broken_met() : m.goal_broken_missed();
    case 'victory':
      return reached ? m.goal_victory_met() : m.goal_victory_missed();
    case 'clean':
      return reached ? m.goal_clean_met() : m.goal_clean_missed();
    case 'decide':
      return reached ? m.goal_decide_met() : m.goal_decide_missed();
    case 'answer':
      return reached ? m.goal_answer_met() : m.goal_answer_missed();
    case 'know':
      return reached ? m.goal_know_met() : m.goal_know_missed();
  }
}
