/** With the setting `sets`, a room plays battles in sets of four, with one score. The red army uses a different trick in each. */

import type { Dice } from '../game/dice.ts';
import type { Winner } from '../game/verdict.ts';

export const TRICKS = ['delay', 'copy', 'capture', 'raid'] as const;
export type Trick = (typeof TRICKS)[number];

/** A finished battle of a set. A game names its players by seat, and a room by member. */
export interface BattleResult<Player = string> {
  readonly trick: Trick;
  readonly winner: Winner;
  /** The players who had each rotating part, or experienced each teaching moment. The protocol defines the keys. */
  readonly parts: Readonly<Record<string, readonly Player[]>>;
  /** Left out in a room's first set, and without the setting `drawn`. */
  readonly set?: DrawnSet;
}

/** A set after the first, whose tricks come in random order. Players learn that `order` only one battle ahead. */
export interface DrawnSet {
  readonly number: number;
  readonly order: readonly Trick[];
}

/** The result of a game in which a friend commanded the red army. It belongs to no set. */
export interface VersusResult {
  readonly winner: Winner;
}

export type BattleScore = Readonly<Record<'blue' | 'red', number>>;

export interface Sets {
  /** The finished battles of the latest set. `alone`: one person played, so the result says whether they erred. */
  readonly battles: readonly (BattleResult & { readonly session: string; readonly alone?: true })[];
  /** The room's score. It covers every set and every game against a friend, less the battles that were played alone. */
  readonly total: BattleScore;
  /** The score of those battles. Absent until one has been played. */
  readonly alone?: BattleScore;
  /** For each part, the members who have had it in any set, the latest last. */
  readonly turns: BattleResult['parts'];
}

export const NO_SET_STANDINGS: Sets = { battles: [], total: { blue: 0, red: 0 }, turns: {} };

/** The finished battles of the set in progress. Empty if the next battle starts a new set. */
export const setSoFar = ({ battles }: Sets): Sets['battles'] => (battles.length < TRICKS.length ? battles : []);

/** The next battle's set, or undefined in the first set. A new set never opens with the previous set's first or last trick. */
export function drawSet(sets: Sets, dice: Dice): DrawnSet | undefined {
  const { battles } = sets;
  if (battles.length < TRICKS.length) return battles[0]?.set;
  const first = dice.pick(TRICKS.filter((one) => one !== battles[0]?.trick && one !== battles.at(-1)?.trick));
  const order = [first, ...dice.shuffled(TRICKS.filter((one) => one !== first))];
  return { number: (battles[0]?.set?.number ?? 1) + 1, order };
}

export function withResult(sets: Sets, battle: Sets['battles'][number], isHere: (member: string) => boolean): Sets {
  const turns = Object.entries(battle.parts).map(([part, members]) => {
    const others = (sets.turns[part] ?? []).filter((one) => isHere(one) && !members.includes(one));
    return [part, [...others, ...members]] as const;
  });
  const tally = battle.alone ? 'alone' : 'total';
  const score = sumOf([sets[tally] ?? scoreOf([]), scoreOf([battle])]);
  return {
    ...sets,
    battles: [...setSoFar(sets), battle],
    [tally]: score,
    turns: { ...sets.turns, ...Object.fromEntries(turns) },
  };
}

/** Adds a versus game to the score, and records its commander, because that job rotates like any other part. */
export function withVersusResult(sets: Sets, result: VersusResult, commander: string | null): Sets {
  const red = [
    ...(sets.turns['red'] ?? []).filter((one) => one !== commander),
    ...(commander === null ? [] : [commander]),
  ];
  return { ...sets, total: sumOf([sets.total, scoreOf([result])]), turns: { ...sets.turns, red } };
}

/**
 * The red army's trick in the next battle. A copy can mislead only an officer, so it is postponed if no person is an
 * officer. `isLossless`: a program has a seat, and expects letters only to be delayed or copied.
 */
export function nextTrick(sets: Sets, hasOfficer: boolean, isLossless: boolean, drawn?: DrawnSet): Trick {
  const before = setSoFar(sets);
  if (drawn !== undefined) {
    const left = drawn.order.filter((one) => before.every(({ trick }) => trick !== one));
    return left.find((one) => one !== 'copy' || hasOfficer) ?? 'copy';
  }
  const second = before[1]?.trick ?? (hasOfficer ? 'copy' : 'capture');
  const trick = (['delay', second, second === 'copy' ? 'capture' : 'copy', 'raid'] as const)[before.length] ?? 'delay';
  return isLossless && trick === 'capture' ? 'delay' : isLossless && trick === 'raid' ? 'copy' : trick;
}

export function scoreOf(battles: readonly { readonly winner: Winner }[]): BattleScore {
  const wins = (side: Winner): number => battles.filter(({ winner }) => winner === side).length;
  return { blue: wins('blue'), red: wins('red') };
}

export function sumOf(scores: readonly BattleScore[]): BattleScore {
  return scores.reduce((sum, { blue, red }) => ({ blue: sum.blue + blue, red: sum.red + red }), { blue: 0, red: 0 });
}

/** What a game is listed as: its protocol, and its battle's trick or its scene of the story. */
export interface GameLabel {
  readonly protocol?: string;
  readonly trick?: Trick | undefined;
  readonly scene?: string | undefined;
}

/** Reads the label from the header of a record or of a seat's log. The header may come from a file, so it isn't trusted. */
export function gameLabelIn(header: object): GameLabel {
  const {
    protocol,
    story,
    ambush,
    trick = ambush?.trick,
  } = header as GameLabel & { story?: unknown; ambush?: GameLabel };
  return {
    ...(protocol !== undefined && { protocol }),
    trick: TRICKS.find((one) => one === trick),
    scene: typeof story === 'string' ? story : undefined,
  };
}
