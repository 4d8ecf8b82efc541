/** Whose letters mattered to the agreement. A letter that was lost, came too late or broke a rule earns nothing. */
import { armyOf, seatsOf, type Seat } from '../../game/seats.ts';
import type { Pair } from '../letters.ts';
import { ballotFor, firstProof, votesFor, type Ballot, type Game } from './ballots.ts';

export type Deed = { readonly seat: Seat } & (
  | { readonly type: 'promised' | 'accepted' | 'vouched' | 'proved' | 'announced' }
  | { readonly type: 'proposed' | 'reported' | 'adopted'; readonly value: string }
  | { readonly type: 'gave-up'; readonly wish: string; readonly value: string }
);

/** In the order of the protocol's steps, each deed once. */
export function deedsIn(game: Game): readonly Deed[] {
  const { outcome, chosen } = game.verdict;
  const [first] = chosen;
  if (outcome !== 'consensus' || first === undefined) return [];
  const proof = firstProof(game);
  // The proof may come from a later round, which chose the time again.
  const pairs = proof === null || proof.pair.n === first.n ? [first] : [first, proof.pair];
  const rounds = pairs.flatMap((pair) => deedsOfRound(game, pair));
  const isVoter = (seat: Seat) => rounds.some((deed) => deed.seat === seat && deed.type === 'accepted');
  const deeds: readonly Deed[] = [
    ...rounds,
    ...(proof?.letters ?? []).flatMap(({ from }) => (isVoter(from) ? [] : [{ seat: from, type: 'vouched' } as const])),
    ...(proof === null ? [] : [{ seat: proof.officer, type: 'proved' } as const]),
    ...heralds(game, first.value).map((seat) => ({ seat, type: 'announced' }) as const),
  ];
  return deeds.filter((deed, i) => deeds.findIndex(({ seat, type }) => seat === deed.seat && type === deed.type) === i);
}

function deedsOfRound(game: Game, pair: Pair): readonly Deed[] {
  const ballot = ballotFor(game, pair);
  const { value } = pair;
  const votes = votesFor(game, pair).flatMap(({ by, seq }): Deed[] =>
    isFair(game, seq) ? [{ seat: by, type: 'accepted' }] : [],
  );
  if (ballot === undefined) return votes;
  const { promises, report, trails } = ballot;
  const origin = report?.accepted ? ballotFor(game, report.accepted) : undefined;
  return [
    ...(origin === undefined ? [] : proposalIn(game, origin)),
    ...promises
      .filter((promise) => isFair(game, trails.find(({ letter }) => letter === promise)?.sent))
      .map((one): Deed => ({
        seat: one.from,
        ...(one === report ? { type: 'reported', value } : { type: 'promised' }),
      })),
    ...proposalIn(game, ballot),
    ...votes,
  ];
}

function proposalIn(game: Game, { officer: seat, proposal, report, gaveUp }: Ballot): readonly Deed[] {
  if (proposal === null || !isFair(game, proposal.seq)) return [];
  const { value } = proposal;
  if (gaveUp !== null) return [{ seat, type: 'gave-up', wish: gaveUp, value }];
  const isOwn = game.ballots.find((one) => one.proposal?.value === value)?.officer === seat;
  return [{ seat, type: report === null || isOwn ? 'proposed' : 'adopted', value }];
}

/** Those whose announcement was the first that an army heard of the time. */
function heralds(game: Game, value: string): readonly Seat[] {
  const { knows, told, battle } = game.verdict;
  const learned = (seat: Seat) =>
    [knows[seat], told[seat]].flatMap((since) => (since?.value === value ? [since.seq] : []));
  const seats = seatsOf(battle.armies.length);
  return battle.armies.flatMap(({ army }) => {
    const first = Math.min(...seats.filter((seat) => armyOf(seat) === army).flatMap(learned));
    const news = game.trails.find(({ letter, arrived }) => letter.kind === 'announce' && arrived === first);
    // An announcement without proof is charged once, however many letters carry it.
    const isProven = news !== undefined && learned(news.letter.from).some((seq) => seq < news.sent);
    return isProven ? [news.letter.from] : [];
  });
}

const isFair = ({ verdict }: Game, seq: number | undefined): boolean =>
  !verdict.violations.some((one) => one.seq === seq && one.severity === 'unsafe');
