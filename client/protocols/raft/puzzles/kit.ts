import {
  GENERALS,
  NAMES,
  divergenceStep,
  termAt,
  type Challenge,
  type Move,
  type RaftPosition,
} from '#shared/protocols/raft/position.ts';
import { puzzles, type Types } from '#shared/protocols/raft/puzzles.ts';
import { m } from '#messages';
import { puzzleWordsIn, type Hint, type PuzzleKit } from '#client/learning/puzzles/kit.ts';
import { messageFor } from '#client/ui/words/by-id.ts';
import { listed } from '#client/ui/words/text.ts';
import { placeName } from '../board/places.ts';
import { raftBoardPosition } from '../board/board-position.ts';
import Completeness from './Completeness.svelte';
import { faultyLine, planOf } from './plan.ts';
import { predictionOf } from './prediction.ts';
import { boardViewOf } from './view.ts';
import { highlight, lastTurn, milestoneWords, moveWords, pileWords, turnWords } from './words.ts';
import searchScript from './search.worker.ts?worker&url';

/** Three hints: where the armies should end up, the next intermediate goal, and the move itself. */
function hints(challenge: Challenge, position: RaftPosition, solution: readonly Move[]): readonly Hint<Types>[] {
  const positions = puzzles.positionsOf(challenge, solution, position);
  const end = positions.at(-1) ?? position;
  const step = divergenceStep(end) ?? 0;
  const armies = GENERALS.flatMap((id) =>
    end.generals[id].route
      .slice(step - 1, step)
      .map((entry) => m.raft_hint_army({ who: NAMES[id], place: placeName(entry) })),
  );
  const next = positions.flatMap((_, index) => milestoneWords(challenge, positions.slice(0, index + 1)) ?? []);
  return [
    {
      text: m.puzzle_hint_ending({ count: solution.length, ending: step === 0 ? m.raft_goal_stall() : listed(armies) }),
    },
    ...next.slice(0, 1).map((event) => ({ text: m.raft_hint_next({ event }) })),
    ...solution.slice(0, 1).map((move) => ({ text: m.puzzle_hint_move({ move: moveWords(position, move) }), move })),
  ];
}

/** The name of the general whose log ends in an earlier term than both others', if there is one. */
function outdatedIn({ generals }: RaftPosition): string | undefined {
  const ends = generals.map(({ log }) => termAt(log, log.length));
  return NAMES[ends.findIndex((own, id) => ends.every((other, i) => i === id || other > own))];
}

function lossWords(challenge: Challenge, positions: readonly RaftPosition[]): string {
  const turn = lastTurn(challenge, positions);
  if (turn === null) return '';
  const { before, after, move } = turn;
  // These hints fit only a faulty commit rule. Under any other flaw, such an entry can still be lost.
  if (faultyLine(challenge) === 'commit' && move.kind === 'append') {
    const entry = after.generals[move.from].route[move.step - 1];
    if (entry?.term === move.term) return m.raft_hint_protected({ place: placeName(entry) });
    const outdated = outdatedIn(after);
    if (outdated !== undefined && outdated !== outdatedIn(before)) return m.raft_hint_outdated({ who: outdated });
  }
  return m.raft_hint_lost({ move: moveWords(before, move) });
}

/** Describes the limits on timeouts and orders, which explain why their buttons run out. */
function limitsOf({ terms, orders, entries = 0 }: Challenge, positions: readonly RaftPosition[]): string {
  if (orders === undefined) return m.raft_board_entries({ terms, entries });
  return m.raft_board_orders_left({ terms, count: Math.max(0, orders - (positions.at(-1)?.orders.length ?? 0)) });
}

const kit: PuzzleKit<Types> = {
  model: puzzles,
  searchScript,
  boardPositionOf: (challenge, positions) =>
    raftBoardPosition({ ...boardViewOf(challenge, positions), limits: limitsOf(challenge, positions) }),
  planOf,
  highlight,
  predictionOf,
  hints,
  puzzleWords: (id) => puzzleWordsIn((part) => messageFor(`raft_puzzle_${id}_${part}`)),
  taskWords: (id) => messageFor(`raft_puzzle_${id}_task`) ?? '',
  failureWords: (repair) => messageFor(`raft_fix_${repair}_verdict`) ?? '',
  howWords: m.raft_board_how,
  goalWords: ({ isAboutProgress = false }) => (isAboutProgress ? m.raft_goal_stall() : m.raft_goal_part()),
  powerWords: ({ isAboutProgress = false }) => (isAboutProgress ? m.raft_board_stall() : m.raft_board_powers()),
  turnWords,
  lossWords,
  remark: pileWords,
  interludeAfter: (repair) => (repair === 'longest-log' ? Completeness : undefined),
  outcomeOf(challenge, positions) {
    const end = positions.at(-1) ?? puzzles.opening(challenge);
    const step = divergenceStep(end);
    if (!puzzles.isWon(challenge, end)) return { won: true, words: m.raft_outcome_together() };
    return { won: false, words: step === null ? m.raft_outcome_stuck() : m.raft_outcome_parted({ step }) };
  },
};

export default kit;
