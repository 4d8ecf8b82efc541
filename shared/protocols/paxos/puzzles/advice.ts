/** What the page can tell a student about a position: how to win from it, or why that is no longer possible. */
import type { Pair } from '../letters.ts';
import { armiesOf, quorumOf } from '#shared/engine/game/seats.ts';
import type { Challenge } from './challenge.ts';
import { hasPhaseOne } from './plan.ts';
import { play, positionsOf, generalRefuses, startRound } from './moves.ts';
import {
  generalIn,
  officerIn,
  repliesNeeded,
  votesNeeded,
  type ChosenProposal,
  type Move,
  type PaxosPosition,
  type Report,
  type Setup,
} from './position.ts';

export type PuzzleHint =
  /** How the shortest win ends. */
  | { readonly kind: 'choices'; readonly moves: number; readonly choices: readonly ChosenProposal[] }
  | { readonly kind: 'stuck'; readonly moves: number; readonly votes: readonly Report[] }
  | { readonly kind: 'refusal'; readonly moves: number; readonly officer: number; readonly general: number }
  /** What the last officer to propose must hear, in order. */
  | { readonly kind: 'hears'; readonly officer: number; readonly heard: readonly Report[] }
  /** A move that comes later, and the one to make now. */
  | { readonly kind: 'power' | 'move'; readonly move: Move };

/** Hints that give away more and more of a solution, which must have at least one move. */
export function hintsFor(challenge: Challenge, from: PaxosPosition, solution: readonly Move[]): readonly PuzzleHint[] {
  const positions = positionsOf(challenge, solution, from).slice(1);
  const end = positions.at(-1) ?? from;
  const moves = solution.length;
  const hints: PuzzleHint[] = [];
  const power = solution.find(({ kind }) => kind !== 'start' && kind !== 'deliver');
  if (power !== undefined && power !== solution[0]) hints.push({ kind: 'power', move: power });
  const { officer, general } = positions.find(({ spoiled }) => spoiled > from.spoiled)?.last?.move ?? {};
  if (challenge.goal.kind === 'stall' && officer !== undefined && general !== undefined) {
    hints.push({ kind: 'refusal', moves, officer, general });
  } else if (challenge.goal.kind === 'deadlock') {
    const votes = end.generals.map(({ accepted }, index) => ({ general: index + 1, accepted }));
    hints.push({ kind: 'stuck', moves, votes: votes.filter(({ accepted }) => accepted !== null) });
  } else hints.push({ kind: 'choices', moves, choices: end.chosen });

  const proposer = positions.findLast(({ last }) => last?.proposed !== undefined)?.last?.move.officer;
  if (proposer !== undefined && hasPhaseOne(challenge.plan) && end.chosen.length > 0) {
    hints.push({ kind: 'hears', officer: proposer, heard: officerIn(end, proposer).heard });
  }
  return [...hints, ...solution.slice(0, 1).map((move) => ({ kind: 'move', move }) as const)];
}

/** An effect of the rules that keeps an officer from getting a new time chosen. */
export type OfficerObstacle = { readonly officer: number } & (
  | { readonly kind: 'adopted' | 'will-adopt'; readonly value: string }
  /** It is still asking, but this general's report already decides its time. */
  | { readonly kind: 'heard'; readonly value: string; readonly general: number }
  /** These generals refuse its letters, and the others are too few. */
  | {
      readonly kind: 'refused';
      readonly n: number;
      readonly value: string | null;
      readonly generals: readonly number[];
    }
);

export function obstaclesIn(setup: Setup, position: PaxosPosition): readonly OfficerObstacle[] {
  return armiesOf(setup.cast.officers).flatMap((officer) => obstacleOf(setup, position, officer) ?? []);
}

function obstacleOf(setup: Setup, before: PaxosPosition, officer: number): OfficerObstacle | null {
  const position = officerIn(before, officer).n > 0 ? before : startRound(setup, before, officer);
  const { n, wish, value, heard, held, acceptedBy } = officerIn(position, officer);
  const adopted = heard.some(({ accepted }) => accepted?.value === value) && value !== wish;
  if (value !== null && adopted) return { kind: 'adopted', officer, value };

  const granted = value === null ? heard.map(({ general }) => general) : acceptedBy;
  const willing = held.filter((general) => !generalRefuses(setup.plan, generalIn(position, general), n, value));
  if (granted.length + willing.length < (value === null ? repliesNeeded(setup) : votesNeeded(setup))) {
    const generals = armiesOf(setup.cast.generals).filter((one) => !granted.includes(one) && !willing.includes(one));
    return { kind: 'refused', officer, n, value, generals };
  }
  const [only, ...others] = value === null ? new Set(proposalsAfter(setup, position, officer)) : [];
  const isBound = only !== undefined && others.length === 0 && only !== wish;
  if (!isBound) return null;
  const report = heard.find(({ accepted }) => accepted?.value === only);
  return report === undefined
    ? { kind: 'will-adopt', officer, value: only }
    : { kind: 'heard', officer, value: only, general: report.general };
}

/** The times that an officer would propose if its remaining prepares arrived now, in any order. */
function proposalsAfter(setup: Setup, position: PaxosPosition, officer: number): readonly string[] {
  const { value, held } = officerIn(position, officer);
  if (value !== null) return [value];
  return held.flatMap((general) =>
    proposalsAfter(setup, play(setup, position, { kind: 'deliver', officer, general }), officer),
  );
}

/** The votes of a majority that holds one time under different numbers, if nothing is chosen. Otherwise null. */
export function unmatchedVotes({ generals, chosen }: PaxosPosition): readonly [Pair, ...Pair[]] | null {
  if (chosen.length > 0) return null;
  const votes = generals.flatMap(({ accepted }) => accepted ?? []);
  for (const { value } of votes) {
    const [first, ...rest] = votes.filter((vote) => vote.value === value);
    const isMajority = rest.length + 1 >= quorumOf(generals.length);
    if (first !== undefined && isMajority && rest.some(({ n }) => n !== first.n)) return [first, ...rest];
  }
  return null;
}

/** The unmatched votes that could be mistaken for a chosen time. Idle officers see them as they first were. */
export function misleadingVotes({ cast }: Setup, positions: readonly PaxosPosition[]): readonly Pair[] {
  const seen = cast.only === undefined ? positions.slice(-1) : positions;
  return seen.map(unmatchedVotes).find((votes) => votes !== null) ?? [];
}

/** The officer who takes such votes for a chosen time, having proposed the last of them, and that time. */
export function misledOfficer(
  setup: Setup,
  positions: readonly PaxosPosition[],
): { officer: number; value: string } | null {
  const [trusted] = misleadingVotes(setup, positions).toSorted((a, b) => b.n - a.n);
  if (trusted === undefined || setup.plan.mixesNumbers === false) return null;
  const officer = (positions.at(-1)?.officers.findIndex(({ n }) => n === trusted.n) ?? -1) + 1;
  return { officer, value: trusted.value };
}

/** An acceptance that made a general's earlier reply to a higher number untrue. */
export interface StaleAccept {
  /** The index of the position that it led to. */
  readonly at: number;
  readonly move: Move;
  readonly general: number;
  readonly proposal: Pair;
  /** The officer who relies on that reply, and its number. */
  readonly officer: number;
  readonly n: number;
}

/** The first stale acceptance in a game. Every win against a plan that asks a majority but makes no promises has one. */
export function staleAcceptIn(positions: readonly PaxosPosition[]): StaleAccept | null {
  for (const [at, position] of positions.entries()) {
    const { move, reply } = position.last ?? {};
    if (move?.kind !== 'deliver' || reply?.kind !== 'accepted') continue;
    const { general } = move;
    const proposal = generalIn(position, general).accepted;
    for (const [index, { n, heard }] of position.officers.entries()) {
      if (proposal !== null && n > proposal.n && heard.some((report) => report.general === general))
        return { at, move, general, proposal, officer: index + 1, n };
    }
  }
  return null;
}
