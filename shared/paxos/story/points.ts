/** The few moments of a game of Paxos that dawn shows. The page has the words. */
import { armyOf, type Acceptor } from '../../game/seats.ts';
import { lastCatch } from '../../replay/letter-trails.ts';
import { turningPoints } from '../../replay/turning-points.ts';
import type { Violation } from '../finding.ts';
import type { ChosenPair } from '../judge/verdict.ts';
import type { Letter, Pair } from '../letters.ts';
import { firstOfEachValue } from '../replay/causes.ts';
import { ballotFor, firstProof, votesFor, type Ballot, type Game, type Proof } from './ballots.ts';
import { falseNews, lastSlipBehind, outbidIn, whyUndecided, whyUnheard, type Outbid, type Stall } from './cause.ts';

/** `letters` are those that the moment is about. */
export type Point = { readonly seq: number; readonly letters: readonly Letter[]; readonly result?: true } & (
  | { readonly type: 'asked'; readonly ballot: Ballot }
  | { readonly type: 'proposed'; readonly ballot: Ballot; readonly value: string }
  | { readonly type: 'outbid'; readonly outbid: Outbid }
  /** `before`: another time, which was chosen already. */
  | { readonly type: 'chosen'; readonly pair: Pair; readonly by: readonly Acceptor[]; readonly before: string | null }
  | { readonly type: 'proved'; readonly proof: Proof; readonly announced: boolean }
  | { readonly type: 'slip'; readonly slip: Violation }
  | { readonly type: 'stall'; readonly stall: Stall }
  /** In a game of announcements. */
  | { readonly type: 'arrived'; readonly letter: Letter }
);

export function pointsIn(game: Game): readonly Point[] {
  const { verdict, ballots, index } = game;
  if (index.header.letters === 'announcements') return turningPoints(crossings(game).toReversed());
  const choices = firstOfEachValue(verdict.chosen).slice(0, 2);
  const chosen = choices.map((pair) => choice(game, pair));
  const proposals = choices.flatMap((pair) => proposal(ballotFor(game, pair)));
  const catches = lastCatch(game.trails).flatMap(stall);
  if (verdict.outcome === 'broken') {
    const slips = [...verdict.blame, ...choices.slice(1).flatMap((pair) => lastSlipBehind(game, pair) ?? [])];
    return turningPoints([...chosen, ...slips.map((one) => slip(game, one)), ...proposals.toReversed(), ...catches]);
  }
  const lie = falseNews(game);
  const stalls = (verdict.outcome === 'undecided' ? whyUndecided(game) : whyUnheard(game))
    .map((one) => (one.type === 'late' ? { ...one, seq: index.seqs.at(-1) ?? 0 } : one))
    .flatMap(stall);
  const outbid = outbidIn(game).filter(({ seq }) => seq < (choices[0]?.seq ?? Infinity));
  const upsets = outbid.map((one): Point => ({ type: 'outbid', seq: one.seq, letters: [one.rejection], outbid: one }));
  const proof = firstProof(game);
  // An officer who takes over a reported time is the heart of Paxos, even in a round after the choice.
  const carried = ballots.filter(({ report }) => report !== null).slice(0, 1);
  return turningPoints([
    ...chosen,
    ...(lie === null ? [] : [slip(game, lie.slip)]),
    ...stalls,
    ...verdict.violations
      .filter(({ severity, root }) => severity === 'unsafe' && root)
      .slice(0, 1)
      .map((one) => slip(game, one)),
    ...catches,
    ...(proof === null ? [] : [proved(game, proof)]),
    ...carried.filter(({ seq }) => seq < (proof?.seq ?? Infinity)).flatMap(proposal),
    ...setbacks(game, choices[0]?.seq ?? 0),
    ...upsets.slice(-1),
    ...proposals,
    ...upsets.slice(0, 1),
    ...ballots.slice(0, 1).map(asked),
    ...ballots.slice(-1).flatMap(proposal),
  ]);
}

const lettersOf = ({ trails }: Ballot, kind: Letter['kind']): readonly Letter[] =>
  trails
    .map(({ letter }) => letter)
    .filter((letter, i, all) => all.findIndex((one) => one.kind === kind && one.to === letter.to) === i);

function asked(ballot: Ballot): Point {
  const [opening] = ballot.trails[0]?.letter.kind === 'accept' ? proposal(ballot) : [];
  return opening ?? { type: 'asked', seq: ballot.seq, letters: lettersOf(ballot, 'prepare'), ballot };
}

function proposal(ballot: Ballot | undefined): readonly Point[] {
  if (!ballot?.proposal) return [];
  const letters = ballot.gaveUp !== null && ballot.report !== null ? [ballot.report] : lettersOf(ballot, 'accept');
  return [{ type: 'proposed', ...ballot.proposal, letters, ballot }];
}

function choice(game: Game, pair: ChosenPair): Point {
  const votes = votesFor(game, pair);
  const first = game.verdict.chosen[0]?.value ?? null;
  const letters = game.trails.filter(({ sent }) => votes.some(({ seq }) => seq === sent)).map(({ letter }) => letter);
  const by = votes.map((vote) => vote.by).sort();
  return {
    type: 'chosen',
    seq: pair.seq,
    result: true,
    letters,
    pair,
    by,
    before: first === pair.value ? null : first,
  };
}

function proved({ trails }: Game, proof: Proof): Point {
  const news = trails
    .filter(({ letter, sent }) => letter.kind === 'announce' && letter.from === proof.officer && sent > proof.seq)
    .map(({ letter }) => letter)
    .filter(({ to }, i, all) => all.findIndex((one) => armyOf(one.to) === armyOf(to)) === i);
  const announced = news.length > 0;
  return { type: 'proved', seq: proof.seq, letters: announced ? news : proof.letters, proof, announced };
}

function slip({ trails }: Game, violation: Violation): Point {
  const letters = trails.filter(({ sent }) => sent === violation.seq).map(({ letter }) => letter);
  return { type: 'slip', seq: violation.seq, letters, slip: violation };
}

/** A duel is shown by its rejections, and silence has no moment. */
function stall(one: Stall): readonly Point[] {
  if (one.type === 'duel' || one.type === 'unasked') return [];
  const letters = 'letter' in one && one.type !== 'raided' ? [one.letter] : [];
  return [{ type: 'stall', seq: one.seq, letters, stall: one }];
}

/** The first raid before this moment, or else the last lost letter. */
function setbacks({ trails }: Game, before: number): readonly Point[] {
  const hitches = trails.flatMap(({ letter, raided, captured, arrived }): Stall[] => {
    if (raided !== undefined) return [{ type: 'raided', seq: raided, letter }];
    return captured === undefined || arrived !== undefined ? [] : [{ type: 'captured', seq: captured, letter }];
  });
  const early = hitches.filter(({ seq }) => seq < before);
  return [...early.filter(({ type }) => type === 'raided'), ...early.toReversed()].slice(0, 1).flatMap(stall);
}

function crossings({ trails }: Game): readonly Point[] {
  return trails
    .filter(({ letter }) => armyOf(letter.from) !== armyOf(letter.to))
    .flatMap(({ letter, arrived, captured }): readonly Point[] => {
      if (arrived !== undefined) return [{ type: 'arrived', seq: arrived, letters: [letter], letter }];
      return captured === undefined ? [] : stall({ type: 'captured', seq: captured, letter });
    });
}
