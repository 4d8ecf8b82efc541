/** Why an army's attack failed although agreement held (SPEC.md, "The cause of a lost army"). */
import { armyOf } from '#shared/engine/game/seats.ts';
import type { MoveRef } from '#shared/engine/replay/account.ts';
import { inGameOrder, type Failure, type GradedMoves } from '#shared/engine/replay/diagnosis.ts';
import { arrivedBy } from '#shared/engine/replay/letter-trails.ts';
import { isStopped } from '../judge/battle.ts';
import { samePair } from '../letters.ts';
import type { GameHeader } from '../play/header.ts';
import type { IndexedGame } from './ballots.ts';
import { brokenLinksIn, tracedTo, type BrokenLink } from './links.ts';
import { knownVoters, type Mistake } from './mistakes.ts';

/** `seq` and `seat` are those of the army's final order. */
export interface LostArmy extends Failure<Mistake>, MoveRef {
  readonly kind: 'astray' | 'alone';
  readonly army: number;
  readonly value: string;
  readonly links: readonly BrokenLink[];
}

/** The first attack at a time that wasn't chosen, or else one that too few joined. Null if there was neither. */
export function lostArmyIn(game: IndexedGame, graded: GradedMoves<Mistake>): LostArmy | null {
  const { index, verdict } = game;
  if (isStopped(index, verdict)) return null;
  const chosen = verdict.chosen[0]?.value;
  const broken = brokenLinksIn(graded);
  const orders = new Map(index.events.flatMap((event) => (event.type === 'ordered' ? [[event.army, event]] : [])));
  const failures = inGameOrder(orders.values()).flatMap(({ army, by: seat, seq, value }): LostArmy | [] => {
    if (value === null || (value === chosen && verdict.battle.value === chosen)) return [];
    const links = sourcesOf(game, broken, value, { army, seq });
    const causes = inGameOrder(links.map(({ cause }) => cause));
    return { kind: value === chosen ? 'alone' : 'astray', army, seat, seq, value, ...tracedTo(causes, links) };
  });
  const failure = failures.find(({ kind }) => kind === 'astray') ?? failures.find(({ causes }) => causes.length > 0);
  // In a game that was cut short, a rightful order stands alone only because the others had no time for theirs.
  return failure ?? (wasCutShort(game, orders.size) ? null : (failures[0] ?? null));
}

/** The guesses and false reports on which an order rested. None if anybody whom the army heard from had real proof. */
function sourcesOf(
  game: IndexedGame,
  broken: readonly BrokenLink[],
  value: string,
  order: { readonly army: number; readonly seq: number },
): readonly BrokenLink[] {
  const { index, trails } = game;
  const news = trails.filter(({ letter }) => letter.kind === 'announce' && letter.value === value);
  const guesses = broken.filter(({ link, slip }) => link === 'proof' && slip.value === value);
  const sources = new Set(guesses.filter(({ slip }) => slip.seq === order.seq));
  const believers = [...index.minds.keys()].flatMap((seat) =>
    armyOf(seat) === order.army ? { seat, seq: order.seq } : [],
  );
  const followed = new Set<number>();
  // The list grows as each announcement leads back to its writer.
  for (const { seat, seq } of believers) {
    if (hasRealProof(game, { seat, seq }, value)) return [];
    for (const link of falseProofOf(game, broken, { seat, seq }, value)) sources.add(link);
    for (const { letter, sent } of news.filter((one) => one.letter.to === seat && arrivedBy(one, seq))) {
      if (followed.has(sent)) continue;
      followed.add(sent);
      believers.push({ seat: letter.from, seq: sent });
      const guess = guesses.find(({ slip }) => slip.rule === 'O8' && slip.by === letter.from && slip.seq <= sent);
      if (guess) sources.add(guess);
    }
  }
  // A guess is told from where it began, which is usually the claim.
  return [...sources].map((one) => (one.link === 'proof' ? { ...one, slip: one.cause } : one));
}

/** Whether a player knew of enough acceptances that had really been made. */
function hasRealProof(game: IndexedGame, believer: MoveRef, value: string): boolean {
  const { verdict, votes, quorum } = game;
  return verdict.chosen.some((pair) => {
    const cast = votes.filter((vote) => samePair(vote, pair) && vote.seq < believer.seq);
    const real = knownVoters(game, believer, pair).filter((general) => cast.some(({ seat }) => seat === general));
    return pair.value === value && real.length >= quorum;
  });
}

/** The false reports of a time that had reached a player, and were part of a seeming proof. */
function falseProofOf(
  game: IndexedGame,
  broken: readonly BrokenLink[],
  believer: MoveRef,
  value: string,
): readonly BrokenLink[] {
  const held = game.trails.filter((trail) => trail.letter.to === believer.seat && arrivedBy(trail, believer.seq));
  return broken.filter(({ link, slip: { seq, letter } }) => {
    const report = link === 'true-reports' && letter?.kind === 'promise' ? letter.accepted : null;
    const isHeld = report?.value === value && held.some(({ sent }) => sent === seq);
    return isHeld && knownVoters(game, believer, report).length >= game.quorum;
  });
}

/** The game ended before every army had its order, and before its time was up. */
function wasCutShort({ index: { header, events } }: IndexedGame, orders: number): boolean {
  const { campaign, redLimits } = header as Partial<GameHeader>;
  const ends = events.find((event) => event.type === 'dawn')?.ends ?? campaign?.ends ?? redLimits?.ends ?? Infinity;
  return orders < header.armies && (events.at(-1)?.at ?? 0) < ends;
}
