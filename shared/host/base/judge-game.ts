/** Judges the record of a game for a host. The host does not depend on where this runs. */
import { ruleBreaksOf, activityIn, type RuleBreak, type GameActivity } from '../../class/marks/activity-by-person.ts';
import { judge, readRecord, type Judged } from '../../judge/judge.ts';
import type { Violation, RuleId } from '../../game/verdict.ts';
import type { FinishedGame } from '../../class/questions/instructive-moments.ts';
import type { Upset } from '../../class/part.ts';
import { partOf, LOCATED } from '../../protocols.ts';

/** The facts about a game that are requested for whole classes. */
export interface GameSummary {
  readonly ruleBreaks: readonly RuleBreak[];
  readonly activity: GameActivity;
  /** How the game's agreement failed, if it did. */
  readonly upset: Upset['kind'] | null;
}

export interface JudgedGame {
  readonly judged: Judged;
  /** Null where the record cannot be judged, and on a host that has no classes. */
  readonly summary: GameSummary | null;
}

/** Judges a record without blocking other requests. Resolves to null if judging failed. */
export type JudgeGame = (text: string) => Promise<JudgedGame | null>;

/** The record's protocol must have been loaded, with its `teaching` part. */
export function judgeGame(text: string): JudgedGame {
  const read = readRecord(LOCATED, text);
  const judged = judge(LOCATED, read);
  if (!read.ok || !judged.ok) return { judged, summary: null };
  const violations = judged.verdict.violations as readonly Violation<RuleId>[];
  // A host judges only its own games, whose records have every field.
  const { header, events } = read.record as unknown as Pick<FinishedGame, 'header' | 'events'>;
  return {
    judged,
    summary: {
      ruleBreaks: ruleBreaksOf(read.record, violations),
      activity: activityIn(read.record, violations),
      upset: partOf(header, 'teaching').discussing.upsetIn(header, events, judged.verdict)?.kind ?? null,
    },
  };
}
