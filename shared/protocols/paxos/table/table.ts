/** The table of rounds: a row for each round, and a column for each general. */
import type { Acceptor, Proposer } from '#shared/engine/game/seats.ts';
import type { Letter, Pair, Request } from '../letters.ts';
import type { RuleId } from '../rules.ts';

/** `value` and `officer` are null if no letter has named them. */
export interface Round {
  readonly n: number;
  readonly value: string | null;
  readonly officer: Proposer | null;
}

/**
 * What came of a round's proposal at one general or, until there is one, of its prepare. A whole game's table also
 * shows the prepare of a general who was sent no proposal.
 *
 *  passed    the general promised a higher number without reporting this one, and so never accepts it
 *  supposed  the player imagines that the general accepted
 *  walking   the request is on its way
 *  unread    the request has arrived, and has no reply
 *  unasked   the request wasn't sent to this general
 */
export type CellState =
  | ('accepted' | 'promised' | 'refused' | 'passed' | 'supposed')
  | ('unknown' | 'walking' | 'unread' | 'unasked' | 'delayed' | 'captured' | 'burnt');

/** What the red army's trick did, or what a friend who commanded it did to a letter. */
export type RedArmyAction = TrickAction | { readonly move: 'capture' | 'hold' | 'copy'; readonly kind: Letter['kind'] };
export type TrickAction = 'late' | 'copied-promise' | 'copied-proposal' | 'lost-prepare' | 'lost-acceptance' | 'raid';

export interface Cell {
  readonly general: Acceptor;
  readonly state: CellState;
  /** The general's promise for this number. It has no `report` if it is known only from a refusal or the notebook. */
  readonly promise?: { readonly report?: Pair | null } | undefined;
  readonly arrivals?: number;
  /** In a general's own column: a request that awaits a reply, and the higher promise that shuts this number out. */
  readonly request?: Request | undefined;
  readonly shutBy?: number | undefined;
  /** In a whole game: the reply didn't arrive, or the general broke a rule here. */
  readonly reply?: 'delayed' | 'captured' | undefined;
  readonly broke?: RuleId | undefined;
  /** In a whole game: the general replied with a refusal, but accepted by writing the proposal down. */
  readonly isOnlyWritten?: boolean;
  /** This general links two rounds, by accepting the earlier and promising the later. */
  readonly isLink?: boolean;
  /** The text beside the table is about this cell, which is therefore outlined and spells out its report. */
  readonly isCited?: boolean;
  readonly blow?: RedArmyAction;
}

/**
 *  clash      chosen, although another time had been
 *  would-be   chosen, if the supposed cells are true
 *  short      not chosen even then
 *  ruled-out  it can't have been chosen, unless somebody broke a rule
 */
export type RowVerdict = 'chosen' | 'clash' | 'would-be' | 'short' | 'ruled-out';

export interface Row extends Round {
  readonly cells: readonly Cell[];
  readonly verdict?: RowVerdict | undefined;
  /** In a whole game: who found out the time from this round, and the rule that the round's officer broke. */
  readonly provers?: readonly Proposer[];
  readonly broke?: RuleId | undefined;
  /** In a whole game: the officers who acted on a time before they had proof of one. */
  readonly guessers?: readonly Proposer[];
  readonly blow?: RedArmyAction;
  /** In the consequence of a wrong answer: this round has the answer, or a later move that trusted its notebook. */
  readonly mark?: 'answer' | 'sequel' | undefined;
}

export type Table = readonly Row[];

/** Two rows share a number only after a mistake. */
export const rowKey = ({ n, value, officer }: Round): string => `${n} ${value ?? ''} ${value === null ? officer : ''}`;
export const cellKey = (round: Round, general: Acceptor): string => `${rowKey(round)} ${general}`;

export const roundOfRequest = (request: Request): Round => ({
  n: request.n,
  value: request.kind === 'accept' ? request.value : null,
  officer: request.from,
});

/** Whether all that is known of the second round is true of the first. One proposal is one round, whoever sends it. */
export function coversRound(round: Round, { n, value, officer }: Round): boolean {
  return round.n === n && (value === null ? officer === null || round.officer === officer : round.value === value);
}

export function distinctRounds(mentions: readonly Round[]): readonly Round[] {
  const vagueness = ({ value, officer }: Round): number => 2 * Number(value === null) + Number(officer === null);
  const byNumber = new Map<number, readonly Round[]>();
  for (const mention of [...mentions].sort((a, b) => vagueness(a) - vagueness(b))) {
    const rounds = byNumber.get(mention.n) ?? [];
    if (!rounds.some((round) => coversRound(round, mention))) byNumber.set(mention.n, [...rounds, mention]);
  }
  return [...byNumber].sort(([a], [b]) => a - b).flatMap(([, rounds]) => rounds);
}

export const countCells = ({ cells }: Row, ...states: readonly CellState[]): number =>
  cells.filter(({ state }) => states.includes(state)).length;

export const hasLinkCell = ({ cells }: Row): boolean => cells.some((cell) => cell.isLink);

/** A row, or a run of rows that are folded into one line. */
export type TableLine = { readonly row: Row } | { readonly folded: Table };

/** The height of a folded line, as a fraction of a row. */
const FOLD = 0.55;
/** The extra height of a row's verdict, as a fraction of a row. */
const VERDICT = 0.4;
/** The least weight of a row that has a verdict or a mistake. */
const MARKED = 2;

/**
 * Folds plain rows until the table is no more than `room` rows high. Rounds in which nobody is known to have accepted go
 * first, and lower numbers before higher ones. `more` folds that many further rows: first the marked ones, then those that
 * broke agreement, and last those that `matters` selects or in which a letter waits. The round `kept` never folds, and
 * nor does the first round that chose a time, from which all the later ones follow.
 */
export function foldRows(
  table: Table,
  room: number,
  matters: (row: Row) => boolean,
  more = 0,
  kept?: number,
): readonly TableLine[] {
  const firstChoice = table.find(({ verdict }) => verdict === 'chosen');
  function weightOf(row: Row): number {
    if (matters(row) || row.cells.some(({ request }) => request)) return MARKED + 3;
    if (row.verdict === 'clash') return MARKED + 2;
    if (row.broke !== undefined || row.cells.some((cell) => cell.isLink === true || cell.broke)) return MARKED + 1;
    return row.verdict === undefined ? Math.sign(countCells(row, 'accepted')) : MARKED;
  }
  const order = table.filter((row) => row !== firstChoice && row.n !== kept).sort((a, b) => weightOf(a) - weightOf(b));
  const hidden = new Set<Row>();
  for (const row of order) if (weightOf(row) < MARKED && heightInRows(linesOf(table, hidden)) > room) hidden.add(row);
  return linesOf(table, new Set(order.slice(0, hidden.size + more)));
}

/** The table's lines, with each run of `hidden` rows folded. */
export function linesOf(table: Table, hidden: ReadonlySet<Row>): readonly TableLine[] {
  const lines: ({ row: Row } | { folded: Row[] })[] = [];
  for (const row of table) {
    const last = lines.at(-1);
    if (!hidden.has(row)) lines.push({ row });
    else if (last !== undefined && 'folded' in last) last.folded.push(row);
    else lines.push({ folded: [row] });
  }
  return lines;
}

/** Gathers several runs of folded rows in one line, at the end. */
export function withOneFold(lines: readonly TableLine[]): readonly TableLine[] {
  const runs = lines.flatMap((line) => ('folded' in line ? [line.folded] : []));
  return runs.length < 2 ? lines : [...lines.filter((line) => 'row' in line), { folded: runs.flat() }];
}

export function heightInRows(lines: readonly TableLine[]): number {
  const isTagged = ({ verdict, broke, mark, blow }: Row): boolean =>
    (verdict ?? broke ?? mark) !== undefined || blow === 'raid';
  return lines.reduce((sum, line) => sum + ('row' in line ? 1 + VERDICT * Number(isTagged(line.row)) : FOLD), 0);
}

export const withUnknownCells = ({ n, value, officer, cells }: Row): Row => ({
  n,
  value,
  officer,
  cells: cells.map(({ general }) => ({ general, state: 'unknown' })),
});
