import { puzzles, type Types } from '#shared/protocols/two-phase-commit/puzzles/model.ts';
import { m } from '#messages';
import { puzzleWordsIn, type PuzzleKit } from '#client/learning/puzzles/kit.ts';
import { messageFor } from '#client/ui/words/by-id.ts';
import { highlight, predictionOf } from './film.ts';
import { timeoutRemark, boardPositionOf } from './board-position.ts';
import { hints, lossWords, planOf, turnWords } from './words.ts';
import searchScript from './search.worker.ts?worker&url';

const kit: PuzzleKit<Types> = {
  model: puzzles,
  searchScript,
  boardPositionOf,
  planOf,
  highlight,
  predictionOf,
  hints,
  puzzleWords: (id) => puzzleWordsIn((part) => messageFor(`tpc_puzzle_${id}_${part}`)),
  taskWords: (id) => messageFor(`tpc_puzzle_${id}_task`) ?? '',
  failureWords: (repair) => messageFor(`tpc_puzzle_fix_${repair}_verdict`) ?? '',
  howWords: m.tpc_puzzle_how,
  goalWords: () => m.tpc_puzzle_goal(),
  powerWords: ({ powers }) => (powers.copy > 0 ? m.puzzle_power_copy({ count: powers.copy }) : m.tpc_puzzle_power()),
  turnWords,
  lossWords,
  remark: timeoutRemark,
};

export default kit;
