/** Whose letters mattered to a victory. A letter that was lost, came too late or broke a rule earns nothing. */
import { armyOf, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import type { MoveRef } from '#shared/engine/replay/account.ts';
import type { Pair } from '../letters.ts';
import { ballotFor, firstProof, votesFor, type Ballot, type IndexedGame } from './ballots.ts';

export type PaxosContribution = MoveRef &
  (
    | { readonly type: 'promised' | 'accepted' | 'vouched' | 'proved' | 'announced' }
    | { readonly type: 'proposed' | 'reported' | 'adopted'; readonly value: string }
    | { readonly type: 'gave-up'; readonly wish: string; readonly value: string }
  );

/** In the order of the protocol's steps, each deed once. */
export function contributionsIn(game: IndexedGame): readonly PaxosContribution[] {
  const [first] = game.verdict.chosen;
  if (first === undefined) return [];
  const proof = firstProof(game);
  // The proof may come from a later round, which chose the time again.
  const pairs = proof === null || proof.pair.n === first.n ? [first] : [first, proof.pair];
  const rounds = pairs.flatMap((pair) => deedsOfRound(game, pair)).filter(({ seq }) => seq > game.vanguard);
  const isVoter = (seat: Seat) => rounds.some((deed) => deed.seat === seat && deed.type === 'accepted');
  const deeds: readonly PaxosContribution[] = [
    ...rounds,
    ...game.trails
      .filter(({ sent }) => sent > game.vanguard)
      .filter(({ letter, sent }) => proof?.letters.includes(letter) && !isVoter(letter.from) && isFair(game, sent))
      .map(({ letter, sent }): PaxosContribution => ({ seat: letter.from, seq: sent, type: 'vouched' })),
    ...(proof === null ? [] : [{ seat: proof.officer, seq: proof.seq, type: 'proved' } as const]),
    ...announcements(game, first.value),
  ];
  return deeds.filter((deed, i) => deeds.findIndex(({ seat, type }) => seat === deed.seat && type === deed.type) === i);
}

function deedsOfRound(game: IndexedGame, pair: Pair): readonly PaxosContribution[] {
  const ballot = ballotFor(game, pair);
  const { value } = pair;
  // A later round's votes decide nothing. They are credited if they are part of the proof.
  const deciding = pair.n === game.verdict.chosen[0]?.n ? votesFor(game, pair) : [];
  const votes = deciding.flatMap(({ by, seq }): PaxosContribution[] =>
    isFair(game, seq) ? [{ seat: by, seq, type: 'accepted' }] : [],
  );
  if (ballot === undefined) return votes;
  const { promises, report } = ballot;
  const origin = report?.letter.accepted ? ballotFor(game, report.letter.accepted) : undefined;
  return [
    ...(origin === undefined ? [] : proposalIn(game, origin)),
    ...promises
      .filter(({ sent }) => isFair(game, sent))
      .map((one): PaxosContribution => ({
        seat: one.letter.from,
        seq: one.sent,
        ...(one === report ? { type: 'reported', value } : { type: 'promised' }),
      })),
    ...proposalIn(game, ballot),
    ...votes,
  ];
}

function proposalIn(
  game: IndexedGame,
  { officer: seat, proposal, report, gaveUp }: Ballot,
): readonly PaxosContribution[] {
  if (proposal === null || !isFair(game, proposal.seq)) return [];
  const { value, seq } = proposal;
  if (gaveUp !== null) return [{ seat, seq, type: 'gave-up', wish: gaveUp, value }];
  const isOwn = game.ballots.find((one) => one.proposal?.value === value)?.officer === seat;
  return [{ seat, seq, type: report === null || isOwn ? 'proposed' : 'adopted', value }];
}

/** The announcements from which the armies that attacked at the time first heard of it. */
function announcements(game: IndexedGame, value: string): readonly PaxosContribution[] {
  const { knows, told, battle } = game.verdict;
  const learned = (seat: Seat) =>
    [knows[seat], told[seat]].flatMap((since) => (since?.value === value ? [since.seq] : []));
  const seats = seatsOf(battle.armies.length);
  return battle.armies
    .filter((one) => one.value === value)
    .flatMap(({ army }): PaxosContribution[] => {
      const first = Math.min(...seats.filter((seat) => armyOf(seat) === army).flatMap(learned));
      const news = game.trails.find(({ letter, arrived }) => letter.kind === 'announce' && arrived === first);
      // Check the sender's knowledge directly, because only the first letter of an unproven announcement is recorded as a
      // violation.
      const isProven = news !== undefined && learned(news.letter.from).some((seq) => seq < news.sent);
      return isProven ? [{ seat: news.letter.from, seq: news.sent, type: 'announced' }] : [];
    });
}

const isFair = ({ verdict }: IndexedGame, seq: number): boolean =>
  !verdict.violations.some((one) => one.seq === seq && one.severity === 'unsafe');
