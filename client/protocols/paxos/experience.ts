/** Remembers which ideas this browser's player has met in battles, so that the desk and dawn explain each only once. */
import type { CoachingHistory } from '#shared/protocols/paxos/account/own-move.ts';
import { recall, remember, tabStorage } from '../../platform/browser/storage.ts';
import type { PlayerHeader } from '#shared/protocols/paxos/play/header.ts';

const MET = 'battles/met';
// These two keys hold data about the tab's latest game.
const SLIPS = 'battles/slips';
const MET_BEFORE = 'battles/met-before';

const wordsIn = (text: string | null): readonly string[] => text?.split(' ') ?? [];

export const hasSeenIdea = (idea: string): boolean => wordsIn(recall(MET)).includes(idea);

export function markIdeaSeen(idea: string): void {
  remember(MET, [...wordsIn(recall(MET)).filter((other) => other !== idea), idea].join(' '));
}

function keptFor(game: string, key: string): readonly string[] | null {
  const [id, ...words] = wordsIn(tabStorage.recall(key));
  return id === game ? words : null;
}

/** Records that the referee has warned the player about this rule. */
export function noteRuleWarning(game: string, rule: string): void {
  tabStorage.remember(SLIPS, [game, ...new Set([...(keptFor(game, SLIPS) ?? []), rule])].join(' '));
}

/** The player's experience in this game. It excludes what the game's own dawn has shown, so a reload shows the same text. */
export function experienceIn(game: string): CoachingHistory {
  const shown = keptFor(game, MET_BEFORE) ?? wordsIn(recall(MET));
  tabStorage.remember(MET_BEFORE, [game, ...shown].join(' '));
  return { slips: keptFor(game, SLIPS) ?? [], shown };
}

/** Notes whether the referee keeps silent in this battle. Returns whether that differs from this tab's last battle. */
export function noteCoach({ id, uncoached, learnt }: PlayerHeader): boolean {
  const coach = uncoached === true && learnt?.length !== 0 ? 'silent' : 'warning';
  const [last = 'warning', since] = tabStorage.recall('coach')?.split(' ') ?? [];
  if (coach !== last) tabStorage.remember('coach', `${coach} ${id}`);
  return coach !== last || since === id;
}
