/** Judging the record of a game: what a host asks for, wherever it is done. */
import { ruleBreaksOf, type RuleBreak } from '../../class/violations-by-person.ts';
import { activityIn, type GameActivity } from '../../class/activity-by-person.ts';
import { readRecord } from '../../game/record.ts';
import { judge, type Judged } from '../../judge/judge.ts';

/** What is asked of whole classes. */
export interface GameSummary {
  readonly ruleBreaks: readonly RuleBreak[];
  readonly activity: GameActivity;
}

export interface JudgedGame {
  readonly judged: Judged;
  /** Null where the record cannot be judged. */
  readonly summary: GameSummary | null;
}

/** In whatever place does not keep others waiting; null where that broke down. */
export type JudgeGame = (text: string) => Promise<JudgedGame | null>;

export function judgeGame(text: string): JudgedGame {
  const read = readRecord(text);
  const judged = judge(read);
  if (!read.ok || !judged.ok) return { judged, summary: null };
  const { violations } = judged.verdict;
  return {
    judged,
    summary: { ruleBreaks: ruleBreaksOf(read.record, violations), activity: activityIn(read.record, violations) },
  };
}
