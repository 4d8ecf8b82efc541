/** Paxos as a Parsons problem: its lines in four parts, each mixed with flawed lines from the puzzles. */
import { PAXOS, type LineId, type Plan } from '../../../shared/paxos/puzzles/plan.ts';
import { PUZZLES, repaired, type PuzzleId, type RepairId } from '../../../shared/paxos/puzzles/puzzles.ts';
import { Dice } from '../../../shared/game/dice.ts';
import { m } from '../../i18n/generated/messages.js';
import { planLines, type PlanLine } from '../words/plan.ts';

/** A line of some plan. */
export interface Tile {
  readonly line: LineId;
  readonly plan: Plan;
  /** Null for a line of Paxos. */
  readonly flaw: { readonly puzzle: PuzzleId; readonly breaks: () => string } | null;
}

export interface Part {
  readonly heading: () => string;
  readonly summary: () => string;
  readonly lines: readonly LineId[];
  /** False if the lines are separate rules rather than consecutive steps. */
  readonly ordered: boolean;
  readonly distractors: readonly Tile[];
}

/** A line of a puzzle's plan, or of that plan after one of its wrong repairs. */
function flawed(line: LineId, puzzle: PuzzleId, breaks: () => string, repair?: RepairId): Tile {
  const { plan } = repair === undefined ? PUZZLES[puzzle] : repaired(PUZZLES[puzzle], repair);
  return { line, plan, flaw: { puzzle, breaks } };
}

export const PARTS: readonly Part[] = [
  {
    heading: m.assemble_ask_heading,
    summary: m.assemble_ask_summary,
    lines: ['number', 'prepare', 'wait'],
    ordered: true,
    distractors: [
      flawed('wait', 'one-reply', m.assemble_breaks_one),
      flawed('wait', 'one-reply', m.assemble_breaks_all, 'ask_all'),
      flawed('wait', 'one-reply', m.puzzle_fix_ask_first_general_verdict, 'ask_first_general'),
    ],
  },
  {
    heading: m.assemble_propose_heading,
    summary: m.assemble_propose_summary,
    lines: ['pick', 'propose', 'retry'],
    ordered: true,
    distractors: [
      flawed('pick', 'no-report', m.assemble_breaks_own),
      flawed('pick', 'first-report', m.assemble_breaks_first),
      flawed('pick', 'first-report', m.assemble_breaks_commonest, 'commonest_report'),
    ],
  },
  {
    heading: m.assemble_acceptor_heading,
    summary: m.assemble_acceptor_summary,
    lines: ['promise', 'accept', 'store'],
    ordered: false,
    distractors: [
      flawed('promise', 'no-promise', m.assemble_breaks_no_promise),
      flawed('accept', 'accept-everything', m.assemble_breaks_accept_all),
      flawed('accept', 'first-order-wins', m.assemble_breaks_accept_first),
      flawed('store', 'memory-only', m.assemble_breaks_memory),
    ],
  },
  {
    heading: m.assemble_learner_heading,
    summary: m.assemble_learner_summary,
    lines: ['chosen'],
    ordered: false,
    distractors: [
      {
        line: 'chosen',
        plan: { ...PAXOS, chosen: 'all' },
        flaw: { puzzle: 'accept-everything', breaks: m.assemble_breaks_unanimous },
      },
      // The line is from a plan without numbers. It fails only with them, in the detour of the Paxos puzzle.
      {
        line: 'chosen',
        plan: PUZZLES['first-order-wins'].plan,
        flaw: { puzzle: 'paxos', breaks: m.assemble_breaks_any_number },
      },
    ],
  },
];

export function tilesOf({ lines, distractors }: Part, seed: string): readonly Tile[] {
  return new Dice(seed).shuffled([...lines.map((line): Tile => ({ line, plan: PAXOS, flaw: null })), ...distractors]);
}

export function wordsOf({ line, plan }: Pick<Tile, 'line' | 'plan'>): PlanLine | undefined {
  return planLines(plan).find(({ id }) => id === line);
}

/** True if the tile may be placed next. */
export function fits({ lines, ordered }: Part, placed: readonly LineId[], { line, flaw }: Tile): boolean {
  return flaw === null && !placed.includes(line) && (!ordered || lines[placed.length] === line);
}
