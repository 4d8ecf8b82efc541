/** A plan of Raft as pseudocode, and the lines that a move runs. */
import type { Plan } from '../../../../shared/protocols/raft/design.ts';
import type { Challenge, Position } from '../../../../shared/protocols/raft/position.ts';
import { puzzles, RUNGS } from '../../../../shared/protocols/raft/puzzles.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { PlanSection } from '../../../ui/parts/plan-sections.ts';
import { messageFor } from '../../../ui/words/by-id.ts';

/** The lines that are the same in every plan. */
const FIXED = { timeout: m.raft_rule_timeout, order: m.raft_rule_order, newer: m.raft_rule_newer };
type LineId = keyof Plan | keyof typeof FIXED;

export const SECTIONS: readonly (readonly [() => string, readonly LineId[]])[] = [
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
  const rung = RUNGS.findIndex((id) => id === puzzle);
  return rung === -1 ? Infinity : rung;
}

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
  if (line === 'write' && rungOf(challenge) < RUNGS.indexOf('late-copy')) return m.raft_rule_write();
  return messageFor(`raft_rule_${line}_${plan[line]}`) ?? '';
}

/** The lines met so far, in earlier puzzles or in this game. */
export function planOf(challenge: Challenge, positions: readonly Position[] = []): readonly PlanSection[] {
  const run = new Set(positions.flatMap((position) => linesRun(challenge, position)));
  return SECTIONS.map(([name, ids]) => ({
    name: name(),
    term: '',
    lines: ids
      .filter((id) => run.has(id) || isMet(challenge, id))
      .map((id) => ({ id, text: textOf(challenge, id), term: '' })),
  })).filter(({ lines }) => lines.length > 0);
}

/** The line that decided the last move, and then any others that had a say. */
function linesBehind({ last, refusal, generals }: Position): readonly LineId[] {
  if (last === null) return ['timeout'];
  if ('at' in last) return ({ timeout: ['timeout'], order: ['order', 'quorum'], raid: ['store'] } as const)[last.kind];
  const { kind, term, step, to } = last;
  if (refusal === 'stale') return [kind === 'request' ? 'votes' : 'stale'];
  if (refusal === 'mismatch') return [kind === 'march' ? 'follow' : 'check', 'clear'];
  if (refusal !== null) return [refusal === 'voted' ? 'votes' : 'whom'];
  if (kind === 'request') return ['votes', 'whom', 'count', 'need'];
  const byTerm = term < generals[to].term ? 'stale' : 'clear';
  if (kind === 'march') return ['follow', byTerm];
  return ['write', byTerm, 'quorum', 'commit', ...(step > 1 ? (['check'] as const) : [])];
}

export function linesRun(challenge: Challenge, position: Position): readonly LineId[] {
  const lines = linesBehind(position).filter((line, index) => index === 0 || isMet(challenge, line));
  const faulty = faultyLine(challenge);
  return lines.toReversed().toSorted((a, b) => Number(a === faulty) - Number(b === faulty));
}
