/** Where a replay stops when it moves by a step: at each act of a player, or at each movement of a letter. */
import type { GameEvent } from '../game/events.ts';
import type { Letter } from '../game/message-log.ts';
import type { PlayerEvent } from '../game/redact.ts';
import type { SessionIndex } from './session-index.ts';
import { countUpTo } from './value-timeline.ts';

export interface ReplayStops {
  /** The last event of each act, ascending. An officer's simultaneous letters are one act. Rain and raids are acts too. */
  readonly acts: readonly number[];
  /** Every event in which a letter leaves, arrives or is captured. */
  readonly letters: readonly number[];
}

/** An event with a seq, from a whole record or from one player's log. */
export type SequencedEvent = GameEvent | (PlayerEvent & { readonly seq: number });

export function replayStopsOf(events: readonly SequencedEvent[]): ReplayStops {
  const acts: number[] = [];
  const letters: number[] = [];
  events.forEach((event, i) => {
    if (isMovement(event)) letters.push(event.seq);
    if (isAct(event) && !isSameAct(event, nextAct(events, i + 1))) acts.push(event.seq);
  });
  return { acts, letters };
}

/** The first stop after an event, or the last one before it. The event itself if there is none. */
export function adjacentStop(steps: readonly number[], seq: number, by: 1 | -1): number {
  const upTo = countUpTo(steps, by === 1 ? seq : seq - 1);
  return steps[by === 1 ? upTo : upTo - 1] ?? seq;
}

/** The last event of the move that `seq` belongs to. Its letters leave one by one, and then their messengers. */
export function endOfMove({ events, seqs }: Pick<SessionIndex, 'events' | 'seqs'>, seq: number): number {
  let count = countUpTo(seqs, seq);
  const act = events[countUpTo(seqs, seq - 1)];
  if (count === 0 || act === undefined) return seq;
  let last = act;
  for (let next = events[count]; next !== undefined; next = events[count]) {
    const isOnItsWay = (next.type === 'departed' && next.copy === 1) || (next.type === 'delivered' && next.copy === 0);
    if (!(isOnItsWay && next.at === last.at) && !isSameAct(act, next) && !arriveTogether(act, next)) break;
    last = next;
    count = count + 1;
  }
  return Math.max(seq, seqs[count - 1] ?? 0);
}

/** In a side line, delivering several letters at once is one move. */
export const arriveTogether = (one: GameEvent, other: GameEvent): boolean =>
  one.type === 'delivered' && other.type === 'delivered' && one.byHand === true && one.at === other.at;

function isMovement(event: SequencedEvent): boolean {
  return event.type === 'answered' ? event.reply !== null : ['sent', 'delivered', 'captured'].includes(event.type);
}

/** The event types that are not acts. Listing these means that a protocol's own events count as acts. */
const NO_ACTS: ReadonlySet<string> = new Set([
  'departed',
  'diverted',
  'delivered',
  'captured',
  'recovered',
  'paused',
  'resumed',
  'dawn',
  'ended',
  'seated',
  'stepped',
  'narrated',
  'cued',
  'chose',
]);

export function isAct({ type }: SequencedEvent): boolean {
  return !NO_ACTS.has(type);
}

/** The next event, skipping the departures and deliveries that lie between the letters of one command. */
function nextAct(events: readonly SequencedEvent[], from: number): SequencedEvent | null {
  for (let i = from; i < events.length; i += 1) {
    const event = events[i];
    if (event === undefined || event.type === 'departed' || event.type === 'delivered') continue;
    return event;
  }
  return null;
}

/** Accepts any protocol's events. */
export function isSameAct(first: { readonly type: string }, second: { readonly type: string } | null): boolean {
  const event = first as SequencedEvent;
  const next = second as SequencedEvent | null;
  if (event.type !== 'sent' || next?.type !== 'sent') return false;
  const one = event.letter;
  const other = next.letter;
  const same = one.from === other.from && one.kind === other.kind && one.to !== other.to;
  return same && contentOf(one) === contentOf(other);
}

function contentOf(letter: Letter): string {
  return JSON.stringify({ ...letter, id: undefined, to: undefined });
}
