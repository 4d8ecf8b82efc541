/** Paxos's puzzle model for the registry, with the pruning that keeps the search small. */
import type { Model } from '#shared/learning/puzzles/part.ts';
import type { Pair } from '../letters.ts';
import { isWon, type Challenge } from './challenge.ts';
import { GAME } from './moves.ts';
import { timesChosen, type Move, type Officer, type PaxosPosition } from './position.ts';
import { PUZZLES, withRepair, type PuzzleId, type RepairId } from './puzzles.ts';
import { puzzleRecordOf } from './record.ts';
import { replayAttack } from './rematch.ts';

export interface Types {
  readonly challenge: Challenge;
  readonly position: PaxosPosition;
  readonly move: Move;
}

export const puzzles: Model<Types> = {
  ...GAME,
  puzzle: (id) => PUZZLES[id as PuzzleId],
  prologue: ({ prologue = [] }) => prologue,
  isWon,
  keyOf: (challenge, position) => (isWasted(challenge, position) ? null : keyOf(challenge, position)),
  isHopeless,
  repaired: (challenge, repair) => withRepair(challenge, repair as RepairId),
  rematch: replayAttack,
  recordOf: puzzleRecordOf,
};

/** Every goal but a split is lost once a time is chosen. */
function isHopeless({ goal }: Challenge, { chosen }: PaxosPosition): boolean {
  return goal.kind !== 'split' && chosen.length > 0;
}

/** Unless it leads to a retry, a refusal only uses up a letter, so holding that letter back is at least as good. */
function isWasted({ plan, goal }: Challenge, { last }: PaxosPosition): boolean {
  return goal.kind !== 'deadlock' && plan.refused === undefined && last?.reply?.kind === 'reject';
}

/** Positions with the same key have the same future. Generals are interchangeable, unless the plan names one. */
function keyOf({ plan, goal }: Challenge, position: PaxosPosition): string {
  const { officers, powers } = position;
  const rank = plan.refused === undefined ? Number : rankIn(position);
  const voteKey = (vote: Pair | null): string => (vote === null ? '-' : `${rank(vote.n)}@${vote.value}`);
  // What an officer has heard matters while it is asking, and if a later round could count it again.
  const listens = ({ value }: Officer): boolean => value === null || (powers.timeout ?? 0) + (powers.restart ?? 0) > 0;
  const columns = position.generals.map(({ promised, accepted, hasSwitched, isCut }, index) => {
    const army = index + 1;
    let column = `${rank(promised)},${voteKey(accepted)}${hasSwitched ? 's' : ''}${isCut ? 'x' : ''}`;
    for (const officer of officers) {
      const { held, stragglers, heard, acceptedBy, forgotten } = officer;
      column += held.includes(army) ? 'h' : acceptedBy.includes(army) ? 'a' : '-';
      if (listens(officer)) column += heard.findIndex(({ general }) => general === army) + 1;
      if (forgotten?.by.includes(army) === true) column += `f${voteKey(forgotten)}`;
      const late = stragglers.find(({ general }) => general === army);
      if (late?.kind === 'promise') column += `l${voteKey(late.accepted)}`;
      // A late prepare does nothing unless it can still raise a promise.
      else if (late !== undefined && (late.n > promised || (powers.raid ?? 0) > 0)) column += 'p';
    }
    return column;
  });
  if (plan.wait !== 'first-general') columns.sort();
  const rounds = officers.map((officer) => {
    const { n, wish, value, heard, refused, isCut } = officer;
    const reports = listens(officer) ? heard.map(({ accepted }) => voteKey(accepted)).join() : '';
    return `${rank(n)},${value ?? `?${wish}`},${reports}${refused ?? ''}${isCut ? 'x' : ''}`;
  });
  const spoiled = goal.kind === 'stall' ? position.spoiled : 0;
  return [...columns, ...rounds, ...timesChosen(position), spoiled, ...Object.values(powers)].join('|');
}

/** Retries raise the numbers without end. Only their order matters, so ranking them leaves finitely many positions. */
function rankIn({ generals, officers }: PaxosPosition): (n: number) => number {
  const votes = [...generals, ...officers.flatMap(({ heard }) => heard)].map(({ accepted }) => accepted?.n ?? 0);
  const ballots = officers.map(({ n }, index) => (n === 0 ? index + 1 : n));
  const numbers = [...new Set([0, ...votes, ...ballots, ...generals.map(({ promised }) => promised)])];
  numbers.sort((a, b) => a - b);
  return (n) => numbers.indexOf(n);
}
