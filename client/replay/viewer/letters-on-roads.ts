/** The letters that the board shows at one moment of a replay. */
import { binarySearch } from '../../../shared/engine/diagram/binary-search.ts';
import { progressOf } from '../../../shared/engine/diagram/messenger-progress.ts';
import type { Letter } from '../../../shared/engine/game/message-log.ts';
import type { SessionIndex } from '../../../shared/engine/replay/session-index.ts';
import { isSameAct } from '../../../shared/engine/replay/steps.ts';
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
  const landed = [...captures, seq]
    .flatMap((event) => done.slice(endedBy(event - 1), endedBy(event)))
    .filter(({ fate, ended }) => fate === 'captured' || ended === seq)
    .slice(-CAPTURED)
    .map(({ letter, nth, fate }) => onRoad(letter, `${nth}`, fate === 'captured' ? 0.55 : 1, fate === 'captured'));
  const walking = valueAt(index.walkers, endOfAct(index, seq))
    .slice(-WALKING)
    .map((one) => onRoad(one.letter, `${one.letter.id} ${one.messenger.copy}`, progressOf(one, moment), false));
  return [...walking, ...landed];
}

function onRoad(letter: Letter, key: string, progress: number, captured: boolean): RoadLetter {
  return { key, from: letter.from, to: letter.to, progress, letter, captured };
}

/** An act's letters leave in later events, one by one. The board shows them together. */
function endOfAct({ events, seqs }: SessionIndex, seq: number): number {
  let count = countUpTo(seqs, seq);
  const act = events[binarySearch(events, (event) => event.seq >= seq)];
  if (count === 0 || act === undefined) return seq;
  while (events[count]?.type === 'departed' || isSameAct(act, events[count] ?? null)) count += 1;
  return seqs[count - 1] ?? seq;
}
