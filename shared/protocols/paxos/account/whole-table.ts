/** The table of a whole record, with nothing hidden by the fog. */
import {
  acceptorOf,
  acceptorsOf,
  armyOf,
  proposersOf,
  type Acceptor,
  type Proposer,
  type Seat,
} from '#shared/engine/game/seats.ts';
import { isHeld } from '#shared/engine/diagram/messenger-progress.ts';
import type { MoveRef } from '#shared/engine/replay/account.ts';
import { arrivedBy, type Trail } from '#shared/engine/replay/letter-trails.ts';
import { valueAt } from '#shared/engine/replay/value-timeline.ts';
import type { IndexedGame } from './ballots.ts';
import type { Mistake } from './mistakes.ts';
import { isRequest, samePair, voteIn, type Letter, type Pair, type Request } from '../letters.ts';
import {
  coversRound,
  roundOfRequest,
  distinctRounds,
  type Cell,
  type CellState,
  type Round,
  type Table,
} from '../table/table.ts';

type Fault = Pick<Mistake, 'seq' | 'by' | 'rule' | 'severity' | 'world'>;

/** The game as it stood after the event `until`, which reveals nothing later. With `numbers`, only those rounds. */
export function wholeGameTable(
  game: IndexedGame,
  mistakes: readonly Fault[],
  until = Infinity,
  numbers?: ReadonlySet<number>,
): Table {
  const { index, verdict } = game;
  const trails = game.trails.filter(
    ({ sent, letter }) => sent <= until && 'n' in letter && numbers?.has(letter.n) !== false,
  );
  const fateOf = fatesIn(index, until);
  const requests = trails.filter((trail): trail is Trail<Request> => isRequest(trail.letter));
  const made = mistakes.filter(({ seq, severity, world }) => seq <= until && severity === 'unsafe' && !world);
  const placed = made.map((mistake) => ({ ...mistake, re: requestBehind(game, mistake) }));
  return distinctRounds(requests.map(({ letter }) => roundOfRequest(letter))).map((round, nth) => {
    const own = requests.filter(({ letter }) => coversRound(round, roundOfRequest(letter)));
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
        ({ by, re }) => by === general && (re === undefined ? nth === 0 : own.some(({ letter }) => letter.id === re)),
      )?.rule;
      return { ...cellOf(general, { ...exchange, proposedAt }, until, fateOf), broke };
    });
    return {
      ...round,
      // A proposal that two officers sent is attributed to neither, or one of them would be blamed for the other's mistake.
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
export function votersOf({ index, votes }: IndexedGame, { n, value }: Pick<Round, 'n' | 'value'>): readonly MoveRef[] {
  const own = votes.filter((vote) => vote.n === n && vote.value === value).map(({ seat, seq }) => ({ seat, seq }));
  return acceptorsOf(index.header.armies).flatMap((general) => own.find(({ seat }) => seat === general) ?? []);
}

/** The id of the request that a general's mistake answered. A write by itself goes with the last answer, whose entry it spoilt. */
function requestBehind({ index }: IndexedGame, { by, seq }: Fault): string | undefined {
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
  readonly proposedAt: number | undefined;
}

function cellOf(general: Acceptor, exchange: Exchange, until: number, fateOf: Fates): Cell {
  const { requests, replies, hasAccepted, proposedAt } = exchange;
  const sent = (kind: Letter['kind']): readonly Trail<Letter>[] => replies.filter(({ letter }) => letter.kind === kind);
  // A promise that arrived after the proposal had no part in it.
  const counted = sent('promise').findLast((trail) => proposedAt === undefined || arrivedBy(trail, proposedAt))?.letter;
  const promise = counted?.kind === 'promise' ? { report: counted.accepted } : undefined;
  const agreed = (state: 'accepted' | 'promised', letters: readonly Trail<Letter>[]): Cell => {
    const fate = fateOf(letters);
    const reply = fate === 'delayed' ? fate : fate === 'captured' || fate === 'burnt' ? 'captured' : undefined;
    return { general, state, promise, reply };
  };
  const isOnlyWritten = sent('accepted').length === 0 && sent('reject').length > 0;
  if (hasAccepted) return { ...agreed('accepted', sent('accepted')), ...(isOnlyWritten && { isOnlyWritten }) };
  const proposals = requests.filter(({ letter }) => letter.kind === 'accept');
  if (proposals.length === 0 && sent('promise').length > 0) return agreed('promised', sent('promise'));
  const latest = proposals.length === 0 ? requests : proposals;
  const isRefused = sent('reject').some(({ letter }) =>
    latest.some((one) => 're' in letter && one.letter.id === letter.re),
  );
  const isBurnt = latest.length > 0 && latest.every(({ raided = Infinity }) => raided < until);
  return { general, promise, state: isRefused ? 'refused' : isBurnt ? 'burnt' : fateOf(latest) };
}

/** Gives the state of whichever of these letters has got furthest. */
type Fates = (trails: readonly Trail<Letter>[]) => CellState;

/** Once the game is over, a letter that is still on its way has been delayed for good. */
function fatesIn({ events, walkers }: IndexedGame['index'], until: number): Fates {
  const last = events.at(-1);
  const isOver = until === Infinity || (last?.type === 'ended' && until >= last.seq);
  const underWay = valueAt(walkers, until);
  const isLost = ({ captured, raided, arrived }: Trail<Letter>): boolean => {
    const seq = arrived === undefined ? (captured ?? raided) : captured;
    return seq !== undefined && seq <= until;
  };
  const isWalking = (trail: Trail<Letter>): boolean => {
    const own = underWay.filter(({ letter }) => letter.id === trail.letter.id);
    return own.length === 0 ? !isLost(trail) : !own.every(isHeld);
  };
  return (trails) => {
    if (trails.length === 0) return 'unasked';
    if (trails.some((trail) => arrivedBy(trail, until))) return 'unread';
    if (!isOver && trails.some(isWalking)) return 'walking';
    if (!trails.every(isLost)) return 'delayed';
    return trails.some(({ captured }) => captured !== undefined) ? 'captured' : 'burnt';
  };
}

/** The officers who learned the time from this round. A proof that is completed after they already knew the time doesn't count. */
function proversOf(game: IndexedGame, pair: Pair, voters: readonly Seat[], until: number): readonly Proposer[] {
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
