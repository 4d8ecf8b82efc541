/** The moments of a game of Paxos that explain it: its cause, and the turning points that dawn and the replay show. */
import { armyOf, type Seat } from '#shared/engine/game/seats.ts';
import { MAX_TURNING_POINTS, turningPoints, type MoveRef } from '#shared/engine/replay/account.ts';
import type { GradedMoves } from '#shared/engine/replay/diagnosis.ts';
import { deliveryFailure, lastRedCapture, raidsIn, type Trail } from '#shared/engine/replay/letter-trails.ts';
import type { ChosenPair } from '../judge/verdict.ts';
import { samePair, type Letter, type Pair } from '../letters.ts';
import { ballotFor, firstProof, nthProof, votesFor, type Ballot, type IndexedGame, type Proof } from './ballots.ts';
import type { BrokenLink } from './links.ts';
import type { Mistake, Slip } from './mistakes.ts';
import { outbidRoundsIn, whyUndecided, whyUnheard, type Outbid, type StallReason } from './stalls.ts';
import { isReplyToVanguard } from '../play/fort-game.ts';

/** `letters` are those that the moment is about. */
export type TurningPoint = { readonly seq: number; readonly letters: readonly Letter[]; readonly result?: true } & (
  | { readonly type: 'asked'; readonly ballot: Ballot }
  | { readonly type: 'proposed'; readonly ballot: Ballot; readonly value: string }
  | { readonly type: 'outbid'; readonly outbid: Outbid }
  /** Only these generals, too few, ever accepted the pair. */
  | { readonly type: 'minority'; readonly pair: Pair; readonly votes: readonly MoveRef[] }
  /** `before`: another time, which was chosen already. */
  | { readonly type: 'chosen'; readonly pair: Pair; readonly votes: readonly MoveRef[]; readonly before: string | null }
  /** `announced`: the seq of the officer's first announcement after it. `reports`: the promises among its letters. */
  | {
      readonly type: 'proved';
      readonly proof: Proof;
      readonly announced: number | null;
      readonly reports: readonly MoveRef[];
    }
  | { readonly type: 'mistake'; readonly mistake: Mistake }
  /** An honest answer from a notebook that a mistake or the rain had spoilt. */
  | { readonly type: 'sequel'; readonly slip: Slip }
  | { readonly type: 'rain' | 'raid'; readonly seat: Seat }
  | { readonly type: 'stall'; readonly stall: StallReason }
  /** `arrived` is used only in a game whose letters are all announcements. */
  | { readonly type: 'copied' | 'arrived'; readonly trail: Trail<Letter> }
);

interface Moments {
  readonly cause: readonly TurningPoint[];
  readonly points: readonly TurningPoint[];
}

export function keyMomentsIn(
  game: IndexedGame,
  { mistakes, rain, failure }: GradedMoves<Mistake> & { readonly failure: { links: readonly BrokenLink[] } | null },
  { won, isFought }: { readonly won: boolean; readonly isFought: boolean },
): Moments {
  const { verdict, tonight: ballots, index } = game;
  if (index.header.letters === 'announcements') {
    return { cause: [], points: turningPoints([], crossings(game).toReversed()) };
  }
  const causes = failure?.links.flatMap(({ cause, slip }) => faultAndSequel(cause, slip)) ?? [];
  // A turning point that is also a mistake is shown as the mistake.
  const blamed = (point: TurningPoint): TurningPoint => {
    const mistake =
      point.type === 'proposed' || point.type === 'asked' ? mistakes.find(({ seq }) => seq === point.seq) : undefined;
    return mistake === undefined ? point : erred(mistake);
  };
  const choices = firstOfEachValue(verdict.chosen).slice(0, 2);
  const chosen = choices.map((pair) => choice(game, pair));
  const proposals = choices.flatMap((pair) => proposal(ballotFor(game, pair)));
  const raids = raidsThatCount(game).map((raid): TurningPoint => ({ type: 'raid', letters: [], ...raid }));
  const catches = lastRedCapture(game.trails).map(stalled);
  const outbid = outbidRoundsIn(game).filter(({ seq }) => seq < (choices[0]?.seq ?? Infinity));
  // A game with competing officers gets more turning points.
  const wanted = new Set(ballots.map(({ officer }) => officer)).size > 1 ? MAX_TURNING_POINTS : undefined;
  const rains = rain.slice(0, 1).flatMap((one) => faultAndSequel(one, one.sequels[0] ?? one));
  const setUp = [...rains, ...mistakes.slice(0, MAX_TURNING_POINTS).flatMap((one) => firstValue(game, one))];
  if (verdict.outcome === 'broken') {
    const decisive = [...chosen, ...causes, ...raids];
    const others = [
      ...setUp,
      ...proposals.toReversed(),
      ...catches,
      ...minority(game),
      ...outbid.slice(-1).map(outbidden),
    ];
    return { cause: [], points: turningPoints(decisive, others, wanted).map(blamed) };
  }

  const stalls = (verdict.outcome === 'undecided' ? whyUndecided(game) : isFought ? whyUnheard(game) : [])
    .map(stalled)
    // A late letter is shown after the last event, because only then is it known to be late.
    .map((one): TurningPoint =>
      one.stall.type === 'late' ? { ...one, seq: index.seqs.at(-1) ?? 0, result: true } : one,
    );
  const proof = firstProof(game);
  const settled = won ? settlement(game) : [];
  const decisive = [
    ...chosen,
    ...causes,
    // Skip a duel, which its refusals already show, and `unasked`, which has no event to show.
    ...stalls.filter((one) => one.type !== 'stall' || (one.stall.type !== 'duel' && one.stall.type !== 'unasked')),
    ...(['unsafe', 'belief'] as const)
      .flatMap((kind) => mistakes.find(({ severity }) => severity === kind) ?? [])
      .map(erred),
    ...raids,
    ...lostLetters(game, (kind) => kind === 'accept').slice(0, 1),
    ...catches,
    ...settled,
  ];
  // An officer adopting a reported time is the core of Paxos, so it is shown even in a round after the choice.
  const carried = ballots.filter(({ report, seq }) => report !== null && seq < (proof?.seq ?? Infinity));
  const points = turningPoints(
    decisive,
    [
      ...proved(game, proof),
      ...setUp,
      ...proposal(carried[0]),
      ...firstCopy(game),
      ...minority(game),
      ...outbid.slice(-1).map(outbidden),
      ...proposals,
      ...lostLetters(game, (kind) => kind !== 'accept').slice(-1),
      ...outbid.slice(0, 1).map(outbidden),
      ...ballots.slice(0, 1).map(asked),
      ...proposal(ballots.at(-1)),
      ...proved(game, nthProof(game, 1)),
      ...ballots.slice(-1).map(asked),
    ],
    wanted,
  ).map(blamed);
  // A failure is explained from its main reason, and a success in game order.
  if (!won) return { cause: stalls.length > 0 ? stalls : chosen, points };
  return { cause: [...settled, ...chosen, ...stalls].slice(-2).sort((a, b) => a.seq - b.seq), points };
}

/** A limit that a scene reaches only if its players write many letters of their own. */
const MAX_SCENE_POINTS = 40;

/** A scene of the story is told in full, and ends with the proof that was found last. */
export function storyMomentsIn(game: IndexedGame, mistakes: readonly Mistake[]): Moments {
  const { ballots, verdict } = game;
  const proofs = verdict.battle.armies.flatMap((_, nth) => proved(game, nthProof(game, nth)));
  const choices = verdict.chosen.map((pair) => choice(game, pair));
  const points = [
    ...[...ballots.map(asked), ...ballots.flatMap(proposal)].filter(({ seq }) =>
      mistakes.every((one) => one.seq !== seq),
    ),
    ...mistakes.map(erred),
    ...lostLetters(game, () => true),
    ...outbidRoundsIn(game).map(outbidden),
    ...minority(game),
    ...choices,
    ...proofs,
  ];
  return {
    cause: [...settlement(game), ...[...choices, ...proofs].slice(-1)].sort((a, b) => a.seq - b.seq),
    points: points.sort((a, b) => a.seq - b.seq).slice(0, MAX_SCENE_POINTS),
  };
}

/** Every fort's record has all the night's raids. A raid counts there only if it cost a letter before the attack. */
function raidsThatCount({ index, fort, trails, vanguard }: IndexedGame): readonly MoveRef[] {
  if (fort === null) return raidsIn(index);
  const attack = index.events.find(({ type }) => type === 'ordered')?.seq ?? Infinity;
  const costly = new Set(
    trails.flatMap(({ letter, sent, raided }) =>
      sent > vanguard && !isReplyToVanguard(letter) && sent < attack ? (raided ?? []) : [],
    ),
  );
  return raidsIn({ events: index.events.filter(({ seq }) => seq < attack && costly.has(seq)) });
}

/** How a contest between officers was settled, if there was one. */
function settlement(game: IndexedGame): readonly TurningPoint[] {
  const [first] = game.verdict.chosen;
  const deciding = first && ballotFor(game, first);
  // Without the officers' wishes, an earlier proposal shows what one of them wanted.
  const hasYielded = ({ gaveUp, report, officer, seq }: Ballot): boolean =>
    gaveUp !== null ||
    (report !== null &&
      game.tonight.some(
        (one) =>
          one.officer === officer && one.seq < seq && one.proposal !== null && one.proposal.value !== first?.value,
      ));
  const carried = [deciding, ...game.ballots].find(
    (one) => one && one.proposal?.value === first?.value && hasYielded(one),
  );
  if (carried !== undefined) return proposal(carried);
  return outbidRoundsIn(game)
    .filter(({ rival }) => rival === deciding)
    .slice(0, 1)
    .map(outbidden);
}

const lettersOf = ({ trails }: Ballot, kind: Letter['kind']): readonly Letter[] =>
  trails
    .map(({ letter }) => letter)
    .filter((letter, i, all) => all.findIndex((one) => one.kind === kind && one.to === letter.to) === i);

function asked(ballot: Ballot): TurningPoint {
  const [opening] = ballot.trails[0]?.letter.kind === 'accept' ? proposal(ballot) : [];
  return opening ?? { type: 'asked', seq: ballot.seq, letters: lettersOf(ballot, 'prepare'), ballot };
}

function proposal(ballot: Ballot | undefined): readonly TurningPoint[] {
  if (!ballot?.proposal) return [];
  const letters =
    ballot.gaveUp !== null && ballot.report !== null ? [ballot.report.letter] : lettersOf(ballot, 'accept');
  return [{ type: 'proposed', ...ballot.proposal, letters, ballot }];
}

const outbidden = (outbid: Outbid): TurningPoint => ({
  type: 'outbid',
  seq: outbid.seq,
  letters: [outbid.rejection],
  outbid,
});

function acceptances(
  game: IndexedGame,
  pair: Pair,
): Pick<Extract<TurningPoint, { type: 'chosen' }>, 'pair' | 'votes' | 'letters'> {
  const votes = votesFor(game, pair)
    .map(({ by, seq }) => ({ seat: by, seq }))
    .sort((a, b) => armyOf(a.seat) - armyOf(b.seat));
  const letters = game.trails.filter(({ sent }) => votes.some(({ seq }) => seq === sent)).map(({ letter }) => letter);
  return { pair, votes, letters };
}

/** The first proposal that some generals accepted before the choice, but never a majority. */
function minority(game: IndexedGame): readonly TurningPoint[] {
  const { index, verdict, vanguard } = game;
  const pair = index.seen.find(
    ({ event: { seq }, vote }) =>
      vote !== null &&
      seq > vanguard &&
      seq < (verdict.chosen[0]?.seq ?? Infinity) &&
      !verdict.chosen.some((one) => samePair(one, vote)),
  )?.vote;
  if (!pair) return [];
  const accepted = acceptances(game, pair);
  return [{ type: 'minority', seq: Math.max(...accepted.votes.map(({ seq }) => seq)), ...accepted }];
}

/** The proposal that an officer later contradicted under the same number. */
function firstValue(game: IndexedGame, { switched }: Mistake): readonly TurningPoint[] {
  return switched === undefined ? [] : proposal(ballotFor(game, { n: switched.n, value: switched.before }));
}

/** A mistake or a rain, and the later answer that it spoilt, if `slip` is one. */
function faultAndSequel(fault: Mistake, slip: Slip): readonly TurningPoint[] {
  const { seq, by, world } = fault;
  const first: TurningPoint = world ? { type: 'rain', seq, letters: [], seat: by as Seat } : erred(fault);
  if (slip.seq === seq) return [first];
  return [first, { type: 'sequel', seq: slip.seq, letters: slip.letter ? [slip.letter] : [], slip }];
}

function choice(game: IndexedGame, pair: ChosenPair): TurningPoint {
  const first = game.verdict.chosen[0]?.value ?? null;
  const before = first === pair.value ? null : first;
  return { type: 'chosen', seq: pair.seq, result: true, ...acceptances(game, pair), before };
}

function proved({ trails, verdict }: IndexedGame, proof: Proof | null): readonly TurningPoint[] {
  // False reports can add up to the proof of a choice that nobody made.
  if (proof === null || !verdict.chosen.some((one) => samePair(one, proof.pair) && one.seq <= proof.seq)) return [];
  const news = trails
    .filter(({ letter, sent }) => letter.kind === 'announce' && letter.from === proof.officer && sent > proof.seq)
    .filter(({ letter }, i, all) => all.findIndex((one) => armyOf(one.letter.to) === armyOf(letter.to)) === i);
  const letters = news.length > 0 ? news.map(({ letter }) => letter) : proof.letters;
  const reports = trails
    .filter(({ letter }) => letter.kind === 'promise' && proof.letters.includes(letter))
    .map(({ letter, sent }) => ({ seat: letter.from, seq: sent }));
  return [{ type: 'proved', seq: proof.seq, letters, proof, reports, announced: news[0]?.sent ?? null }];
}

function erred(mistake: Mistake): TurningPoint {
  return { type: 'mistake', seq: mistake.seq, letters: mistake.letter ? [mistake.letter] : [], mistake };
}

function stalled(stall: StallReason): Extract<TurningPoint, { type: 'stall' }> {
  const letters = 'letter' in stall && stall.type !== 'raided' ? [stall.letter] : [];
  return { type: 'stall', seq: stall.seq, letters, stall };
}

/** The letters of these kinds that were captured and never arrived. */
function lostLetters({ trails }: IndexedGame, isWanted: (kind: Letter['kind']) => boolean): readonly TurningPoint[] {
  return trails
    .flatMap((trail) => (isWanted(trail.letter.kind) ? (deliveryFailure(trail) ?? []) : []))
    .filter(({ type, letter }) => type === 'captured' && !isReplyToVanguard(letter))
    .map(stalled);
}

function firstCopy({ trails }: IndexedGame): readonly TurningPoint[] {
  return trails
    .flatMap((trail): TurningPoint[] =>
      trail.again ? [{ type: 'copied', seq: trail.again, letters: [trail.letter], trail }] : [],
    )
    .slice(0, 1);
}

function crossings({ trails }: IndexedGame): readonly TurningPoint[] {
  return trails
    .filter(({ letter }) => armyOf(letter.from) !== armyOf(letter.to))
    .flatMap((trail): readonly TurningPoint[] => {
      if (trail.arrived !== undefined) return [{ type: 'arrived', seq: trail.arrived, letters: [trail.letter], trail }];
      const hitch = deliveryFailure(trail);
      return hitch?.type === 'captured' ? [stalled(hitch)] : [];
    });
}

export function firstOfEachValue(chosen: readonly ChosenPair[]): ChosenPair[] {
  return chosen.filter(({ value }, i) => chosen.findIndex((other) => other.value === value) === i);
}
