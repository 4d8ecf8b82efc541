/** What this browser's player has met in battles. A desk leads them to each idea once, and dawn doesn't repeat itself. */
import type { Experience } from '../../../shared/protocols/paxos/account/own-move.ts';
import { recall, remember, tabMemory } from '../../platform/browser/storage.ts';

const MET = 'battles/met';
const SLIPS = 'battles/slips';

const wordsIn = (text: string | null): readonly string[] => text?.split(' ') ?? [];

export const hasMet = (idea: string): boolean => wordsIn(recall(MET)).includes(idea);

export function meet(idea: string): void {
  remember(MET, [...wordsIn(recall(MET)).filter((other) => other !== idea), idea].join(' '));
}

function slipsIn(game: string): readonly string[] {
  const [id, ...rules] = wordsIn(tabMemory.recall(SLIPS));
  return id === game ? rules : [];
}

/** The referee has warned the player about this rule. */
export function slip(game: string, rule: string): void {
  tabMemory.remember(SLIPS, [game, ...new Set([...slipsIn(game), rule])].join(' '));
}

export const experienceIn = (game: string): Experience => ({ slips: slipsIn(game), shown: wordsIn(recall(MET)) });
