/** The events of a replay and their words, from the full record or from one player's log. It is built once. */
import { binarySearch } from '#shared/engine/diagram/binary-search.ts';
import type { GameEvent } from '#shared/engine/game/events.ts';
import type { Letter } from '#shared/engine/game/message-log.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Perspective } from '#shared/engine/replay/perspective.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
import { replayStopsOf, type ReplayStops } from '#shared/engine/replay/steps.ts';
import { countUpTo } from '#shared/engine/replay/value-timeline.ts';
import { m } from '#messages';
import { eventWords, seatingTime } from '../../ui/words/events.ts';
import type { Cast, Words } from '../../ui/words/protocol-words.ts';
import type { ReplayProtocol, SeenEvents } from './replay-part.ts';

export type Viewpoint = 'all' | Seat;

export interface ReplayTrack extends SeenEvents {
  /** Ascending, each once. */
  readonly seqs: readonly number[];
  readonly steps: ReplayStops;
  /** The seq of the vanguard's last event, or 0. */
  readonly vanguard: number;
  /** Describes the event with this seq. Each call reads the current language. */
  readonly words: (seq: number, cast: Cast) => string;
}

type Find = SeenEvents['find'];

export function trackOfRecord({ words }: ReplayProtocol, { events, seqs, drawing, seen }: SessionIndex): ReplayTrack {
  const find: Find = (id) => drawing.posted.get(id)?.letter ?? null;
  const seating = seatingTime(seen);
  return {
    log: null,
    seqs: [...new Set(seqs)],
    steps: replayStopsOf(events),
    events,
    find,
    vanguard: drawing.prelude ?? 0,
    words: (seq, cast) => {
      // Messenger events that the replay adds can share a seq with a recorded event, which comes first.
      const event = events[binarySearch(events, (each) => each.seq >= seq)];
      return event === undefined ? '' : anyEventWords({ ...words, cast }, event, find, seating);
    },
  };
}

/** A scene's prompts and questions are in a player's log, but are not part of the game. */
const ASIDES: ReadonlySet<string> = new Set(['narrated', 'cued', 'chose']);

export function trackOfSeat({ words, replay }: ReplayProtocol, log: Perspective): ReplayTrack {
  const { seat, events } = log;
  const numbered = events.flatMap((event, i) => (ASIDES.has(event.type) ? [] : [{ ...event, seq: log.seqs[i] ?? 0 }]));
  const seqs = numbered.map(({ seq }) => seq);
  const letters = new Map<string, Letter>();
  for (const event of numbered) {
    if (event.type === 'sent' || event.type === 'delivered') letters.set(event.letter.id, event.letter);
  }
  const find: Find = (id) => letters.get(id) ?? null;
  // A player's log leaves out the player's own seat, and has a delivered letter itself in place of its id.
  const whole = numbered.map((event) => {
    const letter = event.type === 'delivered' ? { letter: event.letter.id } : {};
    return { by: seat, seat, ...event, ...letter } as unknown as GameEvent;
  });
  return {
    log,
    seqs,
    steps: replayStopsOf(numbered),
    events: whole,
    vanguard: words.vanguard?.end(whole) ?? 0,
    find,
    words: (seq, cast) => {
      const at = countUpTo(seqs, seq) - 1;
      const own = numbered[at];
      const event = whole[at];
      if (own === undefined || event === undefined) return '';
      return replay?.ownWords?.(own) ?? anyEventWords({ ...words, cast }, event, find);
    },
  };
}

/** Describes every event, including minor events that lists leave out. */
export function anyEventWords(words: Words, event: GameEvent, find: Find, seating?: number): string {
  const listed = eventWords(words, event, find, seating);
  if (listed !== null) return listed;
  if (event.type === 'seated') return m.replay_event_seated({ who: words.cast.label(event.seat) });
  const letter = 'letter' in event && typeof event.letter === 'string' ? find(event.letter) : null;
  if (letter === null) return m.replay_event_other();
  return m.replay_event_departed({ letter: words.letter(letter), to: words.cast.label(letter.to) });
}
