/** The two puzzles and their repairs. Either right repair gives two-phase commit. */
import { PROTOCOL_RECORD_FORMAT } from '#shared/engine/game/header.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { PlanFlaw, Model, Rematch } from '#shared/learning/puzzles/part.ts';
import { outline } from '../outline.ts';
import { campIn, GAME, isSplit, type Challenge, type Move, type Plan, type TwoPhasePosition } from './position.ts';

export type PuzzleId = (typeof outline.puzzles)[number];

/** The lines of a plan's pseudocode, in reading order. */
export type LineId = 'prepare' | 'commit' | 'abort' | 'give-up' | 'vote' | 'follow' | 'unvoted' | 'ask' | 'doubt';

export interface Types {
  readonly challenge: Challenge;
  readonly position: TwoPhasePosition;
  readonly move: Move;
}

/** A wrong repair may need another power to show how it fails. */
const REPAIRS = {
  quiet_majority: { plan: { commit: 'quiet-majority' } },
  every_yes: { plan: { commit: 'all' } },
  count_letters: { plan: { commit: 'letters' }, powers: { copy: 1 } },
  wait_longer: { plan: { doubt: 'leave-later' } },
  attack_anyway: { plan: { doubt: 'attack' } },
  keep_waiting: { plan: { doubt: 'wait' } },
} as const satisfies Record<string, Change>;
export type RepairId = keyof typeof REPAIRS;

interface Change {
  readonly plan: Partial<Plan>;
  readonly powers?: Partial<Challenge['powers']>;
}

export const PUZZLES: Readonly<Record<PuzzleId, Challenge & { readonly flaw: PlanFlaw<LineId, RepairId> }>> = {
  'majority-commit': {
    plan: { commit: 'majority', doubt: 'wait' },
    ready: [true, true, false],
    powers: { raid: 0, copy: 0 },
    flaw: { line: 'commit', repairs: ['quiet_majority', 'every_yes', 'count_letters'], right: 'every_yes' },
  },
  'leave-after-yes': {
    plan: { commit: 'all', doubt: 'leave' },
    ready: [true, true, true],
    powers: { raid: 2, copy: 0 },
    flaw: { line: 'doubt', repairs: ['wait_longer', 'attack_anyway', 'keep_waiting'], right: 'keep_waiting' },
  },
};

function repaired({ plan, ready, powers }: Challenge, repair: string): Challenge {
  const change: Change = REPAIRS[repair as RepairId];
  return { plan: { ...plan, ...change.plan }, ready, powers: { ...powers, ...change.powers } };
}

/**
 * Replays an attack against the repaired plan, leaving out moves that have become impossible. Afterwards every letter
 * gets through, and each camp that is still waiting times out once, unless it just has.
 */
function rematch(original: Challenge, attack: readonly Move[], challenge: Challenge): Rematch<TwoPhasePosition> {
  let position = GAME.opening(challenge);
  const positions = [position];
  const attempt = (move: Move | undefined): boolean => {
    if (move === undefined || GAME.legalMove(challenge, position, GAME.moveId(move)) === undefined) return false;
    positions.push((position = GAME.play(challenge, position, move)));
    return true;
  };
  let turnsAt: number | undefined;
  for (const before of GAME.positionsOf(original, attack)) {
    if (!isSplit(position)) attempt(before.move ?? undefined);
    if (position.camps.some(({ state }, camp) => state !== campIn(before, camp).state))
      turnsAt ??= positions.length - 1;
  }
  const isBroken = isSplit(position);
  const attackEnds = positions.length - 1;
  const hasAsked = position.move?.kind === 'time-out' ? position.move.camp : null;
  for (const camp of isBroken ? [] : position.camps.keys()) {
    while (attempt(GAME.legalMoves(challenge, position).find(({ kind }) => kind === 'vote' || kind === 'deliver')));
    if (camp !== hasAsked) attempt({ kind: 'time-out', camp });
  }
  return { positions, isBroken, attackEnds, turnsAt: turnsAt ?? attackEnds };
}

const MS_PER_EVENT = 500;

function recordOf(challenge: Challenge, positions: readonly TwoPhasePosition[], id: string): SessionRecord {
  const acts = [...positions.flatMap((position) => position.acts), { type: 'ended' }];
  return {
    header: { format: PROTOCOL_RECORD_FORMAT, protocol: outline.id, id, armies: challenge.ready.length },
    events: acts.map((act, index) => ({ seq: index + 1, at: (index + 1) * MS_PER_EVENT, ...act })),
  };
}

function keyOf(_: Challenge, { camps, yes, powers }: TwoPhasePosition): string {
  const states = camps.map(({ state, isDown, hasWaited, letter, vote }) => [
    state,
    isDown,
    hasWaited,
    letter?.kind,
    vote?.kind,
  ]);
  return JSON.stringify([states, yes.toSorted((a, b) => a - b), powers]);
}

export const puzzles: Model<Types> = {
  ...GAME,
  puzzle: (id) => PUZZLES[id as PuzzleId],
  isWon: (_, position) => isSplit(position),
  keyOf,
  repaired,
  rematch,
  recordOf,
};
