/**
 * The events of a replay, from the full record or from one player's perspective. Holds their positions, texts and
 * marks. It is built once for each session and seat; the cursor only reads it.
 */
import { newTimeScale, passTime, type TimeScale } from '../../shared/diagram/time-scale.ts';
import { binarySearch } from '../../shared/diagram/binary-search.ts';
import { newView, viewEvent } from '../../shared/paxos/play/view.ts';
import { isRain } from '../../shared/game/events.ts';
import type { Letter } from '../../shared/paxos/letters.ts';
import type { RuleId } from '../../shared/paxos/rules.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { SessionIndex } from '../../shared/replay/session-index.ts';
import { countUpTo } from '../../shared/replay/value-timeline.ts';
import type { Perspective } from '../../shared/replay/perspective.ts';
import { stepsOf, type Steps } from '../../shared/replay/steps.ts';
import { seatingTime } from '../words/events.ts';
import { isOwnEvent, ownWords, wordsOf } from './event-texts.ts';

/** From whose perspective a session is shown. */
export type Viewpoint = 'all' | Seat;

export type Mark = { readonly seq: number; readonly seat: Seat | null } & (
  | { readonly type: 'chosen' | 'knows' | 'vote'; readonly value: string }
  | { readonly type: 'violation'; readonly rules: readonly RuleId[] }
  | { readonly type: 'captured' | 'dawn' | 'act' }
);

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

export function trackOfAll({ events, seqs, drawing, seen, moments }: SessionIndex): Track {
  const find = (id: string): Letter | null => drawing.posted.get(id)?.letter ?? null;
  const seating = seatingTime(seen);
  const votes = seen.flatMap(({ event, vote, chosen }): Mark[] =>
    vote === null || chosen || !('by' in event)
      ? []
      : [{ seq: event.seq, seat: event.by, type: 'vote', value: vote.value }],
  );
  const marks = moments.flatMap((moment): Mark[] => {
    const { seq, type } = moment;
    switch (type) {
      case 'chosen':
      case 'knows':
        return [{ seq, type, seat: moment.seat, value: moment.value }];
      case 'violation':
        return [{ seq, type, seat: moment.seat, rules: moment.rules }];
      case 'captured':
      case 'dawn':
        return [{ seq, type, seat: null }];
      case 'ended':
        return [];
    }
  });
  return {
    seqs: [...new Set(seqs)],
    drawn: drawing,
    total: drawing.time,
    steps: stepsOf(events),
    marks: inOrder([...votes, ...marks]),
    words: (seq) => {
      // Events added to a record without messengers come after the original event with the same seq.
      const event = events[binarySearch(events, (each) => each.seq >= seq)];
      return event === undefined ? '' : wordsOf(event, find, seating);
    },
  };
}

/** `mistakes`: extra marks for this player, shown once the game is over. */
export function trackOfOne({ header, seat, events, seqs }: Perspective, mistakes: Track['marks'] = []): Track {
  const drawn = newTimeScale();
  const view = events.reduce(viewEvent, newView(header, seat));
  const letters = new Map<string, Letter>();
  const numbered = events.flatMap((event, i) => (isOwnEvent(event) ? [{ ...event, seq: seqs[i] ?? 0 }] : []));
  const shown = numbered.map(({ seq }) => seq);
  for (const event of numbered) {
    passTime(drawn, event.seq, event.at, 0);
    if (event.type === 'sent' || event.type === 'delivered') letters.set(event.letter.id, event.letter);
  }
  const steps = stepsOf(numbered);
  const mishaps = new Set(numbered.filter((event) => isRain(event) || event.type === 'crashed').map(({ seq }) => seq));
  const acts = steps.acts.filter((seq) => !mishaps.has(seq)).map((seq): Mark => ({ seq, seat, type: 'act' }));
  const knows = [...view.knowledge.known].map(([value, count]): Mark => ({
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
      return event === undefined ? '' : ownWords(event, seat, (id) => letters.get(id) ?? null);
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
