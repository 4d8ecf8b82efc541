/** The texts of puzzles and their repairs, in the reader's language. */
import type { Position } from '../../../../shared/protocols/paxos/puzzles/position.ts';
import { PUZZLES, type PuzzleId, type RepairId } from '../../../../shared/protocols/paxos/puzzles/puzzles.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { PuzzleWords } from '../../../learning/puzzles/kit.ts';
import { messageFor } from '../../../ui/words/by-id.ts';
import { goalWords } from './words.ts';

/** Only a puzzle with a choice of repairs has a `question`, and one without a win has no `hint`. */
export function puzzleWords(id: PuzzleId): PuzzleWords {
  const takeaway = messageFor(`puzzle_${id}_takeaway`);
  return {
    brief: messageFor(`puzzle_${id}_brief`),
    headStart: messageFor(`puzzle_${id}_head_start`),
    hint: messageFor(`puzzle_${id}_hint`) ?? '',
    // With nothing to repair, the win itself leads to the takeaway.
    why: messageFor(`puzzle_${id}_why`) ?? takeaway,
    question: messageFor(`puzzle_${id}_question`) ?? '',
    earned: messageFor(`puzzle_${id}_earned`),
    takeaway,
  };
}

/** A goal that counts the student's progress serves as its own task. */
export function taskWords(id: PuzzleId, position?: Position): string {
  return messageFor(`puzzle_${id}_task`) ?? goalWords(PUZZLES[id].goal, position);
}

/** Why a wrong repair fails. Two of them are also choices in the workshop. */
export function failureWords(id: RepairId): string {
  if (id === 'count_letters') return m.workshop_why_letters();
  if (id === 'one_number') return m.workshop_why_shared();
  return messageFor(`puzzle_fix_${id}_verdict`) ?? '';
}
