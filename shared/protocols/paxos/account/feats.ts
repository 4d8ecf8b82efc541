/** What each player did right in a battle, won or lost, and the one thing for which a set credits each person. */
import { seatingAt, type MoveRef } from '#shared/engine/replay/account.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import type { Account } from './account.ts';
import { type IndexedGame } from './ballots.ts';
import { wantedTimeOf } from '../play/header.ts';

/**
 * The most creditable first.
 *
 *  weighed   followed the higher of two reports     refused   refused a late proposal
 *  reported  reported an acceptance                 adopted   gave up their own time for a reported one
 *  replaced  accepted a time in place of another    won       proposed their own time, which was chosen
 */
export const FEATS = [
  'weighed',
  'refused',
  'reported',
  'adopted',
  'replaced',
  'won',
  'accepted',
  'promised',
  'asked',
] as const;

/** The teaching moments: the feats through which each role learns its rules. */
export const TEACHING_FEATS = {
  officer: ['weighed', 'adopted', 'won'],
  general: ['refused', 'reported', 'replaced'],
} as const satisfies Record<string, readonly Feat['type'][]>;
export type TeachingFeat = (typeof TEACHING_FEATS)[keyof typeof TEACHING_FEATS][number];

export interface Feat extends MoveRef {
  readonly type: (typeof FEATS)[number];
  readonly n: number;
  /** Empty if the move had no time. */
  readonly value: string;
}

export function featsIn(game: IndexedGame): readonly Feat[] {
  const faults = new Set(game.verdict.violations.filter(isMistake).map(({ seq }) => seq));
  return [...officersFeats(game), ...generalsFeats(game)].filter(({ seq }) => !faults.has(seq));
}

function officersFeats({ ballots, index, verdict }: IndexedGame): readonly Feat[] {
  return ballots.flatMap(({ officer: seat, n, seq, proposal, promises, report, gaveUp }) => {
    const asked: Feat = { type: 'asked', seat, seq, n, value: '' };
    if (proposal === null) return asked;
    const isOverruled = ({ letter: { accepted } }: (typeof promises)[number]): boolean =>
      accepted !== null && accepted.value !== proposal.value && accepted.n < (report?.letter.accepted?.n ?? 0);
    const done = [
      ['weighed', promises.some(isOverruled)],
      ['adopted', gaveUp !== null],
      ['won', proposal.value === wantedTimeOf(index.header, seat) && proposal.value === verdict.chosen[0]?.value],
    ] as const;
    return [asked, ...done.flatMap(([type, isDone]) => (isDone ? { type, seat, n, ...proposal } : []))];
  });
}

function generalsFeats({ trails, index }: IndexedGame): readonly Feat[] {
  const held = new Map<string, string>();
  return trails.flatMap(({ letter, sent: seq }): Feat | [] => {
    if (!('re' in letter)) return [];
    const move = { seat: letter.from, seq, n: letter.n, value: '' };
    if (letter.kind === 'promise')
      return { ...move, ...letter.accepted, type: letter.accepted ? 'reported' : 'promised' };
    if (letter.kind === 'reject') {
      const isLate = index.drawing.posted.get(letter.re)?.letter.kind === 'accept' && letter.n < letter.promised;
      return isLate ? { ...move, type: 'refused' } : [];
    }
    const { from, value } = letter;
    const before = held.get(from) ?? value;
    held.set(from, value);
    return { ...move, value, type: before === value ? 'accepted' : 'replaced' };
  });
}

export interface Credit extends Feat {
  /** The member who made the move, and the battle's place among those given. */
  readonly player: string;
  readonly battle: number;
}

/** Prefers a battle that was won, and then a kind of feat that nobody else is credited with. A bot's moves earn nothing. */
export function creditsIn(
  battles: readonly { readonly game: IndexedGame; readonly account: Account }[],
): readonly Credit[] {
  const all = battles.flatMap(({ game, account }, battle) =>
    featsIn(game).flatMap((feat) => {
      const player = seatingAt(account, feat)?.player ?? null;
      return player === null ? [] : { ...feat, player, battle };
    }),
  );
  const credits: Credit[] = [];
  const cost = ({ type, battle }: Credit): number =>
    100 * Number(FEATS.indexOf(type) > FEATS.indexOf('won')) +
    50 * Number(battles[battle]?.account.won !== true) +
    10 * credits.filter((one) => one.type === type).length +
    credits.filter((one) => one.battle === battle).length +
    FEATS.indexOf(type);
  for (const player of new Set(all.map((one) => one.player)))
    credits.push(
      ...all
        .filter((one) => one.player === player)
        .reverse()
        .sort((a, b) => cost(a) - cost(b))
        .slice(0, 1),
    );
  return credits;
}
