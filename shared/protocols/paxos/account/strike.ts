/** Where the red army's trick struck in a battle of a set. */
import { isProposer, type Acceptor, type Proposer, type Seat } from '../../../engine/game/seats.ts';
import type { Trail } from '../../../engine/replay/letter-trails.ts';
import { isRequest, type Letter } from '../letters.ts';
import type { GameHeader } from '../play/header.ts';
import type { Blow, Table } from '../table/table.ts';
import type { Game } from './ballots.ts';

export interface Strike {
  readonly blow: Blow;
  /** The round that it hit, and the general whose letter or camp that was. A raid may hit the officer alone. */
  readonly n: number;
  readonly officer: Proposer;
  readonly general: Acceptor | null;
  readonly seq: number;
}

/** Null outside a set, and if the battle ended before the trick. Of several blows, the reader is shown one that they felt. */
export function strikeIn(game: Game, reader: Seat | null): Strike | null {
  const { trails, index } = game;
  const hits = (blow: Blow, kind: Letter['kind'], isHit: (trail: Trail<Letter>) => boolean): readonly Strike[] =>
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
function isOvertaken({ trails }: Game, { letter: late, arrived = 0 }: Trail<Letter>): boolean {
  return trails.some(
    ({ letter, sent }) =>
      letter.kind === 'promise' && letter.from === late.to && isRequest(late) && letter.n > late.n && sent < arrived,
  );
}

function raidIn({ index, ballots }: Game, reader: Seat | null): Strike | null {
  const raids = index.events.flatMap((event) => (event.type === 'crashed' ? event : []));
  const { seat, seq = 0 } = raids.find((one) => isProposer(one.seat)) ?? {};
  const round = ballots.findLast(
    ({ officer, proposal }) => officer === seat && proposal !== null && proposal.seq < seq,
  );
  const generals = raids.flatMap((one) => (isProposer(one.seat) ? [] : one.seat));
  const general = generals.find((one) => one === reader) ?? generals[0] ?? null;
  return round ? { blow: 'raid', n: round.n, officer: round.officer, general, seq } : null;
}

export function withStrike(table: Table, strike: Strike | null): Table {
  return table.map((row) => {
    if (row.n !== strike?.n || row.officer !== strike.officer) return row;
    const { blow, general } = strike;
    return { ...row, blow, cells: row.cells.map((cell) => (cell.general === general ? { ...cell, blow } : cell)) };
  });
}
