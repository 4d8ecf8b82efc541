/**
 * An honest officer. It proposes, and takes the value that the promises report. Without enough answers it tries a
 * higher number. Once it knows the chosen time, it claims it, announces it and orders the attack.
 */
import { canProve, firstKnownAt } from '../../knowledge.ts';
import { numberAbove } from '../../own-numbers.ts';
import { highestReported } from '../../safe-values.ts';
import { samePair, voteIn } from '../../letters.ts';
import { acceptorsOf, armiesOf, armyOf, quorumOf, seatsOf } from '#shared/engine/game/seats.ts';
import type { PlayerCommand } from '../commands.ts';
import type { PlayerView } from '../view.ts';

export interface OfficerBotOptions {
  /** The time that it proposes if no promise reports a value. */
  readonly wish: string;
  /** Milliseconds of game time without progress before it tries a higher number. Unequal values end a proposer duel. */
  readonly patience: number;
  /** The highest number that it used before the game. */
  readonly used?: number;
  /** Proposes its wish, whatever the promises report. */
  readonly stubborn?: boolean;
  /** Waits for only one promise instead of a quorum. */
  readonly hasty?: boolean;
}

/** The next act, or null while it waits for letters. `now` is game time. */
export function officerBot(view: PlayerView, temper: OfficerBotOptions, now: number): PlayerCommand | null {
  const { wish, patience, used = 0, stubborn = false, hasty = false } = temper;
  const { proposer, knowledge, header } = view;
  const heeds = (value: string): boolean => !stubborn || value === wish;
  const known = firstKnownAt(knowledge.known);
  if (known !== null && heeds(known.value)) return closingMoves(view)[0] ?? null;
  const told = firstKnownAt(knowledge.told);
  if (told !== null && heeds(told.value)) return view.order === undefined ? { type: 'order', value: told.value } : null;

  // A raid ends the round, whatever promises arrive afterwards.
  const n = view.mishap === 'raid' ? 0 : proposer.highest;
  const generals = acceptorsOf(header.armies);
  const reports = proposer.promises.get(n);
  if (n > 0 && !proposer.accepts.has(n) && reports && reports.size >= (hasty ? 1 : quorumOf(header.armies))) {
    const reported = stubborn ? undefined : highestReported(reports)[0];
    return { type: 'accept', to: generals, n, value: reported ?? wish };
  }
  if (n > 0 && now - view.lastSentAt < patience) return null;
  const next = nextNumber(view, used);
  // The ballot numbers may be exhausted. Then there is nothing left to try.
  return Number.isSafeInteger(next) ? { type: 'prepare', to: generals, n: next } : null;
}

/** The officer's lowest own number above every number that it has seen, and above `used`. */
export function nextNumber({ seat, header, proposer, highestSeen }: PlayerView, used = 0): number {
  return numberAbove(seat, header, Math.max(proposer.highest, highestSeen, used));
}

/** The highest number for which the officer holds promises from a majority. Null if there is none. */
export function highestPromisedRound({ proposer, header }: PlayerView): number | null {
  const complete = [...proposer.promises].filter(([, reports]) => reports.size >= quorumOf(header.armies));
  return complete.length === 0 ? null : Math.max(...complete.map(([n]) => n));
}

/** Whether the officer has made a claim that it can prove. Any such claim will do. */
export function hasClaimed({ claims, knowledge, header }: PlayerView): boolean {
  return claims.some((claim) => canProve(knowledge, claim, quorumOf(header.armies)));
}

/** The armies, other than its own, to which the player has not announced a time that it knows. */
export function armiesNotYetTold({ seat, header, sent, knowledge }: PlayerView): readonly number[] {
  const told = sent.filter((letter) => letter.kind === 'announce' && knowledge.known.has(letter.value));
  return armiesOf(header.armies).filter((army) => army !== armyOf(seat) && !told.some(({ to }) => armyOf(to) === army));
}

/** What is left to do once the officer knows the chosen time: claim it, announce it and order the attack. */
export function closingMoves(view: PlayerView): readonly PlayerCommand[] {
  const { header, seat, knowledge, order } = view;
  const value = firstKnownAt(knowledge.known)?.value;
  if (value === undefined) return [];
  const claim = provenClaim(view, value);
  const others = seatsOf(header.armies).filter((other) => other !== seat);
  return [
    ...(hasClaimed(view) || claim === null ? [] : [claim]),
    ...(armiesNotYetTold(view).length === 0 ? [] : [{ type: 'announce', to: others, value } as const]),
    ...(order === undefined ? [{ type: 'order', value } as const] : []),
  ];
}

export function claimOf({ received }: PlayerView, n: number, value: string): Extract<PlayerCommand, { type: 'claim' }> {
  const evidence = [...received.values()]
    .map(({ letter }) => letter)
    .filter((letter) => samePair(voteIn(letter), { n, value }));
  return { type: 'claim', n, value, evidence: evidence.map(({ id }) => id) };
}

export function provenClaim(view: PlayerView, value: string): ReturnType<typeof claimOf> | null {
  const { knowledge, header } = view;
  const n = [...knowledge.evidence.keys()].find((one) =>
    canProve(knowledge, { n: one, value }, quorumOf(header.armies)),
  );
  return n === undefined ? null : claimOf(view, n, value);
}
