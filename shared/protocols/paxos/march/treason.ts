/** Lists the turncoat's suspicious moves in a night's record. It can't tell whether they were deliberate. */
import type { Proposer, Seat } from '#shared/engine/game/seats.ts';
import type { MoveRef } from '#shared/engine/replay/account.ts';
import type { Ballot, IndexedGame } from '../account/ballots.ts';
import { isLastMinute, outbidRoundsIn, raidStallOf } from '../account/stalls.ts';
import type { MarchEvent } from './events.ts';
import type { FortMove } from '../play/fort-game.ts';
import { fortOwner } from './header.ts';
import { starsOf, type MarchVerdict } from './judge.ts';

/**
 *  outbid    a general refused a friend's round for a number that the turncoat sent later
 *  too-few   wrote to fewer generals than a majority
 *  promises  had a majority of promises, and never proposed
 *  proof     had a majority of acceptances, and gave no order
 *  dropped   was refused at a fort of their own, and didn't ask again
 *  idle      never wrote about a fort of their own that the goal needed
 */
export const TREASON_KINDS = ['outbid', 'too-few', 'promises', 'proof', 'dropped', 'idle'] as const;

export interface Trick {
  readonly type: (typeof TREASON_KINDS)[number];
  readonly fort: number;
  readonly victim?: FortMove;
}

interface Vote {
  readonly by: MoveRef;
  readonly of: MoveRef;
}

export interface TreasonReport extends MoveRef {
  readonly at: number;
  /** Only the first edition has ambushes. */
  readonly catches: number;
  /** The tricks up to a correct accusation or the council. Null without the record. */
  readonly tricks: readonly Trick[] | null;
  /** Each voter's last vote. */
  readonly votes: readonly Vote[];
  readonly accusation: (Vote & { readonly isRight: boolean }) | null;
  readonly won: boolean;
}

export function treasonReportOf(
  verdict: MarchVerdict,
  events: readonly MarchEvent[],
  games: readonly IndexedGame[],
): TreasonReport | null {
  const { turncoat, accusation, edition, night, goals, forts } = verdict;
  if (turncoat === null) return null;
  const seqOf = (type: MarchEvent['type']): number => events.find((event) => event.type === type)?.seq ?? 0;
  const voteOf = ({ by, seat }: { readonly by: Seat; readonly seat: Seat }, seq: number): Vote => ({
    by: { seat: by, seq },
    of: { seat, seq },
  });
  const isRight = accusation?.seat === turncoat.seat;
  const cast = events.filter((event) => event.type === 'suspected' || event.type === 'accused');
  const until = events.find(({ type }) => type === 'council')?.at ?? (isRight ? accusation.at : Infinity);
  const tricks = games.flatMap((game, i) => {
    const owner = fortOwner({ armies: game.index.header.armies, march: { night, forts: forts.length } }, i + 1);
    // Leaving a friend's fort after a refusal is correct play, so `dropped` counts only at the turncoat's own forts.
    const found = tricksAt(game, i + 1, turncoat.seat as Proposer, until).filter(
      ({ type }) => type !== 'dropped' || owner === turncoat.seat,
    );
    const isIdle = owner === turncoat.seat && i < goals[1] && game.tonight.every(({ officer }) => officer !== owner);
    return isIdle && !verdict.stopped ? [{ type: 'idle', fort: i + 1 } as const] : found;
  });
  // The turncoat turns at the very start, which can be before the players are seated.
  const seated = events.find((event) => event.type === 'seated' && event.seat === turncoat.seat)?.seq ?? 0;
  return {
    ...turncoat,
    seq: Math.max(seqOf('turned'), seated),
    tricks: games.length === 0 ? null : tricks,
    votes: [...new Map(cast.map((event) => [event.by, voteOf(event, event.seq)])).values()],
    accusation: accusation && { ...voteOf(accusation, seqOf('accused')), isRight },
    won: !starsOf(verdict).together && !(isRight && edition !== undefined),
  };
}

/** A move that was put off for this long counts as withheld. */
const STALLED_MS = 20_000;

function tricksAt(game: IndexedGame, fort: number, seat: Proposer, until: number): readonly Trick[] {
  const { index, tonight, quorum, verdict } = game;
  const timeOf = (seq: number): number => (index.events[seq - 1] ?? index.events.at(-1))?.at ?? 0;
  const fell = index.events.find(({ type }) => type === 'ordered')?.seq ?? Infinity;
  /** Whether a move that was possible from the event `from` was withheld until `to`. A raid or the fort's fall ends the wait. */
  const stalled = (from: number, to = Infinity): boolean =>
    Math.min(until, timeOf(Math.min(to, fell, raidStallOf(game, seat, from)?.seq ?? Infinity))) - timeOf(from) >=
    STALLED_MS;
  const own = tonight.filter(({ officer, seq }) => officer === seat && timeOf(seq) < until);

  function wroteToFew({ trails }: Ballot, kind: 'prepare' | 'accept'): boolean {
    const requests = trails.filter(({ letter }) => letter.kind === kind);
    const firsts = requests.filter((one) => requests.find(({ letter }) => letter.to === one.letter.to) === one);
    const first = firsts[0];
    const enough = firsts[quorum - 1];
    if (first === undefined || timeOf(first.sent) >= until) return false;
    return enough === undefined ? !isLastMinute(game, first.sent) : stalled(first.sent, enough.sent);
  }
  // A leader works through a long letter's forts in turn, so a proposal that came late is no sign of treason.
  function satOnPromises({ trails }: Ballot): boolean {
    const promises = trails.filter(({ letter, arrived }) => letter.kind === 'promise' && arrived !== undefined);
    return promises.some(({ arrived: now = 0 }) => {
      const raid = index.events.findLast((one) => one.type === 'crashed' && one.seat === seat && one.seq < now);
      const held = promises.filter(({ arrived = 0 }) => arrived > (raid?.seq ?? 0) && arrived <= now);
      return new Set(held.map(({ letter }) => letter.from)).size >= quorum && stalled(now);
    });
  }
  const proof = verdict.knows[seat];
  // Matching reports are a proof too, but the desk then asks for a proposal. So only a proof by acceptances counts as withheld.
  const isAccepted = !!proof && (own.findLast(({ seq }) => seq < proof.seq)?.proposal?.seq ?? Infinity) < proof.seq;
  const refusal = own.at(-1)?.trails.find(({ letter, arrived }) => letter.kind === 'reject' && arrived !== undefined);
  const done = {
    'too-few': own.some((ballot) => wroteToFew(ballot, 'prepare') || wroteToFew(ballot, 'accept')),
    promises: own.every(({ proposal }) => proposal === null) && own.some(satOnPromises),
    proof: isAccepted && stalled(proof.seq),
    dropped: !proof && refusal?.arrived !== undefined && stalled(refusal.arrived),
  };
  return [
    ...outbidRoundsIn(game)
      .filter(({ ballot, rival }) => own.includes(rival) && ballot.seq < rival.seq)
      .map(({ ballot }): Trick => ({ type: 'outbid', fort, victim: { fort, seat: ballot.officer, seq: ballot.seq } })),
    ...(['too-few', 'promises', 'proof', 'dropped'] as const).flatMap((type) => (done[type] ? [{ type, fort }] : [])),
  ];
}
