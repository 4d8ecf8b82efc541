import { binarySearch } from '#shared/engine/diagram/binary-search.ts';
import { isHeld, isWaitingItsTurn } from '#shared/engine/diagram/messenger-progress.ts';
import type { Letter } from '#shared/engine/game/message-log.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
import { valueAt } from '#shared/engine/replay/value-timeline.ts';

export interface RoadLetter {
  readonly letter: Letter;
  readonly fate: 'walking' | 'held' | 'captured';
  /** How many copies of it share that fate. */
  readonly copies?: number;
  /** The red army holds it, and a higher round has begun. */
  readonly isStale?: boolean;
}

const STRAYS = 40;

/** 0 for a letter without a number. */
const roundOf = (letter: Letter): number => ('n' in letter ? Number(letter.n) : 0);

/** Looks up what is under way after the event `seq`, and what was captured from the event `since` on. */
export function lettersOnRoads(index: SessionIndex): (seq: number, since: number) => readonly RoadLetter[] {
  const { done } = index.drawing.flights;
  const endedBy = (limit: number): number => binarySearch(done, ({ ended }) => (ended ?? 0) > limit);
  // In a record without messengers, a letter that never arrives has no event after the one that sends it.
  const mentioned = new Set(index.events.map((event) => 'letter' in event && event.letter));
  const strays = [...index.drawing.posted.values()].filter(({ letter }) => !mentioned.has(letter.id)).slice(-STRAYS);
  /** Each letter that began a higher round. */
  const rounds: { readonly seq: number; readonly n: number }[] = [];
  for (const { seq, letter } of index.drawing.posted.values())
    if (roundOf(letter) > (rounds.at(-1)?.n ?? 0)) rounds.push({ seq, n: roundOf(letter) });
  return (seq, since) => {
    const letters = new Map<string, RoadLetter>();
    const highest = rounds[binarySearch(rounds, (round) => round.seq > seq) - 1]?.n ?? 0;
    function add(letter: Letter, fate: RoadLetter['fate']): void {
      const key = roadLetterKey({ letter, fate });
      const isStale = fate === 'held' && roundOf(letter) > 0 && roundOf(letter) < highest;
      letters.set(key, { letter, fate, isStale, copies: (letters.get(key)?.copies ?? 0) + 1 });
    }
    for (const one of done.slice(endedBy(since - 1), endedBy(seq)))
      if (one.fate === 'captured') add(one.letter, 'captured');
    // The newest come first, because a lane may have no room for the others.
    for (const one of [...valueAt(index.walkers, seq)].reverse())
      add(one.letter, isHeld(one) && !isWaitingItsTurn(one, index.header as object) ? 'held' : 'walking');
    for (const one of strays) if (one.seq <= seq) add(one.letter, 'walking');
    return [...letters.values()];
  };
}

export const roadLetterKey = ({ letter, fate }: RoadLetter): string => `${letter.id} ${fate}`;
