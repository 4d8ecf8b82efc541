import { armiesOf } from '#shared/engine/game/seats.ts';
import { higherNumber, play, positionsOf, startRound } from './moves.ts';
import { generalIn, officerIn, opening, timesChosen, type Move, type PaxosPosition, type Setup } from './position.ts';

export type RedArmyGoal =
  /** Two different times are chosen. */
  | { readonly kind: 'split' }
  /** No time can ever be chosen, even if every letter now gets through. */
  | { readonly kind: 'deadlock' }
  /** A fresh round gets no time chosen, when this many generals are down and the old letters are lost. */
  | { readonly kind: 'outage'; readonly down: 0 | 1 }
  /** Proposals are refused in this many rounds while nothing is chosen. */
  | { readonly kind: 'stall'; readonly rounds: number }
  /** This time is the first to be chosen, while an officer who mixes numbers believes in another. */
  | { readonly kind: 'choose'; readonly value: string };

export interface Challenge extends Setup {
  readonly goal: RedArmyGoal;
  /** Moves that are played before the student's first. */
  readonly prologue?: readonly Move[];
}

export function startPosition(challenge: Challenge): PaxosPosition {
  return positionsOf(challenge, challenge.prologue ?? []).at(-1) ?? opening(challenge);
}

export function isWon(challenge: Challenge, position: PaxosPosition): boolean {
  const { goal } = challenge;
  switch (goal.kind) {
    case 'split':
      return position.chosen.length > 1 && timesChosen(position).length > 1;
    case 'deadlock':
      return wayToAgree(challenge, position) === null;
    case 'outage':
      return freshRounds(challenge, position, goal.down).some((round) => round.at(-1)?.chosen.length === 0);
    case 'stall':
      return position.chosen.length === 0 && position.spoiled >= goal.rounds;
    case 'choose':
      return challenge.plan.mixesNumbers === true && position.chosen[0]?.value === goal.value;
  }
}

/**
 * How a time gets chosen once the red army stops interfering, or null if it never can. Trying one officer at a time is
 * enough, because officers only get in each other's way. It either finishes its round or, after a time-out, starts a
 * higher one.
 */
export function wayToAgree(setup: Setup, position: PaxosPosition): readonly PaxosPosition[] | null {
  if (position.chosen.length > 0) return [];
  const active = armiesOf(setup.cast.officers).filter((officer) => !officerIn(position, officer).isCut);
  // An officer who hasn't started may need two new rounds, because its first number is low.
  for (const newRounds of [0, 1, 2]) {
    for (const officer of active) {
      let way: readonly PaxosPosition[] = [];
      for (let round = 0; round < newRounds; round += 1) way = [...way, begin(setup, way.at(-1) ?? position, officer)];
      way = [...way, ...runAlone(setup, way.at(-1) ?? position, officer)];
      if ((way.at(-1) ?? position).chosen.length > 0) return way;
    }
  }
  return null;
}

/** For each general that could be down, the positions of a round in which officer 1 has the highest number yet. */
export function freshRounds(setup: Setup, position: PaxosPosition, down: 0 | 1): readonly (readonly PaxosPosition[])[] {
  const cuts = armiesOf(setup.cast.generals).map((general) => [play(setup, position, { kind: 'cut', general })]);
  const n = position.officers.some((one) => one.n > 0) ? higherNumber(setup, position, 1) : 1;
  return (down === 0 ? [[]] : cuts.toReversed()).map((cut) => {
    const started = begin(setup, withoutLetters(cut[0] ?? position), 1, n);
    return [...cut, started, ...runAlone(setup, started, 1)];
  });
}

function withoutLetters(position: PaxosPosition): PaxosPosition {
  return { ...position, officers: position.officers.map((one) => ({ ...one, held: [], stragglers: [] })) };
}

function begin(setup: Setup, position: PaxosPosition, officer: number, n?: number): PaxosPosition {
  return startRound(setup, { ...position, last: { move: { kind: 'start', officer } } }, officer, n);
}

/** Each general gets the officer's prepare, and then its accept, until a time is chosen. */
function runAlone(setup: Setup, from: PaxosPosition, officer: number): readonly PaxosPosition[] {
  const way: PaxosPosition[] = [];
  let position = from;
  for (const general of [...armiesOf(setup.cast.generals), ...armiesOf(setup.cast.generals)]) {
    for (const kind of ['late', 'deliver'] as const) {
      const { held, stragglers } = officerIn(position, officer);
      const isAwaited = stragglers.some((one) => one.kind === 'prepare' && one.general === general);
      if (!(kind === 'late' ? isAwaited : held.includes(general)) || generalIn(position, general).isCut) continue;
      way.push((position = play(setup, position, { kind, officer, general })));
      if (position.chosen.length > 0) return way;
    }
  }
  return way;
}
