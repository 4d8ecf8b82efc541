/** Where the red army struck: with its trick in a battle of a set, or with each move of a friend who commanded it. */
import { redMoveIn } from '#shared/engine/game/commands.ts';
import { acceptorsOf, isProposer, type Acceptor, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import { seatingAt, type Account } from '#shared/engine/replay/account.ts';
import type { Trail } from '#shared/engine/replay/letter-trails.ts';
import { isRequest, type Letter } from '../letters.ts';
import type { GameHeader } from '../play/header.ts';
import type { RedArmyAction, Table, TrickAction } from '../table/table.ts';
import type { IndexedGame } from './ballots.ts';

/** What the red army's trick did to one round. */
export interface Strike {
  readonly blow: TrickAction;
  readonly n: number;
  readonly officer: Proposer;
  /** The generals whose letters or camps were hit, in the order of their armies. A raid may hit the officer alone. */
  readonly generals: readonly Acceptor[];
  /** One letter for each of those generals. Empty for a raid. */
  readonly letters: readonly Letter[];
  readonly seq: number;
}

/** A letter that a trick hit. */
interface HitLetter extends Pick<Strike, 'blow' | 'n' | 'officer' | 'seq'> {
  readonly general: Acceptor;
  readonly letter: Letter;
}

/**
 * Null outside a set, and if the battle ended before the trick. If the trick hit several rounds, prefers one in which it
 * hit a person. It doesn't depend on the reader, because friends compare their screens.
 */
export function trickStrikeIn(game: IndexedGame, account: Pick<Account, 'seatings'>): Strike | null {
  const { trails, index } = game;
  const hits = (
    blow: TrickAction,
    kind: Letter['kind'],
    isHit: (trail: Trail<Letter>) => boolean,
  ): readonly HitLetter[] =>
    trails.flatMap((trail) => {
      const { letter, sent: seq } = trail;
      if (letter.kind === 'announce' || letter.kind !== kind || !isHit(trail)) return [];
      const [officer, general] = isRequest(letter) ? [letter.from, letter.to] : [letter.to, letter.from];
      return { blow, n: letter.n, officer, general, letter, seq };
    });
  const hitsPerson = ({ officer, general, seq }: HitLetter): boolean =>
    [officer, general].some((seat) => seatingAt(account, { seat, seq })?.player);
  function felt(all: readonly HitLetter[]): Strike | null {
    const first = all.find(hitsPerson) ?? all[0];
    if (first === undefined) return null;
    const { blow, n, officer, seq } = first;
    const alike = acceptorsOf(index.header.armies).flatMap(
      (general) => all.find((one) => one.blow === blow && one.n === n && one.general === general) ?? [],
    );
    return {
      blow,
      n,
      officer,
      seq,
      generals: alike.map((one) => one.general),
      letters: alike.map((one) => one.letter),
    };
  }
  const isCopied = ({ again }: Trail): boolean => again !== undefined;
  const isLost = ({ arrived, captured }: Trail): boolean => arrived === undefined && captured !== undefined;

  switch ((index.header as Partial<GameHeader>).ambush?.trick) {
    case 'delay':
      return felt(hits('late', 'accept', (trail) => isOvertaken(game, trail)));
    case 'copy':
      return felt(hits('copied-promise', 'promise', isCopied)) ?? felt(hits('copied-proposal', 'accept', isCopied));
    case 'capture':
      return felt([...hits('lost-acceptance', 'accepted', isLost), ...hits('lost-prepare', 'prepare', isLost)]);
    case 'raid':
      return raidIn(game);
    default:
      return null;
  }
}

/** Whether a request arrived after its general had promised a higher number. */
function isOvertaken({ trails }: IndexedGame, { letter: late, arrived = 0 }: Trail<Letter>): boolean {
  return trails.some(
    ({ letter, sent }) =>
      letter.kind === 'promise' && letter.from === late.to && isRequest(late) && letter.n > late.n && sent < arrived,
  );
}

function raidIn({ index, ballots }: IndexedGame): Strike | null {
  const raids = index.events.flatMap((event) => (event.type === 'crashed' ? event : []));
  const { seat, seq = 0 } = raids.find((one) => isProposer(one.seat)) ?? {};
  const round = ballots.findLast(
    ({ officer, proposal }) => officer === seat && proposal !== null && proposal.seq < seq,
  );
  const generals = acceptorsOf(index.header.armies).filter((general) => raids.some((one) => one.seat === general));
  return round ? { blow: 'raid', n: round.n, officer: round.officer, generals, letters: [], seq } : null;
}

/** One move by a friend who commands the red army. */
export type CommanderMove = { readonly seq: number } & (
  | { readonly move: 'raid'; readonly seat: Seat }
  | { readonly move: 'capture' | 'hold' | 'copy'; readonly letter: Letter }
);

export function commanderMovesIn({ index, trails }: IndexedGame): readonly CommanderMove[] {
  return index.events.flatMap((event): CommanderMove | [] => {
    const move = redMoveIn(event);
    const { seq } = event;
    if (move === null) return [];
    if (move === 'raid') return event.type === 'crashed' ? { move, seq, seat: event.seat } : [];
    const letter = trails.find((one) => 'letter' in event && one.letter.id === event.letter)?.letter;
    return letter ? { move, seq, letter } : [];
  });
}

/** The cell of the table of rounds that a red army's action hit. Without a general, it is the whole row. */
export interface TableHit extends Pick<Strike, 'n' | 'officer'> {
  readonly general: Acceptor | null;
  readonly blow: RedArmyAction;
}

/** A trick hits its whole round, and the cell of each of its generals. */
export const tableHitsOfTrick = ({ blow, n, officer, generals }: Strike): readonly TableHit[] =>
  [null, ...generals].map((general) => ({ blow, n, officer, general }));

/** A raid hits the latest round, or its officer's. Null for an announcement, and for a raid before any round. */
export function tableHitOf({ ballots }: IndexedGame, sortie: CommanderMove): TableHit | null {
  if (sortie.move === 'raid') {
    const { seat, seq } = sortie;
    const general = isProposer(seat) ? null : seat;
    const round = ballots.findLast((one) => one.seq < seq && (general !== null || one.officer === seat));
    return round ? { blow: 'raid', n: round.n, officer: round.officer, general } : null;
  }
  const { move, letter } = sortie;
  if (letter.kind === 'announce') return null;
  const [officer, general] = isRequest(letter) ? [letter.from, letter.to] : [letter.to, letter.from];
  return { blow: { move, kind: letter.kind }, n: letter.n, officer, general };
}

/** Marks hits on the table, the last one for each cell. */
export function withHits(table: Table, hits: readonly TableHit[]): Table {
  return table.map((row) => {
    const own = hits.filter(({ n, officer }) => n === row.n && officer === row.officer);
    if (own.length === 0) return row;
    const cells = row.cells.map((cell) => {
      const blow = own.findLast(({ general }) => general === cell.general)?.blow;
      return blow === undefined ? cell : { ...cell, blow };
    });
    const blow = own.findLast(({ general }) => general === null)?.blow;
    return { ...row, cells, ...(blow !== undefined && { blow }) };
  });
}
