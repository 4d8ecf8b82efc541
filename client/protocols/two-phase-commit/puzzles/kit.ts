/** How the page shows two-phase commit's puzzles. */
import {
  puzzles,
  type PuzzleId,
  type RepairId,
  type Types,
} from '../../../../shared/protocols/two-phase-commit/puzzles/model.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { Kit, PuzzleWords } from '../../../learning/puzzles/kit.ts';
import { highlight, predictionOf } from './film.ts';
import { remark, sceneOf } from './scene.ts';
import { hints, lossWords, planOf, turnWords } from './words.ts';
import searchScript from './search.worker.ts?worker&url';

const PUZZLES: Readonly<Record<PuzzleId, () => PuzzleWords>> = {
  'majority-commit': () => ({
    brief: m.tpc_puzzle_majority_commit_brief(),
    hint: m.tpc_puzzle_majority_commit_hint(),
    why: m.tpc_puzzle_majority_commit_why(),
    question: m.tpc_puzzle_majority_commit_question(),
    earned: m.tpc_puzzle_majority_commit_earned(),
    takeaway: m.tpc_puzzle_majority_commit_takeaway(),
  }),
  'leave-after-yes': () => ({
    brief: m.tpc_puzzle_leave_after_yes_brief(),
    hint: m.tpc_puzzle_leave_after_yes_hint(),
    why: m.tpc_puzzle_leave_after_yes_why(),
    question: m.tpc_puzzle_leave_after_yes_question(),
    earned: m.tpc_puzzle_leave_after_yes_earned(),
    takeaway: m.tpc_puzzle_leave_after_yes_takeaway(),
  }),
};

const TASKS: Readonly<Record<PuzzleId, () => string>> = {
  'majority-commit': m.tpc_puzzle_majority_commit_task,
  'leave-after-yes': m.tpc_puzzle_leave_after_yes_task,
};

/** Why each wrong repair fails. */
const FAILURES: Readonly<Partial<Record<RepairId, () => string>>> = {
  quiet_majority: m.tpc_puzzle_fix_quiet_majority_verdict,
  count_letters: m.tpc_puzzle_fix_count_letters_verdict,
  wait_longer: m.tpc_puzzle_fix_wait_longer_verdict,
  attack_anyway: m.tpc_puzzle_fix_attack_anyway_verdict,
};

const kit: Kit<Types> = {
  model: puzzles,
  searchScript,
  sceneOf,
  planOf,
  highlight,
  predictionOf,
  hints,
  puzzleWords: (id) => PUZZLES[id as PuzzleId](),
  taskWords: (id) => TASKS[id as PuzzleId](),
  failureWords: (repair) => FAILURES[repair as RepairId]?.() ?? '',
  howWords: m.tpc_puzzle_how,
  goalWords: () => m.tpc_puzzle_goal(),
  powerWords: ({ powers }) => (powers.copy > 0 ? m.puzzle_power_copy({ count: powers.copy }) : m.tpc_puzzle_power()),
  turnWords,
  lossWords,
  remark,
};

export default kit;
