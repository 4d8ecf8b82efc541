/** The letters that the board shows at one moment of a replay. */
import { binarySearch } from '../../../shared/engine/diagram/binary-search.ts';
import { isHeld, isWaitingItsTurn } from '../../../shared/engine/diagram/messenger-progress.ts';
import type { Letter } from '../../../shared/engine/game/message-log.ts';
import type { SessionIndex } from '../../../shared/engine/replay/session-index.ts';
import { valueAt } from '../../../shared/engine/replay/value-timeline.ts';

export interface RoadLetter {
  readonly letter: Letter;
  readonly fate: 'walking' | 'held' | 'captured';
  /** How many copies of it share that fate. */
  readonly copies?: number;
}

/** What is under way after the event `seq`, and what was captured from the event `since` on. */
export function lettersOnRoads(index: SessionIndex, seq: number, since: number): readonly RoadLetter[] {
  const { done } = index.drawing.flights;
  const endedBy = (limit: number): number => binarySearch(done, ({ ended }) => (ended ?? 0) > limit);
  const captured = done.slice(endedBy(since - 1), endedBy(seq)).filter(({ fate }) => fate === 'captured');
  const underWay = valueAt(index.walkers, seq).map((one): RoadLetter => {
    const fate = isHeld(one) && !isWaitingItsTurn(one, index.header as object) ? 'held' : 'walking';
    return { letter: one.letter, fate };
  });
  const letters = new Map<string, RoadLetter>();
  for (const one of [...underWay, ...captured.map(({ letter }): RoadLetter => ({ letter, fate: 'captured' }))])
    letters.set(keyOf(one), { ...one, copies: (letters.get(keyOf(one))?.copies ?? 0) + 1 });
  return [...letters.values()];
}

export const keyOf = ({ letter, fate }: RoadLetter): string => `${letter.id} ${fate}`;
