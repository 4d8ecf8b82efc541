/** A plan of Raft as pseudocode, and the lines that a move runs. */
import { RAFT, type Plan } from '../../../../shared/protocols/raft/design.ts';
import { game, holdersOf } from '../../../../shared/protocols/raft/moves.ts';
import type { Challenge, Delivery, Position } from '../../../../shared/protocols/raft/position.ts';
import { puzzles, RUNGS } from '../../../../shared/protocols/raft/puzzles.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { PlanSection } from '../../../ui/parts/plan-sections.ts';
import { messageFor } from '../../../ui/words/by-id.ts';
import type { Turn } from './words.ts';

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

/** Whether the student has been told that a letter can arrive twice. */
export const knowsCopies = (challenge: Challenge): boolean => rungOf(challenge) >= RUNGS.indexOf('late-copy');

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
  if (line === 'write' && !knowsCopies(challenge)) return m.raft_rule_write();
  return messageFor(`raft_rule_${line}_${plan[line]}`) ?? '';
}

/** The lines met so far, in earlier puzzles or in this game. */
export function planOf(challenge: Challenge, positions: readonly Position[] = []): readonly PlanSection[] {
  const run = new Set(positions.flatMap((position, index) => linesRun(challenge, position, positions[index - 1])));
  return SECTIONS.map(([name, ids]) => ({
    name: name(),
    term: '',
    lines: ids
      .filter((id) => run.has(id) || isMet(challenge, id))
      .map((id) => ({ id, text: textOf(challenge, id), term: '' })),
  })).filter(({ lines }) => lines.length > 0);
}

/** Whether the move would leave the generals just the same under another plan. */
export function playsAlike({ challenge, before, after, move }: Turn, plan: Plan): boolean {
  return JSON.stringify(game.play({ ...challenge, plan }, before, move).generals) === JSON.stringify(after.generals);
}

/** The lines that made the move go otherwise than in Raft. */
function flawsBehind(turn: Turn): readonly LineId[] {
  const { plan } = turn.challenge;
  return (Object.keys(RAFT) as (keyof Plan)[]).filter(
    (line) => plan[line] !== RAFT[line] && !playsAlike(turn, { ...plan, [line]: RAFT[line] }),
  );
}

/** The line under which the move was made, or its letter taken or refused. */
function ownLine({ challenge, after: { refusal }, move: { kind } }: Turn): LineId | null {
  if (refusal === 'behind') return 'whom';
  if (refusal === 'mismatch' && kind === 'append') return 'check';
  // Every plan refuses a stale vote request, but only Raft's line says so.
  if (refusal === 'stale') return kind !== 'request' || challenge.plan.stale === 'refuse' ? 'stale' : null;
  return (
    { timeout: 'timeout', order: 'order', raid: 'store', request: 'votes', append: 'write', march: 'follow' } as const
  )[kind];
}

/** The lines that decided what came of a letter that was taken, the most telling last. */
function linesFollowing(
  { challenge, before, after }: Turn,
  { kind, from, to, term, step }: Delivery,
): readonly LineId[] {
  const [was, now] = [before.generals[from], after.generals[from]];
  const lines: LineId[] = [];
  if (kind === 'request') {
    if (was.role !== now.role) lines.push('need');
    if (before.generals[to].log.length > 0) lines.push('whom');
    if (now.term > term) lines.push('count');
  } else if (kind === 'append' && now.matchIndex[to] > was.matchIndex[to] && step > was.route.length) {
    lines.push('quorum');
    const hasOldEntry = now.log.slice(was.route.length, step).some((entry) => entry.term < term);
    if (hasOldEntry && holdersOf(now, step) >= Number(challenge.plan.quorum)) lines.push('commit');
  }
  return lines;
}

/** The lines that had a say in the last move. The one that decided it comes last. */
export function linesRun(challenge: Challenge, after: Position, before?: Position): readonly LineId[] {
  const move = after.last;
  if (move === null || before === undefined) return ['timeout'];
  const turn = { challenge, before, after, move };
  const [own, faulty] = [ownLine(turn), faultyLine(challenge)];
  const following = 'at' in move || after.refusal !== null ? [] : linesFollowing(turn, move);
  const flaws = flawsBehind(turn).toSorted((a, b) => Number(a === faulty) - Number(b === faulty));
  return [...(own === null ? [] : [own]), ...[...following, ...flaws].filter((line) => isMet(challenge, line))];
}
