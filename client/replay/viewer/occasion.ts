/** Tells a replay where its game was played, which a record doesn't fully say, so that a seat's desk looks as it did then. */
import { getContext, setContext } from 'svelte';
import type { Occasion } from '../../ui/board/player-game.ts';
import type { SessionSummary } from '../library/stored-session.ts';

const OCCASION = Symbol('occasion');

export function provideOccasion(occasion: () => Occasion): void {
  setContext(OCCASION, occasion);
}

export const occasionOf = (card: SessionSummary | null): Occasion => ({
  isLesson: Boolean(card?.lesson),
  isInClass: card?.origin === 'class',
});

/** `header` is the header of the record, or of a player's own log, which names no lesson. */
export function useOccasion(header: () => object): () => Occasion {
  const provided = getContext<(() => Occasion) | undefined>(OCCASION) ?? (() => occasionOf(null));
  return () => ({ ...provided(), isLesson: provided().isLesson || 'lesson' in header() });
}
