/** What stalled a game of Paxos: why no time was chosen, or why some armies never heard of it. */
import { armyOf, seatsOf, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import {
  exchangeFailure,
  deliveryFailure,
  mainFailures,
  type FailedLetter,
  type Trail,
} from '#shared/engine/replay/letter-trails.ts';
import type { Verdict } from '../judge/verdict.ts';
import type { Letter } from '../letters.ts';
import { ballotFor, firstProof, votesFor, type Ballot, type IndexedGame } from './ballots.ts';

export type StallReason =
  | FailedLetter<Letter>
  | ({ readonly seq: number } & (
      | { readonly type: 'unasked' }
      /** `rounds` of these officers were each turned down for a rival's higher number. */
      | { readonly type: 'duel'; readonly officers: readonly Proposer[]; readonly rounds: number }
      | { readonly type: 'refused'; readonly letter: Letter }
      /** The officer wrote to fewer generals than a majority. */
      | { readonly type: 'too-few'; readonly officer: Proposer }
      | { readonly type: 'unproposed'; readonly officer: Proposer; readonly n: number }
      /** `isReported`: the proof lay in promises, where few players look for one. */
      | {
          readonly type: 'unannounced';
          readonly officer: Proposer;
          readonly value: string;
          readonly isReported: boolean;
        }
      /** The letter that called for this seat's next move came just before the end. */
      | { readonly type: 'out-of-time'; readonly seat: Seat }
      /** The officer was raided while they had the next move to make. */
      | { readonly type: 'cut-off'; readonly officer: Proposer }
    ));

export interface Outbid {
  readonly ballot: Ballot;
  readonly rival: Ballot;
  readonly rejection: Letter;
  readonly seq: number;
}

/** The rounds that chose nothing, and that a general rejected because of another officer's higher number. */
export function outbidRoundsIn({ ballots, tonight, verdict }: IndexedGame): readonly Outbid[] {
  return tonight
    .filter(({ n }) => !verdict.chosen.some((pair) => pair.n === n))
    .flatMap((ballot) =>
      ballot.trails
        .flatMap(({ letter, sent }) => {
          if (letter.kind !== 'reject' || letter.promised <= ballot.n) return [];
          const rival = ballots.find(({ n, officer }) => n === letter.promised && officer !== ballot.officer);
          return rival === undefined ? [] : [{ ballot, rival, rejection: letter, seq: sent }];
        })
        .slice(0, 1),
    );
}

/** Why no time was chosen. Only the highest number could still have succeeded, so its fate is what counts. */
export function whyUndecided(game: IndexedGame): readonly StallReason[] {
  const [highest] = game.tonight.toSorted((a, b) => b.n - a.n);
  if (highest === undefined) return [{ type: 'unasked', seq: 0 }];
  const outbid = outbidRoundsIn(game).filter(({ rival }) => game.tonight.includes(rival));
  const officers = [...new Set(outbid.flatMap(({ ballot, rival }) => [ballot.officer, rival.officer]))];
  const duel = { type: 'duel', seq: outbid.at(-1)?.seq ?? 0, officers, rounds: outbid.length } as const;
  // At a fort, the highest number is often a late rescue attempt, so first explain why the fort's first officer stalled.
  const first = game.tonight.findLast(({ officer }) => officer === game.tonight[0]?.officer) ?? highest;
  const earlier = game.fort !== null && first !== highest ? stallsOf(game, first).slice(0, 1) : [];
  const wasted = wastedMajority(game, highest);
  const last = stallsOf(game, highest);
  return [...(outbid.length > 1 ? [duel] : wasted.length > 0 ? [] : earlier), ...wasted, ...last].slice(0, 2);
}

/** An earlier round whose officer had the promises and the time to propose, and hadn't moved on. */
function wastedMajority(game: IndexedGame, highest: Ballot): readonly StallReason[] {
  const hasMovedOn = ({ officer, n }: Ballot, seq: number): boolean =>
    game.tonight.some((one) => one.officer === officer && one.seq < seq && one.n > n);
  return game.tonight
    .filter((ballot) => ballot !== highest && ballot.proposal === null && ballot.promises.length >= game.quorum)
    .flatMap((ballot) =>
      stallsOf(game, ballot).filter(({ type, seq }) => type === 'unproposed' && !hasMovedOn(ballot, seq)),
    )
    .slice(0, 1);
}

function stallsOf(game: IndexedGame, ballot: Ballot): readonly StallReason[] {
  const { officer, n, proposal, promises, trails } = ballot;
  if (proposal === null && promises.length >= game.quorum) {
    const seq = Math.max(...promises.map(({ arrived = 0 }) => arrived));
    return excused(game, ballot.seq, { type: 'unproposed', seq, officer, n });
  }
  const done: readonly Seat[] =
    proposal === null
      ? promises.map(({ letter }) => letter.from)
      : votesFor(game, { n, ...proposal }).map(({ by }) => by);
  const requests = lastRequests(ballot, proposal === null ? 'prepare' : 'accept');
  if (requests.length < game.quorum) return [{ type: 'too-few', seq: proposal?.seq ?? ballot.seq, officer }];
  const missing = requests.filter(({ letter }) => !done.includes(letter.to));
  const refusals = trails.flatMap(({ letter, sent }) =>
    letter.kind === 'reject' && missing.some((one) => one.letter.id === letter.re)
      ? [{ type: 'refused', seq: sent, letter } as const]
      : [],
  );
  const open = missing.filter(({ letter }) => !refusals.some((one) => one.letter.from === letter.to));
  return [...refusals.slice(0, 1), ...hitchesIn(game, open)];
}

/** Nobody is blamed for leaving a letter unanswered for less time than this, because a player has other letters to deal with. */
const TIME_TO_ACT_MS = 15_000;

/** Whether the night ended soon after this event. An ordinary game has a deadline only once dawn is called. */
export function isLastMinute({ index: { events }, fort }: IndexedGame, seq: number): boolean {
  if (fort === null && !events.some((event) => event.type === 'dawn' && event.seq < seq)) return false;
  // On the march, the time after last orders are called is only for announcements and votes, so that call is the deadline.
  const end = (fort && events.find(({ type }) => type === 'dawn')) ?? events.at(-1);
  return (end?.at ?? 0) - (events.find((event) => event.seq === seq)?.at ?? 0) < TIME_TO_ACT_MS;
}

/** The letters of an officer's last round tonight that were captured, or destroyed by a raid before they were answered. */
function lossesBetween({ tonight }: IndexedGame, officer: Seat, general?: Seat): readonly FailedLetter<Letter>[] {
  return tonight
    .filter((ballot) => ballot.officer === officer)
    .slice(-1)
    .flatMap(({ trails }) =>
      trails
        .filter(({ letter }) => letter.from === officer && letter.to === (general ?? letter.to))
        .flatMap((request) => exchangeFailure(trails, request) ?? []),
    )
    .filter(({ type }) => type === 'captured' || type === 'raided')
    .reverse();
}

/** Blames the officer for the omission, unless a raid or the deadline explains it. */
function excused(
  game: IndexedGame,
  since: number,
  omission: StallReason & { readonly officer: Proposer },
): readonly StallReason[] {
  const { officer, seq } = omission;
  const raid = raidStallOf(game, officer, since);
  if (raid !== undefined) return [raid];
  const hasActed = game.index.events.some((one) => one.type === 'claimed' && one.by === officer && one.seq > seq);
  if (hasActed || !isLastMinute(game, seq)) return [omission];
  return [...lossesBetween(game, officer).slice(0, 1), { type: 'out-of-time', seq, seat: officer }];
}

/** Why these requests brought no reply. A general is blamed only if the request was worth answering, and there was time. */
function hitchesIn(game: IndexedGame, requests: readonly Trail<Letter>[]): readonly StallReason[] {
  const hurried: StallReason[] = [];
  const isMoot = game.fort !== null && game.verdict.battle.outcome !== 'stalemate';
  const hitches = requests.flatMap((request): readonly (FailedLetter<Letter> | null)[] => {
    const hitch = exchangeFailure(game.trails, request);
    if (hitch?.type !== 'unanswered' && hitch?.type !== 'late') return [hitch];
    const { from, to } = request.letter;
    const losses = lossesBetween(game, from, to);
    if (hitch.type === 'late') return [...losses, hitch];
    if (isMoot || game.trails.some((copy) => isAnsweredCopy(game, copy, request))) return losses;
    if (request.answered !== undefined || !isLastMinute(game, hitch.seq)) return [hitch];
    hurried.push({ type: 'out-of-time', seq: hitch.seq, seat: to });
    return losses;
  });
  return [...mainFailures(hitches), ...hurried.slice(0, 1)];
}

function isAnsweredCopy({ trails }: IndexedGame, { letter: copy }: Trail<Letter>, { letter }: Trail<Letter>): boolean {
  const isCopy =
    'n' in copy && 'n' in letter && copy.n === letter.n && copy.kind === letter.kind && copy.to === letter.to;
  return isCopy && trails.some((reply) => 're' in reply.letter && reply.letter.re === copy.id);
}

/** For each general, the last request of this kind that arrived, or else the last that was sent. */
function lastRequests({ trails }: Ballot, kind: 'prepare' | 'accept'): Ballot['trails'] {
  const requests = trails.filter(({ letter }) => letter.kind === kind);
  const inOrder = [...requests, ...requests.filter(({ arrived }) => arrived !== undefined)];
  return [...new Map(inOrder.map((trail) => [trail.letter.to, trail])).values()];
}

export function raidStallOf({ index }: IndexedGame, officer: Proposer, since: number): StallReason | undefined {
  const raid = index.events.find((event) => event.type === 'crashed' && event.seat === officer && event.seq > since);
  return raid && { type: 'cut-off', seq: raid.seq, officer };
}

/** Why some armies never heard of the chosen time. */
export function whyUnheard(game: IndexedGame): readonly StallReason[] {
  const { verdict, trails } = game;
  const [chosen] = verdict.chosen;
  const unaware = unawareArmies(verdict);
  if (chosen === undefined || unaware.length === 0) return [];
  const proof = firstProof(game);
  if (proof === null) {
    const choices = game.vanguard > 0 ? verdict.chosen : [chosen];
    const ballot = choices.map((pair) => ballotFor(game, pair)).find((one) => one && game.tonight.includes(one));
    // Only one of tonight's rounds could have revealed what the vanguard had chosen.
    if (ballot === undefined && game.vanguard > 0) return whyUndecided(game);
    const requests = ballot === undefined ? [] : lastRequests(ballot, 'accept');
    return hitchesIn(game, requests).slice(0, 1);
  }
  const { officer, seq, pair } = proof;
  const news = trails.filter(({ letter }) => letter.kind === 'announce' && letter.value === pair.value);
  const isReported = proof.letters.some(({ kind }) => kind === 'promise');
  if (news.length === 0)
    return excused(game, seq, { type: 'unannounced', seq, officer, value: pair.value, isReported });
  const lost = news.filter(({ letter }) => unaware.includes(armyOf(letter.to)));
  return mainFailures(lost.map((trail) => deliveryFailure(trail))).slice(0, 1);
}

/** The armies in which nobody knew a time or was told one. */
export function unawareArmies({ battle: { armies }, knows, told }: Verdict): readonly number[] {
  const aware = seatsOf(armies.length).flatMap((seat) => ((knows[seat] ?? told[seat]) ? [armyOf(seat)] : []));
  return armies.map(({ army }) => army).filter((army) => !aware.includes(army));
}
