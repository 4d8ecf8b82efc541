/** The headline at the end of a lesson about Paxos. */
import type { LessonForPlayers } from '../../../shared/lessons/for-players.ts';
import type { Reached, Role } from '../../../shared/lessons/goals.ts';
import type { Goal } from '../../../shared/lessons/lesson.ts';
import type { Verdict } from '../../../shared/paxos/judge/verdict.ts';
import { m } from '../../i18n/generated/messages.js';
import { goalsHeadline } from '../../words/lesson-result.ts';
import type { Headline } from '../../words/protocol-words.ts';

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

export function lessonHeadline(played: Played): Headline {
  return goalsHeadline(played, successWords(played), redFailureWords(played));
}

function successWords({ lesson, role, verdict: { outcome, chosen }, goals }: Played): string {
  const wants = (kind: Goal['kind']) => goals.some(({ goal }) => goal.kind === kind);
  const delay = goals.map(({ goal }) => goal).find((goal) => goal.kind === 'delay');
  if (role === 'red' && delay !== undefined) return m.headline_red_held({ seconds: Math.round(delay.for / 1000) });
  if (role === 'red' && outcome === 'undecided') return m.headline_red_undecided();
  if (role === 'red' || lesson.letters === 'announcements') return m.headline_complete();
  if (wants('broken')) return m.headline_broken();
  if (wants('undecided')) return m.headline_undecided();
  if (wants('break')) return m.headline_complete();
  const [first] = chosen;
  return outcome === 'consensus' && first !== undefined
    ? m.headline_agreed({ value: first.value })
    : m.headline_complete();
}

function redFailureWords({ role, verdict, goals, chosenAt, overBudget }: Played): string | undefined {
  if (overBudget) return m.headline_red_over_budget();
  const isOverrun = goals.some(
    ({ goal: { kind }, reached }) => reached === false && (kind === 'delay' || kind === 'undecided'),
  );
  if (role !== 'red' || !isOverrun) return undefined;
  const [first] = verdict.chosen;
  if (first === undefined) return m.headline_red_early();
  return chosenAt === null
    ? m.headline_red_agreed({ value: first.value })
    : m.headline_red_agreed_after({ seconds: Math.floor(chosenAt / 1000) });
}
