/** Reads a record's non-protocol events. They may come from other programs, so a replay skips malformed ones. */
import { letterSentBy, type GameEvent } from '../game/events.ts';
import type { Setting } from '../game/header.ts';
import type { Protocol } from '../game/protocol.ts';
import type { RecordEvent } from '../game/record.ts';
import type { Seat } from '../game/seats.ts';

type Fields = Readonly<Record<string, unknown>>;

const isText = (value: unknown): boolean => typeof value === 'string';
const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0;
const isTime = (value: unknown): boolean => Number.isFinite(value) && Number(value) >= 0;
const isTimeOrNull = (value: unknown): boolean => value === null || isTime(value);

function isMessenger({ letter, copy, due, fate }: Fields): boolean {
  return isText(letter) && isCount(copy) && isTimeOrNull(due) && (fate === 'arrive' || fate === 'capture');
}

function namesSeat({ seat }: Fields, seats: readonly Seat[]): boolean {
  return seats.some((each) => each === seat);
}

/** A scene's steps, cues and answers are left out, because a replay has nothing to show for them. */
const SHAPES: Readonly<Record<string, (fields: Fields, seats: readonly Seat[]) => boolean>> = {
  departed: isMessenger,
  diverted: isMessenger,
  paused: () => true,
  resumed: () => true,
  dawn: ({ ends }) => isTime(ends),
  seated: ({ seat, player, bot }, seats) =>
    namesSeat({ seat }, seats) && (player === null || isText(player)) && typeof bot === 'boolean',
  crashed: namesSeat,
  recovered: namesSeat,
};

/** The events that can be replayed, in order. Each keeps its seq, and a synthesized event shares that of the one before. */
export function replayableEvents(
  { record, outline }: Protocol,
  events: readonly RecordEvent[],
  setting: Setting,
): readonly GameEvent[] {
  const seats = outline.seats(setting.armies);
  const known = events.filter((event): event is GameEvent & RecordEvent => {
    if (record.knows(event)) return true;
    return Object.hasOwn(SHAPES, event.type) && SHAPES[event.type]?.(event as unknown as Fields, seats) === true;
  });
  return known.some((event) => event.type === 'departed' && !event.byHand) ? known : withMessengers(known);
}

/**
 * A record without messengers gets one for each letter, which walks until the letter first arrives. In a side line of
 * such a record, it walks until the reader takes over.
 */
function withMessengers(events: readonly GameEvent[]): readonly GameEvent[] {
  const landings = new Map<string, Extract<GameEvent, { type: 'delivered' | 'captured' | 'departed' }>>();
  for (const event of events) {
    if (event.type !== 'delivered' && event.type !== 'captured' && event.type !== 'departed') continue;
    if (!landings.has(event.letter)) landings.set(event.letter, event);
  }
  const landed = new Set<string>();
  return events.flatMap((event): readonly GameEvent[] => {
    if (event.type === 'delivered' || event.type === 'captured') {
      if (landings.get(event.letter)?.type === 'departed') return [event];
      const copy = landed.has(event.letter) ? 2 : 1;
      landed.add(event.letter);
      return [{ ...event, copy }];
    }
    const letter = letterSentBy(event);
    const landing = letter === null ? undefined : landings.get(letter.id);
    const { seq, at } = event;
    if (letter === null || landing === undefined || (landing.type === 'departed' && landing.at === at)) return [event];
    const fate = landing.type === 'captured' ? 'capture' : 'arrive';
    return [event, { seq, at, type: 'departed', letter: letter.id, copy: 1, due: landing.at, fate, until: null }];
  });
}
