import type { Plan } from '#shared/protocols/raft/design.ts';
import { game } from '#shared/protocols/raft/moves.ts';
import type { Challenge } from '#shared/protocols/raft/position.ts';
import { puzzles, CORE_PUZZLE_IDS } from '#shared/protocols/raft/puzzles.ts';
import { m } from '#messages';
import type { PlanSection } from '#client/ui/parts/plan-sections.ts';
import { messageFor } from '#client/ui/words/by-id.ts';
import type { PlayedTurn } from './words.ts';

const FIXED = { timeout: m.raft_rule_timeout, order: m.raft_rule_order, newer: m.raft_rule_newer };
type LineId = keyof Plan | keyof typeof FIXED;

export const PLAN_SECTIONS: readonly (readonly [() => string, readonly LineId[]])[] = [
  [m.raft_rules_elections, ['timeout', 'votes', 'whom', 'count', 'need']],
  [m.raft_rules_leader, ['order', 'quorum', 'commit']],
  [m.raft_rules_everyone, ['newer', 'stale', 'check', 'write', 'follow', 'clear', 'store']],
];

/** The index of the puzzle that introduces each line, unless that is the first. */
const MET_AT: Readonly<Partial<Record<LineId, number>>> = {
  newer: 1,
  write: 1,
  stale: 2,
  check: 3,
  follow: 3,
  whom: 4,
  commit: 7,
};

export const faultyLine = ({ puzzle }: Challenge): string | undefined =>
  puzzle === undefined ? undefined : puzzles.puzzle(puzzle).flaw?.line;

function rungOf({ puzzle }: Challenge): number {
  const rung = CORE_PUZZLE_IDS.findIndex((id) => id === puzzle);
  return rung === -1 ? Infinity : rung;
}

/** Whether the student has been told that a letter can arrive twice. */
export const knowsOfDuplicates = (challenge: Challenge): boolean =>
  rungOf(challenge) >= CORE_PUZZLE_IDS.indexOf('late-copy');

function isMet(challenge: Challenge, line: LineId): boolean {
  if (line === 'store') return challenge.raids === true;
  return line === 'clear' || line === 'count'
    ? line === faultyLine(challenge)
    : rungOf(challenge) >= (MET_AT[line] ?? 0);
}

function textOf(challenge: Challenge, line: LineId): string {
  const { plan, repair } = challenge;
  if (line === 'timeout' || line === 'order' || line === 'newer') return FIXED[line]();
  if (repair !== undefined && line === faultyLine(challenge)) return messageFor(`raft_fix_${repair}`) ?? '';
  if (line === 'write' && !knowsOfDuplicates(challenge)) return m.raft_rule_write();
  return messageFor(`raft_rule_${line}_${plan[line]}`) ?? '';
}

/** The lines that this puzzle or an earlier one has introduced. */
export function planOf(challenge: Challenge): readonly PlanSection[] {
  return PLAN_SECTIONS.map(([name, ids]) => ({
    name: name(),
    term: '',
    lines: ids.filter((id) => isMet(challenge, id)).map((id) => ({ id, text: textOf(challenge, id), term: '' })),
  })).filter(({ lines }) => lines.length > 0);
}

/** Whether the move would leave the generals just the same under another plan. */
export function hasSameEffectUnder({ challenge, before, after, move }: PlayedTurn, plan: Plan): boolean {
  return JSON.stringify(game.play({ ...challenge, plan }, before, move).generals) === JSON.stringify(after.generals);
}
