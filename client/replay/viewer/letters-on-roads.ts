/** The letters that the board shows at one moment of a replay. */
import { binarySearch } from '../../../shared/engine/diagram/binary-search.ts';
import { progressOf } from '../../../shared/engine/diagram/messenger-progress.ts';
import type { Letter } from '../../../shared/engine/game/message-log.ts';
import type { SessionIndex } from '../../../shared/engine/replay/session-index.ts';
import { endOfMove } from '../../../shared/engine/replay/steps.ts';
import { countUpTo, valueAt } from '../../../shared/engine/replay/value-timeline.ts';
import type { Flight } from '../../ui/board/layout.ts';

export interface RoadLetter extends Flight {
  readonly letter: Letter;
  readonly captured: boolean;
}

/** More don't fit in the valley. */
const [WALKING, CAPTURED] = [10, 3];

/** A captured letter stays where it fell if that happened after the event `since`. */
export function lettersOnRoads(index: SessionIndex, seq: number, moment: number, since: number): readonly RoadLetter[] {
  const { done } = index.drawing.flights;
  const endedBy = (limit: number) => binarySearch(done, ({ ended }) => (ended ?? 0) > limit);
  const { seqs } = index.captured;
  const count = countUpTo(seqs, seq - 1);
  const captures = seqs.slice(Math.max(countUpTo(seqs, since), count - CAPTURED), count);
  // A letter that the reader delivers leaves the valley, or it would seem to be still waiting.
  const isByHand = 'byHand' in (index.events[countUpTo(index.seqs, seq - 1)] ?? {});
  const landed = [...captures, seq]
    .flatMap((event) => done.slice(endedBy(event - 1), endedBy(event)))
    .filter(({ fate, ended }) => fate === 'captured' || (ended === seq && !isByHand))
    .slice(-CAPTURED)
    .map(({ letter, nth, fate }) => onRoad(letter, `${nth}`, fate === 'captured' ? 0.55 : 1, fate === 'captured'));
  const walking = valueAt(index.walkers, endOfMove(index, seq))
    .slice(-WALKING)
    .map((one) => onRoad(one.letter, `${one.letter.id} ${one.messenger.copy}`, progressOf(one, moment), false));
  return [...walking, ...landed];
}

function onRoad(letter: Letter, key: string, progress: number, captured: boolean): RoadLetter {
  return { key, from: letter.from, to: letter.to, progress, letter, captured };
}
