/**
 * An index of one session for replays, built in one pass over its record. It holds the referee's findings for each event,
 * and the state after it. It is immutable, and every moment costs about the same to read.
 */
import type { MessengerProgress } from '../diagram/messenger-progress.ts';
import { drawEvent, newSpaceTime, type DiagramNotation, type SpaceTime } from '../diagram/space-time.ts';
import { newWatchedGame, watchEvent } from '../diagram/watched-game.ts';
import type { GameEvent } from '../game/events.ts';
import type { BaseHeader } from '../game/header.ts';
import type { Protocol } from '../game/protocol.ts';
import type { SessionRecord } from '../game/record.ts';
import type { Seat } from '../game/seats.ts';
import type { Referee } from '../game/state.ts';
import type { JudgedEvent } from '../game/verdict.ts';
import { replayableEvents } from './tolerant-reader.ts';
import { newTimeline, setValueFrom, type ValueTimeline } from './value-timeline.ts';

/** A protocol may add timelines of its own. */
export interface SessionIndex {
  readonly protocol: Protocol;
  readonly header: BaseHeader;
  /** In order. A seq may be missing if the record holds events that this game does not know. */
  readonly events: readonly GameEvent[];
  readonly seqs: readonly number[];
  /** Each event with the referee's findings, at the same indexes as `events`. */
  readonly seen: readonly JudgedEvent[];
  /** The space-time diagram of the whole game. */
  readonly drawing: SpaceTime;
  /** Messengers under way, oldest first. Holds only the newest `WALKERS`. */
  readonly walkers: ValueTimeline<readonly MessengerProgress[]>;
  readonly down: ValueTimeline<readonly Seat[]>;
}

/** Whether this game was taken out of a game of many instances. */
export const isInstance = ({ protocol: { outline }, header }: Pick<SessionIndex, 'protocol' | 'header'>): boolean =>
  outline.instanceField !== undefined && header[outline.instanceField] !== undefined;

/** The most messengers that fit on the map. */
const WALKERS = 40;
const MOVEMENTS: ReadonlySet<string> = new Set(['departed', 'diverted', 'delivered', 'captured']);

/** `each` is called after every event. */
export function indexRecord(
  protocol: Protocol,
  { header, events: lines }: SessionRecord,
  notation: DiagramNotation,
  each?: (judged: JudgedEvent, referee: Referee) => void,
): SessionIndex {
  const events = replayableEvents(protocol, lines, header);
  const game = newWatchedGame(protocol, header);
  const index: SessionIndex = {
    protocol,
    header,
    events,
    seqs: events.map(({ seq }) => seq),
    seen: game.seen,
    drawing: newSpaceTime(protocol.outline, notation, header),
    walkers: newTimeline<readonly MessengerProgress[]>([]),
    down: newTimeline<readonly Seat[]>([]),
  };
  for (const event of events) {
    const judged = watchEvent(game, event);
    drawEvent(index.drawing, judged);
    if (MOVEMENTS.has(event.type)) setValueFrom(index.walkers, event.seq, [...game.walkers.values()].slice(-WALKERS));
    if (event.type === 'crashed' || event.type === 'recovered') {
      setValueFrom(index.down, event.seq, [...game.referee.messages.down.keys()]);
    }
    each?.(judged, game.referee);
  }
  return index;
}
