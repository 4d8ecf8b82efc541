/** The table of a whole record, with nothing left in the fog. */
import { acceptorsOf, proposersOf, type Acceptor, type Proposer } from '../../../engine/game/seats.ts';
import { arrivedBy, type Trail } from '../../../engine/replay/letter-trails.ts';
import { nthProof, type Game } from '../account/ballots.ts';
import type { Mistake } from '../account/mistakes.ts';
import { isRequest, samePair, voteIn, type Letter, type Pair, type Request } from '../letters.ts';
import { covers, roundOf, roundsIn, type Cell, type CellState, type Round, type Table } from './table.ts';

/** The game as it stood after the event `until`. */
export function wholeTable(game: Game, mistakes: readonly Mistake[], until = Infinity): Table {
  const { index, verdict } = game;
  const trails = game.trails.filter(({ sent }) => sent <= until);
  const requests = trails.filter((trail): trail is Trail<Request> => isRequest(trail.letter));
  const votes = index.seen.flatMap(({ event, vote }) =>
    vote !== null && event.type === 'answered' && event.seq <= until ? [{ ...vote, by: event.by }] : [],
  );
  const made = mistakes.filter(({ seq }) => seq <= until);
  return roundsIn(requests.map(({ letter }) => roundOf(letter))).map((round) => {
    const own = requests.filter(({ letter }) => covers(round, roundOf(letter)));
    const replies = trails.filter(({ letter }) => 're' in letter && own.some((one) => one.letter.id === letter.re));
    const isRound = (pair: Pair): boolean => pair.n === round.n && pair.value === round.value;
    const chosen = verdict.chosen.find((pair) => isRound(pair) && pair.seq <= until);
    const proposedAt = own.find(({ letter }) => letter.kind === 'accept')?.sent;
    const cells = acceptorsOf(index.header.armies).map((general) => {
      const exchange = {
        requests: own.filter(({ letter }) => letter.to === general),
        replies: replies.filter(({ letter }) => letter.from === general),
        hasAccepted: votes.some((vote) => vote.by === general && isRound(vote)),
      };
      const moves = [...exchange.requests.map(({ answered }) => answered), ...exchange.replies.map(({ sent }) => sent)];
      const broke = made.find(({ seq }) => moves.includes(seq))?.rule;
      return { ...cellOf(round, general, exchange, proposedAt, until), broke };
    });
    return {
      ...round,
      cells,
      broke: made.find(({ seq }) => own.some(({ sent }) => sent === seq))?.rule,
      ...(chosen && {
        verdict: chosen.value === verdict.chosen[0]?.value ? 'chosen' : 'clash',
        provers: proversOf(game, chosen, until),
      }),
    };
  });
}

/** What passed between a round's officer and one general. */
interface Exchange {
  readonly requests: readonly Trail<Request>[];
  readonly replies: readonly Trail<Letter>[];
  readonly hasAccepted: boolean;
}

function cellOf(
  round: Round,
  general: Acceptor,
  exchange: Exchange,
  proposedAt: number | undefined,
  until: number,
): Cell {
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
  if (round.value === null && promise !== undefined) return agreed('promised', sent('promise'));
  const latest = requests.filter(({ letter }) => round.value === null || letter.kind === 'accept');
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

function proversOf(game: Game, pair: Pair, until: number): readonly Proposer[] {
  const officers = proposersOf(game.index.header.armies);
  const evidence = game.trails.filter((trail) => samePair(voteIn(trail.letter), pair) && arrivedBy(trail, until));
  // In a shared tent, a proof can be one letter short.
  const proofs = officers.flatMap((_, nth) => nthProof(game, nth) ?? []);
  return officers.filter(
    (officer) =>
      new Set(evidence.flatMap(({ letter }) => (letter.to === officer ? letter.from : []))).size >= game.quorum ||
      proofs.some((proof) => proof.officer === officer && proof.seq <= until && samePair(proof.pair, pair)),
  );
}
