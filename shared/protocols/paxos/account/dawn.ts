/** What dawn shows of a finished game: its table, the move on which it turned, and how each army came by its time. */
import { acceptorOf, acceptorsOf, armyOf, proposerOf, type Seat } from '../../../engine/game/seats.ts';
import { causesIn, type Move } from '../../../engine/replay/account.ts';
import { samePair, type Pair } from '../letters.ts';
import { covers, type Round, type Table } from '../table/table.ts';
import { wholeTable } from '../table/whole.ts';
import type { Account, Army } from './account.ts';
import { ballotFor, type Ballot, type Game } from './ballots.ts';
import type { Mistake } from './mistakes.ts';

/** A general's report, which took the chosen time from one round into a later one. */
export interface Carry {
  readonly general: Move;
  readonly officer: Move;
  readonly from: Pair;
  readonly into: number;
  /** The reported proposal was chosen, so this general belongs to both majorities. */
  readonly wasChosen: boolean;
}

export interface Informed extends Army {
  /** Its officer's own proof, the move that announced the time to it, or neither. Null if it held. */
  readonly source: 'proof' | Move | 'guess' | null;
  /** One of its players claimed, announced or ordered a time without proof. */
  readonly hasErred: boolean;
}

export interface Dawn {
  readonly table: Table;
  /** The mistakes that broke agreement, or else sent an army to its loss or to the wrong time. */
  readonly culprits: readonly Mistake[];
  /** The story told its player to make them. */
  readonly isScripted: boolean;
  readonly carry: Carry | null;
  /** A proposal of another time, which some general accepted before the choice. */
  readonly overtaken: Pair | null;
  /** A general who is left with another time than the chosen one, and was never told. */
  readonly unaware: (Move & { readonly pair: Pair }) | null;
  readonly armies: readonly Informed[];
}

/** `reader` only decides between facts that explain the game equally well. */
export function dawnOf(game: Game, account: Account, reader: Seat | null = null): Dawn {
  const plain = wholeTable(game, account.mistakes);
  const [[chosen], culprits] = [account.chosen, culpritsIn(account)];
  const carry = account.outcome === 'consensus' ? carryIn(game, account, reader) : null;
  const table = account.outcome === 'broken' ? withOverlap(plain) : carry === null ? plain : withCarry(plain, carry);
  const lost = table.findLast(
    ({ n, value, cells }) =>
      n < (chosen?.n ?? 0) && value !== chosen?.value && cells.some(({ state }) => state === 'accepted'),
  );
  return {
    table,
    culprits,
    // The only scene that lets this rule be broken also orders it.
    isScripted:
      account.isScene && culprits.length > 0 && culprits.every(({ by, rule }) => by === 'P1' && rule === 'O4'),
    carry,
    overtaken: lost?.value ? { n: lost.n, value: lost.value } : null,
    unaware: account.outcome === 'consensus' ? unawareIn(game) : null,
    armies: account.armies.map((army) => ({
      ...army,
      source: sourceOf(game, table, army),
      hasErred: account.mistakes.some(({ by, severity }) => severity === 'belief' && partiesOf(army.army).includes(by)),
    })),
  };
}

const partiesOf = (army: number): readonly string[] => [acceptorOf(army), proposerOf(army), `army ${army}`];

function culpritsIn(account: Account): readonly Mistake[] {
  const { outcome, blame, mistakes, armies, chosen, attacked } = account;
  if (blame.some(({ world }) => world)) return [];
  if (outcome === 'broken') return mistakes.filter(({ seq }) => causesIn(account).some((one) => one.seq === seq));
  const stray = armies.filter(
    ({ value, basis }) => value !== null && (value !== chosen[0]?.value || (attacked === null && basis === 'guess')),
  );
  return [...new Set(stray.map(({ value }) => value))].flatMap(
    (time) => mistakes.find(({ severity, value }) => severity === 'belief' && value === time) ?? [],
  );
}

/** Prefers a round whose officer gave way, then one that saved a choice, and then the reader's. */
function carryIn(game: Game, { chosen, mistakes }: Account, reader: Seat | null): Carry | null {
  const isFair = (seq: number): boolean => mistakes.every((one) => one.seq !== seq);
  const carries = game.ballots.flatMap(({ officer, n, proposal, report, gaveUp }: Ballot) => {
    const from = report?.letter.accepted;
    if (!report || !from || !proposal || from.value !== chosen[0]?.value) return [];
    if (!isFair(report.sent) || !isFair(proposal.seq) || ballotFor(game, from) === undefined) return [];
    const wasChosen = chosen.some((pair) => samePair(pair, from));
    const general = { seat: report.letter.from, seq: report.sent };
    const weight =
      4 * Number(gaveUp !== null) +
      2 * Number(wasChosen) +
      Number([officer, general.seat].some((one) => one === reader));
    return [{ weight, carry: { general, officer: { seat: officer, seq: proposal.seq }, from, into: n, wasChosen } }];
  });
  return carries.toSorted((a, b) => b.weight - a.weight)[0]?.carry ?? null;
}

function linked(table: Table, rounds: readonly Round[], generals: readonly Seat[]): Table {
  return table.map((row) =>
    rounds.some((round) => covers(row, round))
      ? { ...row, cells: row.cells.map((cell) => ({ ...cell, isLink: generals.includes(cell.general) })) }
      : row,
  );
}

function withCarry(table: Table, { general, from, into }: Carry): Table {
  const rounds = [from.n, into].map((n) => ({ n, value: from.value, officer: null }));
  return linked(table, rounds, [general.seat]);
}

/** Those who accepted the lower of two clashing choices and promised the higher should have kept the two alike. */
function withOverlap(table: Table): Table {
  const [lower, ...others] = table.filter(({ verdict }) => verdict !== undefined);
  const higher = others.find(({ value }) => value !== lower?.value);
  if (lower === undefined || higher === undefined) return table;
  const both = lower.cells.filter(({ state }, i) => state === 'accepted' && higher.cells[i]?.promise !== undefined);
  return linked(
    table,
    [lower, higher],
    both.map(({ general }) => general),
  );
}

function unawareIn({ index, verdict }: Game): Dawn['unaware'] {
  const stale = acceptorsOf(index.header.armies).flatMap((seat) => {
    const last = index.seen.findLast(
      ({ event, vote }) => vote !== null && event.type === 'answered' && event.by === seat,
    );
    const isUnaware = last?.vote && last.vote.value !== verdict.chosen[0]?.value && verdict.told[seat] === null;
    return isUnaware ? [{ seat, seq: last.event.seq, pair: last.vote }] : [];
  });
  return stale[0] ?? null;
}

function sourceOf({ trails }: Game, table: Table, { army, value, basis }: Army): Informed['source'] {
  if (value === null) return null;
  if (basis === 'guess') return 'guess';
  if (table.some((row) => row.value === value && row.provers?.includes(proposerOf(army)))) return 'proof';
  const [news] = trails
    .filter(({ letter }) => letter.kind === 'announce' && letter.value === value)
    .filter(
      ({ letter, arrived }) => arrived !== undefined && armyOf(letter.to) === army && armyOf(letter.from) !== army,
    )
    .sort((a, b) => (a.arrived ?? 0) - (b.arrived ?? 0));
  // Otherwise the army has only its own officer's word.
  return news === undefined ? 'guess' : { seat: news.letter.from, seq: news.sent };
}
