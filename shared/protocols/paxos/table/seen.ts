/** The table as one player sees it. It is computed from their view alone, without the letters that a raid has destroyed. */
import { acceptorsOf, armyOf, isAcceptor, quorumOf, type Acceptor } from '#shared/engine/game/seats.ts';
import type { Received } from '#shared/engine/game/view.ts';
import { isRequest, samePair, type Letter, type Pair, type Reply, type Request } from '../letters.ts';
import type { PlayerView } from '../play/view.ts';
import { valuesAllowedBy, allowsValue } from '../safe-values.ts';
import { cellKey, countCells, coversRound, roundOfRequest, distinctRounds } from './table.ts';
import type { Cell, CellState, Round, Row, RowVerdict, Table } from './table.ts';

/** How much a table works out for its reader. Each level adds to the one before, and supposing needs `inferences`. */
export type Detail = 'letters' | 'inferences' | 'verdicts';

/** `supposed` has the keys of the cells that the player imagines as accepted. */
export function playerTable(view: PlayerView, detail: Detail, supposed: ReadonlySet<string> = new Set()): Table {
  const rows = isAcceptor(view.seat) ? generalsRows(view, detail) : officersRows(view, detail);
  if (detail === 'letters') return rows;
  return rows.map((plain) => {
    const cells = plain.cells.map((cell): Cell => {
      const isSupposed = maySuppose(view, plain, cell) && supposed.has(cellKey(plain, cell.general));
      return isSupposed ? { ...cell, state: 'supposed' } : cell;
    });
    const row = { ...plain, cells };
    return { ...row, verdict: verdictOn(view, row, rows, detail) };
  });
}

/**
 * Whether the player may imagine this cell as accepted. An officer may do so only in their own rounds and lower ones,
 * because no other affects what they may propose. Once they have proposed, other times no longer matter. In a shared
 * tent, they would have seen their own general accept.
 */
export function maySuppose(
  { seat, header, proposer, sent }: PlayerView,
  round: Round,
  { general, state }: Cell,
): boolean {
  const isInTent = header.tent === 'shared' && armyOf(general) === armyOf(seat);
  const hasBearing = round.value !== null && (round.n < proposer.highest || round.officer === seat);
  const isTooLate = sent.some(
    (one) => one.kind === 'accept' && one.n === proposer.highest && one.value !== round.value,
  );
  return hasBearing && !isTooLate && !isInTent && (state === 'unknown' || state === 'supposed');
}

/** Whether an officer's letters leave it open that this proposal was chosen. */
export function mayHaveBeenChosen(view: PlayerView, pair: Pair): boolean {
  const keys = acceptorsOf(view.header.armies).map((general) => cellKey(unnamed(pair), general));
  const table = playerTable(view, 'inferences', new Set(keys));
  return table.some((row) => coversRound(row, unnamed(pair)) && row.verdict === 'would-be');
}

function verdictOn(view: PlayerView, row: Row, rows: Table, detail: Detail): RowVerdict | undefined {
  const quorum = quorumOf(view.header.armies);
  if (detail === 'verdicts' && countCells(row, 'accepted') >= quorum) return 'chosen';
  if (countCells(row, 'supposed') === 0) return undefined;
  if (isRuledOut(view, row, rows)) return 'ruled-out';
  return countCells(row, 'accepted', 'supposed') >= quorum ? 'would-be' : 'short';
}

/** Once a time is chosen, every higher-numbered proposal carries it, and every later majority of promises allows it. */
function isRuledOut({ proposer, header }: PlayerView, { n, value }: Row, rows: Table): boolean {
  const quorum = quorumOf(header.armies);
  return (
    rows.some((row) => row.n > n && row.value !== null && row.value !== value) ||
    [...proposer.promises].some(
      ([later, reports]) =>
        later > n && reports.size >= quorum && !allowsValue(valuesAllowedBy(reports, quorum), value ?? ''),
    )
  );
}

const unnamed = ({ n, value }: Pair | { n: number; value: null }): Round => ({ n, value, officer: null });

/** An officer who shares a tent sees their general's acceptances too, without a letter. */
function hasEvidence({ knowledge }: PlayerView, { n, value }: Round, general: Acceptor): boolean {
  const armies = value === null ? 0 : (knowledge.evidence.get(n)?.get(value) ?? 0);
  return (armies & (1 << (armyOf(general) - 1))) !== 0;
}

function officersRows(view: PlayerView, detail: Detail): Table {
  const requests = view.sent.filter(isRequest);
  const replies = [...view.received.values()].filter((one): one is Received<Reply> => 're' in one.letter);
  const rounds = distinctRounds([
    ...requests.map(roundOfRequest),
    ...[...view.knowledge.evidence].flatMap(([n, values]) => [...values.keys()].map((value) => unnamed({ n, value }))),
    ...replies.flatMap(({ letter }) =>
      letter.kind === 'reject' && letter.promised > letter.n ? unnamed({ n: letter.promised, value: null }) : [],
    ),
  ]);
  return rounds.map((round) => ({
    ...round,
    cells: acceptorsOf(view.header.armies).map((general) => {
      const theirs = replies.filter(({ letter }) => letter.from === general);
      const own = requests.filter((request) => request.to === general && coversRound(round, roundOfRequest(request)));
      const cell = round.officer === null ? hearsay(round, general, theirs) : answered(round, general, own, theirs);
      if (hasEvidence(view, round, general)) return { ...cell, state: 'accepted' };
      const hasPassed = detail !== 'letters' && cell.state === 'unknown' && theirs.some(passes(round));
      return hasPassed ? { ...cell, state: 'passed' } : cell;
    }),
  }));
}

/** A general's cell in another officer's round. It is known only if a refusal names that round's number as promised. */
function hearsay({ n, value }: Round, general: Acceptor, replies: readonly Received<Reply>[]): Cell {
  const isNamed = replies.some(({ letter }) => letter.kind === 'reject' && letter.promised === n);
  return { general, state: isNamed && value === null ? 'promised' : 'unknown', ...(isNamed && { promise: {} }) };
}

function answered(
  round: Round,
  general: Acceptor,
  requests: readonly Request[],
  all: readonly Received<Reply>[],
): Cell {
  const replies = all.filter(({ letter }) => requests.some(({ id }) => id === letter.re));
  const arrivalsOf = (kind: Reply['kind']): number =>
    replies.reduce((sum, { letter, arrivals }) => sum + (letter.kind === kind ? arrivals : 0), 0);
  const isProposed = round.value !== null;
  const promise = promiseAmong(replies.map(({ letter }) => letter));
  const cell = { general, promise, arrivals: arrivalsOf(isProposed ? 'accepted' : 'promise') };
  if (!isProposed && promise !== undefined) return { ...cell, state: 'promised' };
  if (arrivalsOf('reject') > 0) return { ...cell, state: 'refused' };
  return { ...cell, state: requests.some(({ kind }) => !isProposed || kind === 'accept') ? 'unknown' : 'unasked' };
}

/** Whether a reply shows that the general never accepts this round. A refusal doesn't: they may have accepted an earlier copy. */
const passes =
  ({ n, value }: Round) =>
  ({ letter }: Received<Reply>): boolean =>
    value !== null && letter.kind === 'promise' && letter.n > n && (letter.accepted?.n ?? 0) <= n;

function promiseAmong(letters: readonly Letter[]): Cell['promise'] {
  const promise = letters.findLast((letter) => letter.kind === 'promise');
  return promise && { report: promise.accepted };
}

function generalsRows(view: PlayerView, detail: Detail): Table {
  const { seat, header, notebook } = view;
  const requests = [...view.received.values()].filter((one): one is Received<Request> => isRequest(one.letter));
  const asked = requests.map(({ letter }) => roundOfRequest(letter));
  // After a raid, a late prepare may be the only letter left of the round in the notebook.
  const officer = asked.find(({ n }) => n === notebook.accepted?.n)?.officer ?? null;
  const rounds = distinctRounds([
    ...asked,
    ...(notebook.accepted === null ? [] : [{ ...unnamed(notebook.accepted), officer }]),
    ...(notebook.promised === 0 ? [] : [unnamed({ n: notebook.promised, value: null })]),
  ]);
  return rounds.map((round) => ({
    ...round,
    cells: acceptorsOf(header.armies).map((general): Cell => {
      if (general !== seat) return { general, state: 'unknown' };
      const own = requests.filter(({ letter }) => coversRound(round, roundOfRequest(letter)));
      const isShut = detail !== 'letters' && round.n < notebook.promised;
      return { ...ownCell(view, round, general, own), shutBy: isShut ? notebook.promised : undefined };
    }),
  }));
}

function ownCell(view: PlayerView, round: Round, general: Acceptor, requests: readonly Received<Request>[]): Cell {
  const { sent, notebook } = view;
  const { n, value } = round;
  // A reply from before a raid is forgotten, even if a copy of its request arrives again.
  const repliesTo = ({ letter, after }: Received<Request>): readonly Letter[] =>
    sent.slice(after).filter((one) => 're' in one && one.re === letter.id);
  const latest = requests.filter(({ letter }) => value === null || letter.kind === 'accept');
  const kinds = latest.flatMap(repliesTo).map(({ kind }) => kind);
  const request = requests.find(({ answered: isAnswered }) => !isAnswered)?.letter;
  const isWritten = value !== null && samePair(notebook.accepted, { n, value });
  const states: readonly (readonly [CellState, boolean])[] = [
    ['accepted', isWritten || kinds.includes('accepted') || hasEvidence(view, round, general)],
    ['promised', kinds.includes('promise') || (requests.length === 0 && notebook.promised === n)],
    ['refused', kinds.includes('reject')],
  ];
  return {
    general,
    state: states.find(([, holds]) => holds)?.[0] ?? 'unread',
    promise: promiseAmong(requests.flatMap(repliesTo)),
    arrivals: Math.max(0, ...latest.map(({ arrivals }) => arrivals)),
    request,
  };
}
