/**
 * The events of a replay, from the full record or from one player's perspective. Holds their positions, texts and
 * marks. It is built once for each session and seat; the cursor only reads it.
 */
import type { Mark as DrawnMark } from '../../shared/diagram/space-time.ts';
import { newTimeScale, passTime, type TimeScale } from '../../shared/diagram/time-scale.ts';
import { binarySearch } from '../../shared/diagram/binary-search.ts';
import { isRain } from '../../shared/game/events.ts';
import type { Letter } from '../../shared/game/message-log.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { SessionIndex } from '../../shared/replay/session-index.ts';
import { countUpTo } from '../../shared/replay/value-timeline.ts';
import type { Perspective } from '../../shared/replay/perspective.ts';
import { stepsOf, type Steps } from '../../shared/replay/steps.ts';
import { pagePartOf } from '../protocols.ts';
import { seatingTime } from '../words/events.ts';
import { isOwnEvent, ownWords, wordsOf } from './event-texts.ts';

/** From whose perspective a session is shown. */
export type Viewpoint = 'all' | Seat;

/** A decision for the whole game, something that a seat has learned, or a seat's vote or notebook entry. */
export interface ValueMark {
  readonly type: 'chosen' | 'knows' | 'vote';
  readonly seq: number;
  readonly seat: Seat;
  readonly value: string;
}

export type Mark =
  | ValueMark
  | ({ readonly seq: number; readonly seat: Seat | null } & (
      | { readonly type: 'violation'; readonly rules: readonly string[] }
      | { readonly type: 'captured' | 'dawn' | 'act' | 'raid' }
    ));

export interface Track {
  /** Ascending, each once. */
  readonly seqs: readonly number[];
  readonly drawn: TimeScale;
  /** The total length, in drawn time. */
  readonly total: number;
  readonly steps: Steps;
  /** In order. */
  readonly marks: readonly Mark[];
  /** Describes the event with this seq. Each call reads the current language. */
  readonly words: (seq: number) => string;
}

const VALUE_MARKS: Readonly<Partial<Record<DrawnMark['shape'], ValueMark['type']>>> = {
  diamond: 'chosen',
  eye: 'knows',
  stamp: 'vote',
  page: 'vote',
};

/** Only some of the diagram's marks are on the scrubber. */
function onScrubber(mark: DrawnMark): readonly Mark[] {
  const { seq, seat } = mark;
  if (mark.shape === 'triangle') return [{ seq, seat, type: 'violation', rules: mark.rules }];
  if (mark.shape === 'badge') return mark.what === 'raid' ? [{ seq, seat, type: 'raid' }] : [];
  const type = VALUE_MARKS[mark.shape];
  return type === undefined ? [] : [{ seq, seat, type, value: mark.value ?? '' }];
}

export function trackOfAll({ header, events, seqs, drawing, seen }: SessionIndex): Track {
  const { words } = pagePartOf(header, 'diagram');
  const find = (id: string): Letter | null => drawing.posted.get(id)?.letter ?? null;
  const seating = seatingTime(seen);
  const decisive = new Set(drawing.chosen.map(({ seq }) => seq));
  const marks = [
    ...drawing.marks.flatMap(onScrubber).filter(({ type, seq }) => type !== 'vote' || !decisive.has(seq)),
    ...events.flatMap(({ seq, type }): Mark[] =>
      type === 'captured' || type === 'dawn' ? [{ seq, type, seat: null }] : [],
    ),
  ];
  return {
    seqs: [...new Set(seqs)],
    drawn: drawing,
    total: drawing.time,
    steps: stepsOf(events),
    marks: inOrder(marks),
    words: (seq) => {
      // Events added to a record without messengers come after the original event with the same seq.
      const event = events[binarySearch(events, (each) => each.seq >= seq)];
      return event === undefined ? '' : wordsOf(words, event, find, seating);
    },
  };
}

/** `mistakes`: extra marks for this player, shown once the game is over. */
export function trackOfOne(log: Perspective, mistakes: Track['marks'] = []): Track {
  const { header, seat, events, seqs } = log;
  const [{ words }, replay] = [pagePartOf(header, 'diagram'), pagePartOf(header, 'replay')];
  const drawn = newTimeScale();
  const letters = new Map<string, Letter>();
  const find = (id: string): Letter | null => letters.get(id) ?? null;
  const numbered = events.flatMap((event, i) => (isOwnEvent(event) ? [{ ...event, seq: seqs[i] ?? 0 }] : []));
  const shown = numbered.map(({ seq }) => seq);
  for (const event of numbered) {
    passTime(drawn, event.seq, event.at, 0);
    if (event.type === 'sent' || event.type === 'delivered') letters.set(event.letter.id, event.letter);
  }
  const steps = stepsOf(numbered);
  const mishaps = new Set(numbered.filter((event) => isRain(event) || event.type === 'crashed').map(({ seq }) => seq));
  const acts = steps.acts.filter((seq) => !mishaps.has(seq)).map((seq): Mark => ({ seq, seat, type: 'act' }));
  const knows = [...(replay.learned?.(log) ?? [])].map(([value, count]): Mark => ({
    seq: seqs[count - 1] ?? 0,
    seat,
    type: 'knows',
    value,
  }));
  return {
    seqs: shown,
    drawn,
    total: drawn.time,
    steps,
    marks: inOrder([...acts, ...knows, ...mistakes]),
    words: (seq) => {
      const event = numbered[countUpTo(shown, seq) - 1];
      if (event === undefined) return '';
      return replay.ownWords?.(event) ?? ownWords(words, event, seat, find);
    },
  };
}

const inOrder = (marks: readonly Mark[]): readonly Mark[] => [...marks].sort((a, b) => a.seq - b.seq);

export function mistakesOf(marks: readonly Mark[], seat: Seat): readonly Mark[] {
  return marks.filter((mark) => mark.type === 'violation' && mark.seat === seat);
}

/** Maps a position in drawn time to the last event before it, and a game time before the next event. */
export function pointAt(
  { drawn: { moments } }: Track,
  place: number,
): { readonly seq: number; readonly moment: number } {
  const count = binarySearch(moments, ({ time }) => time > place);
  const { seq, at, time } = moments[count - 1] ?? { seq: 0, at: 0, time: 0 };
  return { seq, moment: Math.max(0, Math.min(at + place - time, moments[count]?.at ?? Infinity)) };
}
