/** What a wrong answer leads to: a game that the judge has confirmed, with its table of rounds and the facts that tell it. */
import { analyseGame } from '../../account/ballots.ts';
import type { Verdict } from '../../judge/verdict.ts';
import type { Pair } from '../../letters.ts';
import type { SessionRecord } from '../../play/record.ts';
import { sessionIndexOf } from '../../replay/session-index.ts';
import { MISREPORTS, type RuleId } from '../../rules.ts';
import type { Cell, Row, Table } from '../../table/table.ts';
import { wholeGameTable } from '../../account/whole-table.ts';
import { counterexampleTo } from './counterexample.ts';
import { withNotebookLetters } from './fitting-game.ts';
import { harmOf, type Harm } from './harm.ts';
import type { Claim, Move, WrongAnswer } from './wrong-answer.ts';
import { type ProtocolEvent } from '../../events.ts';

/**
 * How an unsafe move got a second time chosen.
 *
 *  proposal        the officer proposed it
 *  no-majority     the officer proposed it without a majority's promises
 *  two-proposals   the officer sent both times under one number, and a later officer picked the other
 *  broken-promise  the general accepted below a promise
 *  written-vote    the same, but only in the notebook
 *  lowered-promise the general lowered a promise, and broke it later
 *  lost-promise    the notebook lost a promise, which the general broke later
 *  false-report    the general's report misled an officer
 *  false-notebook  the notebook was wrong, and so was a later report
 */
export type Cause =
  | ('proposal' | 'no-majority' | 'two-proposals')
  | ('broken-promise' | 'written-vote' | 'lowered-promise' | 'lost-promise' | 'false-report' | 'false-notebook');

export type Outcome =
  | {
      readonly kind: 'two-times';
      readonly cause: Cause;
      readonly first: Pair;
      readonly second: Pair;
      /** What the false report said, if the cause is one. */
      readonly report: Pair | null;
    }
  /** The officer of `fooled.n` attacked at a time that wasn't chosen. */
  | {
      readonly kind: 'alone';
      readonly fooled: Pair;
      readonly chosen: Pair;
      readonly orders: Verdict['battle']['armies'];
    }
  | { readonly kind: 'counterexample'; readonly claim: Claim; readonly chosen: Pair | null };

export interface Consequence {
  readonly record: SessionRecord;
  readonly table: Table;
  readonly outcome: Outcome;
  /** The event at which its replay opens: the wrong move, or the end of a counterexample. */
  readonly seq: number;
}

/** A taller table leaves out the rounds in which nothing was proposed. */
const MAX_ROWS = 4;

/** Null if the search finds no game. It yields between its steps, so that a page can stay responsive. */
export function* consequenceOf(
  answer: Exclude<WrongAnswer, { kind: 'needless' }>,
): Generator<undefined, Consequence | null> {
  const position = withNotebookLetters(answer.position);
  if (answer.kind === 'claim') {
    const found = counterexampleTo(position, answer.claim);
    if (found === null) return null;
    const { record, verdict } = found;
    const outcome = { kind: 'counterexample', claim: answer.claim, chosen: verdict.chosen[0] ?? null } as const;
    return { record, table: tableOf(record, verdict, null), outcome, seq: record.events.length };
  }
  const harm = yield* harmOf(position, answer.move);
  const outcome = harm && outcomeOf(harm, answer.move);
  if (harm === null || outcome === null) return null;
  const { record, verdict, seq } = harm;
  return { record, table: tableOf(record, verdict, answer.move), outcome, seq };
}

function outcomeOf({ record, verdict, seq }: Harm, move: Move): Outcome | null {
  const [first, ...later] = verdict.chosen.toSorted((a, b) => a.n - b.n);
  if (first === undefined) return null;
  const second = later.find(({ value }) => value !== first.value);
  const breaks = (isSequel: boolean, ...rules: readonly RuleId[]): boolean =>
    verdict.violations.some((one) => one.seq > seq === isSequel && rules.includes(one.rule));
  function cause(): Cause {
    if (breaks(false, 'O5')) return 'two-proposals';
    if (move.type === 'propose') return breaks(false, 'O1', 'O2') ? 'no-majority' : 'proposal';
    if (breaks(false, 'G3')) return move.reply.kind === 'reject' ? 'written-vote' : 'broken-promise';
    if (breaks(false, ...MISREPORTS)) return 'false-report';
    if (!breaks(true, 'G3')) return 'false-notebook';
    return breaks(false, 'G1', 'G10') ? 'lowered-promise' : 'lost-promise';
  }
  if (second !== undefined)
    return { kind: 'two-times', cause: cause(), first, second, report: falseReportIn(record, verdict) };
  const reply = move.type === 'answer' ? move.reply : null;
  if (reply?.kind !== 'promise' || reply.accepted === null) return null;
  return {
    kind: 'alone',
    fooled: { n: reply.n, value: reply.accepted.value },
    chosen: first,
    orders: verdict.battle.armies,
  };
}

function falseReportIn({ events }: SessionRecord, { violations }: Verdict): Pair | null {
  const misreport = violations.find(({ rule }) => MISREPORTS.includes(rule));
  const event = events.find(({ seq }) => seq === misreport?.seq) as ProtocolEvent | undefined;
  return event?.type === 'answered' && event.reply?.kind === 'promise' ? event.reply.accepted : null;
}

/** Shows only what each general did. Which letters are still under way, and who found out, is beside the point. */
function tableOf(record: SessionRecord, verdict: Verdict, move: Move | null): Table {
  const whole = wholeGameTable(analyseGame(sessionIndexOf(record), verdict), verdict.violations);
  const rows = whole.map(({ provers: _, ...row }): Row => ({
    ...row,
    cells: row.cells.map(plainCell),
    mark: markOf(row, move),
  }));
  const isSpare = ({ value, mark }: Row): boolean => value === null && mark === undefined;
  return inOrderOfEvents(rows.length > MAX_ROWS ? rows.filter((row) => !isSpare(row)) : rows);
}

/** A later move in a lower round goes below the answer that led to it. The first time in that order is the one that is chosen. */
function inOrderOfEvents(rows: Table): Table {
  const answer = rows.findIndex(({ mark }) => mark === 'answer');
  const late = rows.filter(({ mark }, i) => mark === 'sequel' && i < answer);
  if (late.length === 0) return rows;
  const ordered = [...rows.filter((row) => !late.includes(row)), ...late];
  const first = ordered.find(({ verdict }) => verdict !== undefined)?.value;
  return ordered.map((row) =>
    row.verdict === undefined ? row : { ...row, verdict: row.value === first ? 'chosen' : 'clash' },
  );
}

function plainCell({ reply: _, ...cell }: Cell): Cell {
  const hasAnswered = cell.state === 'accepted' || cell.state === 'promised' || cell.state === 'refused';
  return hasAnswered ? cell : { ...cell, state: cell.promise === undefined ? 'unasked' : 'promised' };
}

function markOf({ n, broke, cells }: Row, move: Move | null): Row['mark'] {
  if (broke !== undefined) return 'answer';
  if (move?.type !== 'answer' || cells.every((cell) => cell.broke === undefined)) return undefined;
  return n === move.request.n ? 'answer' : 'sequel';
}
