/**
 * An index of one session for replays, made in one pass over its record. It holds the meaning of each event, and what
 * held after it. It never changes, and every moment costs about the same to read.
 */
import type { MessengerProgress } from '../diagram/messenger-progress.ts';
import { draw, newSpaceTime, type Notation, type SpaceTime } from '../diagram/space-time.ts';
import { newWatchedGame, watchEvent } from '../diagram/watched-game.ts';
import type { GameEvent } from '../game/events.ts';
import type { Header } from '../game/header.ts';
import type { Protocol } from '../game/protocol.ts';
import type { SessionRecord } from '../game/record.ts';
import type { Seat } from '../game/seats.ts';
import type { Referee } from '../game/state.ts';
import type { JudgedEvent } from '../game/verdict.ts';
import { replayable } from './tolerant-reader.ts';
import { newTimeline, note, valueAt, type ValueTimeline } from './value-timeline.ts';

/** A protocol may add timelines of its own. */
export interface SessionIndex {
  readonly protocol: Protocol;
  readonly header: Header;
  /** In order. A seq may be missing if the record holds events that this game does not know. */
  readonly events: readonly GameEvent[];
  readonly seqs: readonly number[];
  /** The meaning of each event, at the same indexes as `events`. */
  readonly seen: readonly JudgedEvent[];
  /** The space-time diagram of the whole game. */
  readonly drawing: SpaceTime;
  /** Messengers under way, oldest first. Holds only the newest `WALKERS`. */
  readonly walkers: ValueTimeline<readonly MessengerProgress[]>;
  readonly captured: ValueTimeline<number>;
  /** The seats that a raid has taken down. */
  readonly down: ValueTimeline<readonly Seat[]>;
  readonly paused: ValueTimeline<boolean>;
}

/** Whether this game was taken out of a game of many instances. */
export const isInstance = ({ protocol: { outline }, header }: Pick<SessionIndex, 'protocol' | 'header'>): boolean =>
  outline.instanceField !== undefined && header[outline.instanceField] !== undefined;

/** More do not fit on a map. */
const WALKERS = 40;

/** `each` is called after every event. */
export function indexRecord(
  protocol: Protocol,
  { header, events: lines }: SessionRecord,
  notation: Notation,
  each?: (judged: JudgedEvent, referee: Referee) => void,
): SessionIndex {
  const events = replayable(protocol, lines, header);
  const game = newWatchedGame(protocol, header);
  const index: SessionIndex = {
    protocol,
    header,
    events,
    seqs: events.map(({ seq }) => seq),
    seen: game.seen,
    drawing: newSpaceTime(protocol.outline, notation, header),
    walkers: newTimeline<readonly MessengerProgress[]>([]),
    captured: newTimeline(0),
    down: newTimeline<readonly Seat[]>([]),
    paused: newTimeline(false),
  };
  for (const event of events) {
    const judged = watchEvent(game, event);
    draw(index.drawing, judged);
    take(index, game.walkers, event);
    if (event.type === 'crashed' || event.type === 'recovered') {
      note(index.down, event.seq, [...game.referee.messages.down.keys()]);
    }
    each?.(judged, game.referee);
  }
  return index;
}

function take(index: SessionIndex, walkers: ReadonlyMap<string, MessengerProgress>, { seq, type }: GameEvent): void {
  switch (type) {
    case 'departed':
    case 'diverted':
    case 'delivered':
    case 'captured':
      note(index.walkers, seq, [...walkers.values()].slice(-WALKERS));
      if (type === 'captured') note(index.captured, seq, valueAt(index.captured, seq) + 1);
      return;
    case 'paused':
    case 'resumed':
      note(index.paused, seq, type === 'paused');
      return;
    default:
      // Nothing else moves a messenger or stops time.
      return;
  }
}
