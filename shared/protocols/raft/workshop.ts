import { changedLines, hasChoice, type Workshop } from '../../learning/puzzles/workshop.ts';
import { attackChallenge, storedAttack, tryAttack } from './attacks.ts';
import { CHOICES, RAFT, type Design } from './design.ts';
import { moveId, type Challenge, type Move } from './position.ts';
import { playOutUndisturbed, puzzles, type Types } from './puzzles.ts';

export const WORKSHOP_DEMANDS = { 'raft-workshop': { locked: {}, down: 1 } } as const;

/** `BLOCKING` choices can stall the armies. `HARMLESS` ones split them only together with a real flaw. */
const BLOCKING = { need: ['3'], quorum: ['3'] };
const HARMLESS = { ...BLOCKING, votes: ['newer'], commit: ['or-all'] };

/** Repairs one flaw after another, and blames the one whose repair stops the attack. */
function lineAtFault(design: Design, { isOutage = false }: Challenge, win: readonly Move[]): string | undefined {
  const lines = changedLines<Design>(RAFT, design);
  if (isOutage) return lines.find((line) => hasChoice(BLOCKING, line, design[line]));
  const flaws = lines.filter((line) => !hasChoice(HARMLESS, line, design[line]));
  return flaws.find((_, index) => {
    const repairs = Object.fromEntries(flaws.slice(0, index + 1).map((line) => [line, RAFT[line]]));
    return tryAttack(attackChallenge({ ...design, ...repairs }), win.map(moveId)) === null;
  });
}

export const workshop: Workshop<Types, Design> = {
  model: puzzles,
  textbook: RAFT,
  choices: CHOICES,
  demands: WORKSHOP_DEMANDS,
  attackOn: attackChallenge,
  storedAttack,
  outageOf: (attack) => ({ ...attack, cutOff: 2, isOutage: true }),
  freshRound: playOutUndisturbed,
  lineAtFault,
};
