/** Where the red army struck: with its trick in a battle of a set, or with each move of a friend who commanded it. */
import { redMoveIn } from '../../../engine/game/commands.ts';
import { isProposer, type Acceptor, type Proposer, type Seat } from '../../../engine/game/seats.ts';
import type { Trail } from '../../../engine/replay/letter-trails.ts';
import { isRequest, type Letter } from '../letters.ts';
import type { GameHeader } from '../play/header.ts';
import type { RedArmyAction, Table, TrickAction } from '../table/table.ts';
import type { IndexedGame } from './ballots.ts';

export interface Strike {
  readonly blow: TrickAction;
  /** The round that it hit, and the general whose letter or camp that was. A raid may hit the officer alone. */
  readonly n: number;
  readonly officer: Proposer;
  readonly general: Acceptor | null;
  readonly seq: number;
}

/** Null outside a set, and if the battle ended before the trick. If the trick hit several times, prefers a hit on the reader. */
export function trickStrikeIn(game: IndexedGame, reader: Seat | null): Strike | null {
  const { trails, index } = game;
  const hits = (blow: TrickAction, kind: Letter['kind'], isHit: (trail: Trail<Letter>) => boolean): readonly Strike[] =>
    trails.flatMap((trail) => {
      const { letter, sent: seq } = trail;
      if (letter.kind === 'announce' || letter.kind !== kind || !isHit(trail)) return [];
      const [officer, general] = isRequest(letter) ? [letter.from, letter.to] : [letter.to, letter.from];
      return { blow, n: letter.n, officer, general, seq };
    });
  const felt = (strikes: readonly Strike[]): Strike | null =>
    strikes.find(({ officer, general }) => officer === reader || general === reader) ?? strikes[0] ?? null;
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
      return raidIn(game, reader);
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

function raidIn({ index, ballots }: IndexedGame, reader: Seat | null): Strike | null {
  const raids = index.events.flatMap((event) => (event.type === 'crashed' ? event : []));
  const { seat, seq = 0 } = raids.find((one) => isProposer(one.seat)) ?? {};
  const round = ballots.findLast(
    ({ officer, proposal }) => officer === seat && proposal !== null && proposal.seq < seq,
  );
  const generals = raids.flatMap((one) => (isProposer(one.seat) ? [] : one.seat));
  const general = generals.find((one) => one === reader) ?? generals[0] ?? null;
  return round ? { blow: 'raid', n: round.n, officer: round.officer, general, seq } : null;
}

/** One move by a friend who commands the red army. */
export type CommanderMove = { readonly seq: number } & (
  | { readonly move: 'raid'; readonly seat: Seat }
  | { readonly move: 'capture' | 'hold' | 'copy'; readonly letter: Letter }
);

export function commanderMovesIn({ index, trails }: IndexedGame): readonly CommanderMove[] {
  return index.events.flatMap((event): CommanderMove | [] => {
    const [move, { seq }] = [redMoveIn(event), event];
    if (move === null) return [];
    if (move === 'raid') return event.type === 'crashed' ? { move, seq, seat: event.seat } : [];
    const letter = trails.find((one) => 'letter' in event && one.letter.id === event.letter)?.letter;
    return letter ? { move, seq, letter } : [];
  });
}

/** The cell of the table of rounds that a red army's action hit. Without a general, it is the whole row. */
export type TableHit = Pick<Strike, 'n' | 'officer' | 'general'> & { readonly blow: RedArmyAction };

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

/** Marks hits on the table, the last one for each cell. `isTrick`: a trick's hit on a general also marks the whole round. */
export function withHits(table: Table, hits: readonly TableHit[], isTrick: boolean): Table {
  return table.map((row) => {
    const own = hits.filter(({ n, officer }) => n === row.n && officer === row.officer);
    if (own.length === 0) return row;
    const cells = row.cells.map((cell) => {
      const blow = own.findLast(({ general }) => general === cell.general)?.blow;
      return blow === undefined ? cell : { ...cell, blow };
    });
    const blow = own.findLast(({ general }) => isTrick || general === null)?.blow;
    return { ...row, cells, ...(blow !== undefined && { blow }) };
  });
}
