/** Traces what became of each letter of a finished game, and why a letter that was needed had no effect. */
import { letterSentBy } from '../game/events.ts';
import { modeOf } from '../game/mode.ts';
import type { Letter } from '../game/message-log.ts';
import type { Seat } from '../game/seats.ts';
import { messengerKey } from '../game/state.ts';
import { isInstance, type SessionIndex } from './session-index.ts';
import { valueAt } from './value-timeline.ts';

/** The numbers are seqs. Of a letter's copies, the first to arrive or to be captured counts. */
export interface Trail<L extends Letter = Letter> {
  readonly letter: L;
  readonly sent: number;
  arrived?: number;
  /** A copy arrived as well. */
  again?: number;
  answered?: number;
  captured?: number;
  /** The seq of the raid that destroyed the letter: it reached a raided camp, or lay there unanswered when the raid came. */
  raided?: number;
  /** The red army's commander caught it. The network would not have lost it then. */
  caught?: true;
}

type Game = Pick<SessionIndex, 'protocol' | 'header' | 'down'> & { readonly events: readonly object[] };

/** In the order of sending. */
export function trailsOf<L extends Letter>({ protocol, header, events, down }: Game): readonly Trail<L>[] {
  const trails = new Map<string, Trail<L>>();
  const raids = new Map<Seat, number>();
  const dues = new Map<string, number>();
  for (const event of events as SessionIndex['events']) {
    const { seq } = event;
    const letter = letterSentBy(event) as L | null;
    if (letter !== null) trails.set(letter.id, { letter, sent: seq });
    if (event.type === 'departed' || event.type === 'diverted') dues.set(messengerKey(event), event.due ?? Infinity);
    if (event.type === 'crashed') {
      raids.set(event.seat, seq);
      for (const one of trails.values())
        if (one.letter.to === event.seat && one.arrived !== undefined && one.answered === undefined) one.raided ??= seq;
    }
    if (event.type !== 'answered' && event.type !== 'delivered' && event.type !== 'captured') continue;
    const trail = trails.get(event.type === 'answered' ? event.re : event.letter);
    if (trail === undefined) continue;
    if (event.type === 'answered') trail.answered ??= seq;
    else if (event.type === 'delivered') trail[trail.arrived === undefined ? 'arrived' : 'again'] ??= seq;
    else {
      // Only campaigns and their instances mark their catches. Elsewhere, a catch is a capture before the messenger was due.
      const isCatch =
        modeOf(header) === 'campaign' || isInstance({ protocol, header })
          ? event.byRed === true
          : event.at < (dues.get(messengerKey(event)) ?? 0);
      if (isCatch) trail.caught = true;
      if (isCatch || !valueAt(down, seq).includes(trail.letter.to)) trail.captured ??= seq;
      else trail.raided ??= raids.get(trail.letter.to) ?? seq;
    }
  }
  return [...trails.values()];
}

export const arrivedBy = ({ arrived }: Trail, seq: number): boolean => arrived !== undefined && arrived <= seq;

/** Why a letter had no effect. `seq` is the event at which that becomes visible. */
export interface FailedLetter<L extends Letter = Letter> {
  readonly type: 'raided' | 'captured' | 'unanswered' | 'late';
  readonly seq: number;
  readonly letter: L;
  readonly sent: number;
  readonly caught?: true;
}

/** Why the letter hadn't arrived by the event `by`. Null if it had. */
export function deliveryFailure<L extends Letter>(trail: Trail<L>, by = Infinity): FailedLetter<L> | null {
  const { letter, sent, raided, captured, caught } = trail;
  if (arrivedBy(trail, by)) return null;
  if (raided !== undefined && raided <= by) return { type: 'raided', seq: raided, letter, sent };
  if (captured !== undefined && captured <= by)
    return { type: 'captured', seq: captured, letter, sent, ...(caught && { caught }) };
  return { type: 'late', seq: sent, letter, sent };
}

/** Why a request's reply wasn't back by the event `by`. Null if it was. */
export function exchangeFailure<L extends Letter>(
  trails: readonly Trail<L>[],
  request: Trail<L>,
  by = Infinity,
): FailedLetter<L> | null {
  const { letter, sent, arrived, raided } = request;
  if (arrived === undefined || arrived > by) return deliveryFailure(request, by);
  const reply = trails.find((one) => 're' in one.letter && one.letter.re === letter.id && one.sent <= by);
  if (reply !== undefined) return deliveryFailure(reply, by);
  return raided !== undefined && raided <= by
    ? { type: 'raided', seq: raided, letter, sent }
    : { type: 'unanswered', seq: arrived, letter, sent };
}

/** The commander's last catch of a letter that never arrived. */
export function lastRedCapture<L extends Letter>(trails: readonly Trail<L>[]): readonly FailedLetter<L>[] {
  return trails.flatMap((trail) => (trail.caught ? (deliveryFailure(trail) ?? []) : [])).slice(-1);
}

/** The last raid on each of the first two seats that were raided. */
export function raidsIn({ events }: Pick<Game, 'events'>): readonly { readonly seat: Seat; readonly seq: number }[] {
  const raids = (events as SessionIndex['events']).flatMap((event) => (event.type === 'crashed' ? [event] : []));
  return [...new Map(raids.map(({ seat, seq }) => [seat, { seat, seq }])).values()].slice(0, 2);
}

const TELLING: readonly FailedLetter['type'][] = ['raided', 'captured', 'unanswered', 'late'];

/** One hitch of each type, the most significant first. A late letter is included only if nothing else went wrong. */
export function mainFailures<L extends Letter>(
  hitches: readonly (FailedLetter<L> | null)[],
): readonly FailedLetter<L>[] {
  const catchesFirst = [...hitches.filter((one) => one?.caught), ...hitches];
  const each = TELLING.flatMap((type) => catchesFirst.find((one) => one?.type === type) ?? []);
  return each.filter(({ type }, i) => type !== 'late' || i === 0);
}
