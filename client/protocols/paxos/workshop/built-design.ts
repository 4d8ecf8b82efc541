import { CHOICES, TEXTBOOK, type Design } from '../../../../shared/protocols/paxos/puzzles/design.ts';
import { parseSavedWork, savedWorkKey } from '../../../learning/workshop/stored-work.ts';
import { recall } from '../../../platform/browser/storage.ts';

/** The design with which the student won the workshop, or else the textbook's. */
export function builtDesign(): Design {
  const work = parseSavedWork(recall(savedWorkKey('workshop')) ?? '', CHOICES, true);
  return work?.isWon === true ? { ...TEXTBOOK, ...work.draft } : TEXTBOOK;
}
