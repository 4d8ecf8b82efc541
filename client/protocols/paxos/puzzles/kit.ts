import { hintsFor, obstaclesIn, unmatchedVotes } from '#shared/protocols/paxos/puzzles/advice.ts';
import type { Challenge } from '#shared/protocols/paxos/puzzles/challenge.ts';
import { puzzles, type Types } from '#shared/protocols/paxos/puzzles/model.ts';
import { hasPromises } from '#shared/protocols/paxos/puzzles/plan.ts';
import type { PaxosPosition } from '#shared/protocols/paxos/puzzles/position.ts';
import { HEAD_STARTS, type RepairId } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { m } from '#messages';
import { puzzleWordsIn, type PuzzleKit } from '#client/learning/puzzles/kit.ts';
import { messageFor } from '#client/ui/words/by-id.ts';
import { planSections } from '../words/plan.ts';
import AskFirst from './AskFirst.svelte';
import { highlight, dawnNewsOf, predictionOf } from './film.ts';
import MixedNumbers from './MixedNumbers.svelte';
import Overlap from './Overlap.svelte';
import { boardPositionOf } from './board-position.ts';
import Siege from './Siege.svelte';
import SilentGeneral from './SilentGeneral.svelte';
import StaleAccept from './StaleAccept.svelte';
import { puzzleGoalWords, puzzleHintWords, lossWords, obstacleWords, powerWords, turnWords } from './words.ts';
import searchScript from './search.worker.ts?worker&url';

const DISCOVERIES: Readonly<Partial<Record<RepairId, typeof AskFirst>>> = {
  ask: AskFirst,
  promise: StaleAccept,
  highest_report: SilentGeneral,
  same_number: MixedNumbers,
};
/** Elsewhere, the repair's own words give the answer away. */
const SURPRISES: readonly string[] = ['one-reply', 'first-report'];

/** A remark on the position. Without hints, it says what stops the officer who has just moved, or else the next one to start. */
function remark(challenge: Challenge, position: PaxosPosition, unaided: boolean): string | null {
  const { plan, goal } = challenge;
  const mover = position.last?.chose === undefined ? position.last?.move.officer : undefined;
  const obstacles = unaided && position.chosen.length > 0 ? obstaclesIn(challenge, position) : [];
  const obstacle = obstacles.find(({ officer }) => mover === undefined || officer === mover);
  if (obstacle !== undefined) return obstacleWords(plan, obstacle);
  // This plan is where students deliver their first prepare, so explain how the reply returns.
  const isFirstReply =
    position.last?.proposed !== undefined && position.officers.flatMap(({ heard }) => heard).length === 1;
  if (plan.wait === 'one' && isFirstReply) return m.puzzle_reply_returns();
  const unmatched = unmatchedVotes(position);
  if (unmatched === null || goal.kind === 'choose') return null;
  return (isChosenOpen(challenge) ? m.puzzle_unmatched_early : m.puzzle_unmatched)(unmatched[0]);
}

/**
 * Whether the student has yet to find out that acceptances count only under one number. “Almost chosen” repairs that,
 * and every puzzle after it has retries, raids or copies.
 */
function isChosenOpen({ plan, cast }: Challenge): boolean {
  return (
    plan.mixesNumbers ?? (plan.refused === undefined && plan.storage === undefined && cast.powers?.copy === undefined)
  );
}

/** Two of the wrong repairs are also choices in the workshop. */
function failureWords(repair: string): string {
  if (repair === 'count_letters') return m.workshop_why_letters();
  if (repair === 'one_number') return m.workshop_why_shared();
  return messageFor(`puzzle_fix_${repair}_verdict`) ?? '';
}

const kit: PuzzleKit<Types> = {
  model: puzzles,
  searchScript,
  boardPositionOf,
  planOf: (challenge) => planSections(challenge.plan, isChosenOpen(challenge)),
  highlight,
  predictionOf,
  hasLongPrologue: (id) => id === 'same-number',
  asksPrediction: (id) => SURPRISES.includes(id),
  newsOf: dawnNewsOf,
  hints: (challenge, position, solution) =>
    hintsFor(challenge, position, solution).map((hint) => ({
      text: puzzleHintWords(challenge.plan, hint),
      move: hint.kind === 'move' ? hint.move : undefined,
    })),
  puzzleWords: (id) => puzzleWordsIn((part) => messageFor(`puzzle_${id}_${part}`)),
  // A puzzle without a task text shows its goal instead, which counts the student's progress.
  taskWords: (id, position) => messageFor(`puzzle_${id}_task`) ?? puzzleGoalWords(puzzles.puzzle(id).goal, position),
  failureWords,
  howWords: m.puzzle_how,
  goalWords: ({ goal }, position) => puzzleGoalWords(goal, position),
  powerWords,
  turnWords,
  lossWords,
  headStart: (id) => HEAD_STARTS[id],
  remark,
  isAboutProgress: ({ goal }) => goal.kind !== 'split',
  redefinesChosen: ({ plan }) => plan.chosen !== 'majority',
  hidesReplay: ({ plan }) => !hasPromises(plan),
  interludeAfter: (repair) => (repair === 'ask_majority' ? Overlap : undefined),
  discoveryOf: (repair) => DISCOVERIES[repair as RepairId],
  Impossible: Siege,
};

export default kit;
