/** Puts a game's events in the order that is easiest to follow: round by round, as far as cause and effect allow. */
import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { ProtocolEvent } from '../../events.ts';
import type { Letter } from '../../letters.ts';

/** The game time between two events, in milliseconds. */
const PACE = 500;

interface Placed {
  readonly event: ProtocolEvent;
  /** Events in one lane keep their order. */
  readonly lane: string;
  readonly n: number;
  /** The id of the letter that it needs, and of the one that it sends. */
  readonly needs?: string;
  readonly sends?: string | undefined;
}

/**
 * Every general and `seat` see the same as before, in the same order. Other officers' rounds don't depend on each other, so each
 * has its own lane. The events keep their old stamps, so that the caller can find one again.
 */
export function inRoundOrder(events: readonly ProtocolEvent[], seat: Seat): readonly ProtocolEvent[] {
  const letters = new Map<string, Letter>();
  const numberOf = (letter: Letter | undefined): number => (letter && 'n' in letter ? letter.n : Infinity);
  const laneOf = (who: Seat, n: number): string => (who === seat || isAcceptor(who) ? who : `${who} ${n}`);
  function place(event: ProtocolEvent): Placed {
    if (event.type === 'delivered') {
      const letter = letters.get(event.letter);
      const n = numberOf(letter);
      return { event, n, lane: laneOf(letter?.to ?? seat, n), needs: event.letter };
    }
    if (event.type !== 'sent' && event.type !== 'answered') return { event, n: Infinity, lane: seat };
    const sent = event.type === 'sent' ? event.letter : event.reply;
    if (sent !== null) letters.set(sent.id, sent);
    const n = numberOf(event.type === 'sent' ? event.letter : letters.get(event.re));
    return { event, n, lane: laneOf(event.type === 'sent' ? event.letter.from : event.by, n), sends: sent?.id };
  }

  const waiting = events.map(place);
  const sent = new Set<string | undefined>([undefined]);
  const ordered: ProtocolEvent[] = [];
  const isReady = (one: Placed): boolean =>
    sent.has(one.needs) && waiting.find(({ lane }) => lane === one.lane) === one;
  while (waiting.length > 0) {
    const next = waiting.filter(isReady).reduce((best, one) => (one.n < best.n ? one : best));
    waiting.splice(waiting.indexOf(next), 1);
    sent.add(next.sends);
    ordered.push(next.event);
  }
  return ordered;
}

/** Numbers and times the events afresh, and ends the game. */
export function stamped(events: readonly ProtocolEvent[]): readonly ProtocolEvent[] {
  const acts = events.at(-1)?.type === 'ended' ? events : [...events, { type: 'ended' } as const];
  return acts.map((act, i) => ({ ...act, seq: i + 1, at: PACE * (i + 1) }));
}
