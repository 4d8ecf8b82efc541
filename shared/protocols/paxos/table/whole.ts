/** The table of a whole record, with nothing left in the fog. */
import {
  acceptorOf,
  acceptorsOf,
  armyOf,
  proposersOf,
  type Acceptor,
  type Proposer,
  type Seat,
} from '../../../engine/game/seats.ts';
import type { Move } from '../../../engine/replay/account.ts';
import { arrivedBy, type Trail } from '../../../engine/replay/letter-trails.ts';
import type { Game } from '../account/ballots.ts';
import type { Mistake } from '../account/mistakes.ts';
import { isRequest, samePair, voteIn, type Letter, type Pair, type Request } from '../letters.ts';
import { covers, roundOf, roundsIn, type Cell, type CellState, type Round, type Table } from './table.ts';

/** The game as it stood after the event `until`. */
export function wholeTable(game: Game, mistakes: readonly Mistake[], until = Infinity): Table {
  const { index, verdict } = game;
  const trails = game.trails.filter(({ sent }) => sent <= until);
  const requests = trails.filter((trail): trail is Trail<Request> => isRequest(trail.letter));
  const made = mistakes.filter(({ seq, severity }) => seq <= until && severity === 'unsafe');
  const placed = made.map((mistake) => ({ ...mistake, re: requestBehind(game, mistake) }));
  return roundsIn(requests.map(({ letter }) => roundOf(letter))).map((round, place) => {
    const own = requests.filter(({ letter }) => covers(round, roundOf(letter)));
    const replies = trails.filter(({ letter }) => 're' in letter && own.some((one) => one.letter.id === letter.re));
    const chosen = verdict.chosen.find(({ n, value, seq }) => n === round.n && value === round.value && seq <= until);
    const voters = votersOf(game, round).flatMap(({ seat, seq }) => (seq <= until ? seat : []));
    const proposedAt = own.find(({ letter }) => letter.kind === 'accept')?.sent;
    const cells = acceptorsOf(index.header.armies).map((general) => {
      const exchange = {
        requests: own.filter(({ letter }) => letter.to === general),
        replies: replies.filter(({ letter }) => letter.from === general),
        hasAccepted: voters.includes(general),
      };
      const broke = placed.find(
        ({ by, re }) => by === general && (re === undefined ? place === 0 : own.some(({ letter }) => letter.id === re)),
      )?.rule;
      return { ...cellOf(general, exchange, proposedAt, until), broke };
    });
    return {
      ...round,
      // A proposal that two officers sent is neither's, or one of them would bear the other's mistake.
      officer: own.every(({ letter }) => letter.from === round.officer) ? round.officer : null,
      cells,
      broke: made.find(({ seq }) => own.some(({ sent }) => sent === seq))?.rule,
      ...(chosen && {
        verdict: chosen.value === verdict.chosen[0]?.value ? 'chosen' : 'clash',
        provers: proversOf(game, chosen, voters, until),
      }),
    };
  });
}

/** The generals who accepted a round's proposal, in the order of their armies, each with the move that first did so. */
export function votersOf({ index }: Game, { n, value }: Pick<Round, 'n' | 'value'>): readonly Move[] {
  const votes = index.seen.flatMap(({ event, vote }) =>
    event.type === 'answered' && vote?.n === n && vote.value === value ? [{ seat: event.by, seq: event.seq }] : [],
  );
  return acceptorsOf(index.header.armies).flatMap((general) => votes.find(({ seat }) => seat === general) ?? []);
}

/** The id of the request that a general's mistake answered. A write by itself goes with the last answer, whose entry it spoilt. */
function requestBehind({ index }: Game, { by, seq }: Mistake): string | undefined {
  const answered = index.events.flatMap((event) =>
    event.type === 'answered' && event.by === by && event.seq <= seq ? event.re : [],
  );
  return answered.findLast((id) => index.drawing.posted.get(id)?.letter.kind !== 'announce');
}

/** What passed between a round's officer and one general. */
interface Exchange {
  readonly requests: readonly Trail<Request>[];
  readonly replies: readonly Trail<Letter>[];
  readonly hasAccepted: boolean;
}

function cellOf(general: Acceptor, exchange: Exchange, proposedAt: number | undefined, until: number): Cell {
  const { requests, replies, hasAccepted } = exchange;
  const sent = (kind: Letter['kind']): readonly Trail<Letter>[] => replies.filter(({ letter }) => letter.kind === kind);
  // A promise that arrived after the proposal had no part in it.
  const counted = sent('promise').findLast((trail) => proposedAt === undefined || arrivedBy(trail, proposedAt))?.letter;
  const promise = counted?.kind === 'promise' ? { report: counted.accepted } : undefined;
  const agreed = (state: 'accepted' | 'promised', letters: readonly Trail<Letter>[]): Cell => {
    const fate = fateOf(letters, until);
    const reply = fate === 'delayed' ? fate : fate === 'captured' || fate === 'burnt' ? 'captured' : undefined;
    return { general, state, promise, reply };
  };
  if (hasAccepted) return agreed('accepted', sent('accepted'));
  const proposals = requests.filter(({ letter }) => letter.kind === 'accept');
  if (proposals.length === 0 && sent('promise').length > 0) return agreed('promised', sent('promise'));
  const latest = proposals.length === 0 ? requests : proposals;
  const isRefused = sent('reject').some(({ letter }) =>
    latest.some((one) => 're' in letter && one.letter.id === letter.re),
  );
  const isBurnt = latest.length > 0 && latest.every(({ raided = Infinity }) => raided < until);
  return { general, promise, state: isRefused ? 'refused' : isBurnt ? 'burnt' : fateOf(latest, until) };
}

/** The best that became of any of these letters. One that is still to arrive or to be captured is `unknown`. */
function fateOf(trails: readonly Trail<Letter>[], until: number): CellState {
  if (trails.length === 0) return 'unasked';
  if (trails.some((trail) => arrivedBy(trail, until))) return 'unread';
  const ends = trails.map(({ arrived, captured, raided }) => arrived ?? captured ?? raided);
  if (ends.some((seq) => seq !== undefined && seq > until)) return 'unknown';
  if (ends.includes(undefined)) return 'delayed';
  return trails.some(({ captured }) => captured !== undefined) ? 'captured' : 'burnt';
}

/** A proof that is completed after its officer already knew the time tells them nothing. */
function proversOf(game: Game, pair: Pair, voters: readonly Seat[], until: number): readonly Proposer[] {
  const { armies, tent } = game.index.header;
  const evidence = game.trails.filter((trail) => samePair(voteIn(trail.letter), pair));
  return proposersOf(armies).filter((officer) => {
    const known = game.verdict.knows[officer];
    const by = Math.min(until, known?.value === pair.value ? known.seq : Infinity);
    const written = evidence.flatMap((one) => (one.letter.to === officer && arrivedBy(one, by) ? one.letter.from : []));
    const watched = voters.filter((general) => tent === 'shared' && general === acceptorOf(armyOf(officer)));
    return new Set([...written, ...watched]).size >= game.quorum;
  });
}
