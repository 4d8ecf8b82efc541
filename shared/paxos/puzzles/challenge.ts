/** What the red army is trying to do, and whether it has succeeded. */
import { armiesOf } from '../../game/seats.ts';
import {
  generalIn,
  officerIn,
  opening,
  play,
  positionsOf,
  startRound,
  timesChosen,
  type Move,
  type Position,
  type Setup,
} from './position.ts';

export type Goal =
  /** Two different times are chosen. */
  | { readonly kind: 'split' }
  /** No time can ever be chosen, even if every letter now gets through. */
  | { readonly kind: 'deadlock' }
  /** Proposals are refused in this many rounds while nothing is chosen. */
  | { readonly kind: 'stall'; readonly rounds: number }
  /** This time is the first to be chosen. */
  | { readonly kind: 'choose'; readonly value: string };

export interface Challenge extends Setup {
  readonly goal: Goal;
  /** Moves that are played before the student's first. */
  readonly prologue?: readonly Move[];
}

export function startOf(challenge: Challenge): Position {
  return positionsOf(challenge, challenge.prologue ?? []).at(-1) ?? opening(challenge);
}

export function isWon(challenge: Challenge, position: Position): boolean {
  const { goal } = challenge;
  switch (goal.kind) {
    case 'split':
      return position.chosen.length > 1 && timesChosen(position).length > 1;
    case 'deadlock':
      return wayToAgree(challenge, position) === null;
    case 'stall':
      return position.chosen.length === 0 && position.spoiled >= goal.rounds;
    case 'choose':
      return position.chosen[0]?.value === goal.value;
  }
}

/**
 * How a time gets chosen once the valley is left alone, or null if it never can. One officer at a time is enough to try,
 * because officers only get in each other's way. It either finishes its round or, after a time-out, starts a higher one.
 */
export function wayToAgree(setup: Setup, position: Position): readonly Position[] | null {
  if (position.chosen.length > 0) return [];
  const active = armiesOf(setup.cast.officers).filter((officer) => !officerIn(position, officer).isCut);
  // An officer who hasn't started may need two new rounds, because its first number is low.
  for (const newRounds of [0, 1, 2]) {
    for (const officer of active) {
      const way = runAlone(setup, position, officer, newRounds);
      if (way !== null) return way;
    }
  }
  return null;
}

function runAlone(setup: Setup, from: Position, officer: number, newRounds: number): readonly Position[] | null {
  const way: Position[] = [];
  const end = (): Position => way.at(-1) ?? from;
  for (let round = 0; round < newRounds; round += 1) {
    way.push(startRound(setup, { ...end(), last: { move: { kind: 'start', officer } } }, officer));
  }
  // Each general gets a prepare, and then an accept.
  for (const general of [...armiesOf(setup.cast.generals), ...armiesOf(setup.cast.generals)]) {
    if (!officerIn(end(), officer).held.includes(general) || generalIn(end(), general).isCut) continue;
    way.push(play(setup, end(), { kind: 'deliver', officer, general }));
    if (end().chosen.length > 0) return way;
  }
  return null;
}
