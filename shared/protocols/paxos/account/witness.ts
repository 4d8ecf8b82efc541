/** The few rounds and moves that prove why a game was lost. Both the sentences and the picture of “Why?” are made from them. */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { MoveRef } from '#shared/engine/replay/account.ts';
import { samePair, type Pair } from '../letters.ts';
import { rowKey, type Row, type Table } from '../table/table.ts';
import type { Account } from './account.ts';
import { ballotFor, type IndexedGame } from './ballots.ts';
import type { BrokenLink, Link } from './links.ts';
import type { LostArmy } from './lost-army.ts';
import type { Slip } from './mistakes.ts';
import type { Proposal, Split } from './split.ts';
import { votersOf, wholeGameTable } from './whole-table.ts';

/** What a step is about: the round that the table points at, and the generals whose cells it outlines in some `rounds`. */
export interface Focus {
  readonly n: number | undefined;
  readonly rounds: readonly number[];
  readonly generals: readonly Seat[];
}

interface Choice {
  readonly pair: Pair;
  readonly voters: readonly MoveRef[];
}

export type ProofStep = Focus &
  (
    | ({ readonly type: 'chosen' } & Choice)
    | { readonly type: 'nothing-chosen' }
    /** The causes that broke one link. */
    | { readonly type: 'moves'; readonly links: readonly BrokenLink[] }
    | { readonly type: 'link'; readonly link: Link }
    /** `blameless`: the stray proposal, if its officer kept the rules. `carriedInto`: the later round that took its time from a report. */
    | ({ readonly type: 'chosen-too'; readonly blameless: Proposal | null; readonly carriedInto: Pair | null } & Choice)
    | { readonly type: 'attack'; readonly failure: LostArmy }
  );

export interface Witness {
  /** Only the rounds that the steps mention, and only the causes' marks. */
  readonly table: Table;
  /** What was chosen, then each link with the moves that broke it, and what followed. */
  readonly steps: readonly ProofStep[];
}

const NO_FOCUS: Focus = { n: undefined, rounds: [], generals: [] };

/** Null unless the game has a failure that somebody or the rain caused. */
export function witnessOf(game: IndexedGame, account: Account): Witness | null {
  const { failure } = account;
  if (failure === null || failure.links.length === 0) return null;
  const until = failure.kind === 'split' ? failure.seq : Infinity;
  const [first, last] = failure.kind === 'split' ? splitEnds(game, account, failure) : attackEnds(game, failure);
  const middle = [...new Set(failure.links.map(({ link }) => link))].flatMap((link): ProofStep[] => {
    const links = failure.links.filter((one) => one.link === link);
    const focus = focusOn(game, failure, links);
    return [
      { type: 'moves', links, ...focus },
      { type: 'link', link, ...focus },
    ];
  });
  const steps = [first, ...middle, last];
  const rounds = new Set(steps.flatMap(({ n, rounds: others }) => [n ?? [], others].flat()));
  const { causes } = failure;
  const final = wholeGameTable(game, [], Infinity, rounds);
  // The cells stand as they did at the failure, but who found out is told as on every other page.
  const table = wholeGameTable(game, causes, until, rounds).map((row) => {
    const { provers } = final.find((one) => row.verdict !== undefined && rowKey(one) === rowKey(row)) ?? {};
    return provers ? { ...row, provers } : row;
  });
  return { steps, table: withGuesses(table, causes) };
}

function choiceOf(game: IndexedGame, pair: Pair, until: number): Choice & Focus {
  const { n, value } = pair;
  const voters = votersOf(game, pair).filter(({ seq }) => seq <= until);
  return { pair: { n, value }, voters, n, rounds: [n], generals: voters.map(({ seat }) => seat) };
}

function splitEnds(game: IndexedGame, { mistakes }: Account, split: Split): readonly [ProofStep, ProofStep] {
  const { kept, rival, stray, seq } = split;
  const [earlier, later] = kept.seq < rival.seq ? [kept, rival] : [rival, kept];
  const hasErred = ({ seat, n }: Proposal): boolean =>
    mistakes.some(({ by, letter }) => by === seat && letter !== undefined && 'n' in letter && letter.n === n);
  const isCarried = stray?.n !== rival.n && stray?.value === rival.value && Boolean(ballotFor(game, rival)?.report);
  return [
    { type: 'chosen', ...choiceOf(game, earlier, seq) },
    {
      type: 'chosen-too',
      ...choiceOf(game, later, seq),
      blameless: stray && stray.n !== kept.n && !hasErred(stray) ? stray : null,
      carriedInto: isCarried ? { n: rival.n, value: rival.value } : null,
    },
  ];
}

function attackEnds(game: IndexedGame, failure: LostArmy): readonly [ProofStep, ProofStep] {
  const [chosen] = game.verdict.chosen;
  return [
    chosen ? { type: 'chosen', ...choiceOf(game, chosen, Infinity) } : { type: 'nothing-chosen', ...NO_FOCUS },
    { type: 'attack', failure, ...NO_FOCUS },
  ];
}

/** A link joins two rounds through a general: the one who promised and accepted, or whose report was false or ignored. */
function focusOn(game: IndexedGame, failure: Split | LostArmy, links: readonly BrokenLink[]): Focus {
  const rounds = links.flatMap(({ slip, promised }) => {
    const other = promised ?? slip.ignored?.pair.n ?? (slip.letter?.kind === 'promise' && slip.owed?.accepted?.n);
    return [roundOf(game, slip) ?? [], other || []].flat();
  });
  const stray = failure.kind === 'split' ? (failure.stray?.n ?? []) : [];
  const generals = links.flatMap(({ slip }) => slip.ignored?.seat ?? slip.request?.to ?? []);
  // An officer may claim a round that nobody began.
  const played = [...new Set([rounds, stray].flat())].filter((n) => game.ballots.some((one) => one.n === n));
  return { n: played[0], rounds: played, generals };
}

/** An announcement or an order names no round, so it goes with its player's last proposal of that time. */
export function roundOf(
  { ballots }: IndexedGame,
  { by, seq, value, claim, request, letter }: Slip,
): number | undefined {
  const about = claim?.pair ?? request ?? letter;
  if (about !== undefined && 'n' in about) return about.n;
  return ballots.findLast((one) => one.officer === by && one.proposal?.value === value && one.seq < seq)?.n;
}

/** Marks the round whose own officer took it for chosen without proof. */
export function withGuesses(table: Table, slips: readonly Slip[]): Table {
  const isAbout = ({ n, value, officer }: Row, slip: Slip): boolean =>
    slip.severity === 'belief' &&
    slip.by === officer &&
    (slip.claim ? value !== null && samePair(slip.claim.pair, { n, value }) : slip.value === value);
  return table.map((row) => {
    const guess = slips.find((slip) => isAbout(row, slip));
    return guess ? { ...row, broke: row.broke ?? guess.rule } : row;
  });
}

export function withOutline(table: Table, { rounds, generals }: Omit<Focus, 'n'>): Table {
  return table.map((row) =>
    rounds.includes(row.n)
      ? { ...row, cells: row.cells.map((cell) => ({ ...cell, isLink: generals.includes(cell.general) })) }
      : row,
  );
}
