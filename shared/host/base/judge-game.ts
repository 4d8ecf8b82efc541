/** Judges the record of a game for a host. The host does not depend on where this runs. */
import {
  ruleBreaksOf,
  activityIn,
  type RuleBreak,
  type GameActivity,
} from '../../class/marks/games/activity-by-person.ts';
import { isPlayed } from '../../class/base/protocol.ts';
import { protocolIn } from '../../engine/game/protocol-id.ts';
import { judge, readRecord, type JudgeResult } from '../../engine/judge/judge.ts';
import type { Failure } from '../../engine/replay/diagnosis.ts';
import type { Protocols } from '../../full-protocol.ts';

/** A short summary of a game, for requests that cover all the games of a class. */
export interface GameSummary {
  readonly ruleBreaks: readonly RuleBreak[];
  readonly activity: GameActivity;
  /** How the game failed, if it did. */
  readonly upset: Failure['kind'] | null;
}

export interface JudgedGame {
  readonly judged: JudgeResult;
  /** Null where the record cannot be judged, or its protocol can't be played in a class. */
  readonly summary: GameSummary | null;
}

/** Judges a record without blocking other requests. Resolves to null if judging failed. */
export type JudgeGame = (text: string) => Promise<JudgedGame | null>;

export function judgeGame(protocols: Protocols, text: string): JudgedGame {
  const read = readRecord(protocols, text);
  const judged = judge(protocols, read);
  if (!read.ok || !judged.ok) return { judged, summary: null };
  const protocol = protocolIn(protocols, read.record.header);
  if (!isPlayed(protocol)) return { judged, summary: null };
  const { violations } = judged.verdict;
  const { discussing, splitting } = protocol.teaching;
  const split = judged.verdict.outcome === 'broken' ? 'split' : null;
  return {
    judged,
    summary: {
      ruleBreaks: ruleBreaksOf(protocol.outline, read.record, violations),
      activity: activityIn(protocol, read.record, violations),
      upset: splitting ? split : (discussing.diagnosisOf(read.record, judged.verdict).failure?.kind ?? null),
    },
  };
}
