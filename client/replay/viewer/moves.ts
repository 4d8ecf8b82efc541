/** The lines of a replay's list of moves. Their words are made only when they are shown, because a game may be long. */
import { binarySearch } from '#shared/engine/diagram/binary-search.ts';
import { letterSentBy, seatChangedBy, type GameEvent } from '#shared/engine/game/events.ts';
import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { Violation } from '#shared/engine/game/verdict.ts';
import type { Mistake } from '#shared/engine/replay/diagnosis.ts';
import { arriveTogether, isAct, isSameAct } from '#shared/engine/replay/steps.ts';
import { m } from '#messages';
import type { NamedCast } from '../../ui/words/named-cast.ts';
import { listed } from '../../ui/words/text.ts';
import { settingOf, type Session } from './open-session.ts';
import { mistakeStop, type TourStop } from './replay-part.ts';
import type { ReplayTrack } from './track.ts';

export interface MoveLine {
  /** The seqs of its first and last events. */
  readonly first: number;
  last: number;
  /** Letters that are sent together are one move. A turning point between moves has no events. */
  readonly events: GameEvent[];
  readonly stops: TourStop[];
  /** The move is a mistake, or rain that erased a notebook. */
  fault?: Violation;
  /** In a corrected game: the move as it was played, if it differs, and those after it that no longer happen. */
  replaces?: MoveLine;
  dropped?: MoveLine[];
}

export function moveLinesOf(
  track: ReplayTrack,
  stops: readonly TourStop[],
  faults: readonly (Violation & Partial<Mistake>)[],
): MoveLine[] {
  const bySeq = new Map<number, MoveLine>();
  const lineFor = (seq: number): MoveLine => {
    const line = bySeq.get(seq) ?? { first: seq, last: seq, events: [], stops: [] };
    bySeq.set(seq, line);
    return line;
  };
  let line = lineFor(0);
  for (const event of track.events) {
    if (!isListed(event, track)) continue;
    const goesOn =
      line.events.length > 0 && line.events.every((one) => isSameAct(one, event) || arriveTogether(one, event));
    if (goesOn) bySeq.set(event.seq, line);
    else line = lineFor(event.seq);
    line.events.push(event);
    line.last = event.seq;
  }
  for (const stop of stops) lineFor(stop.seq).stops.push(stop);
  for (const fault of faults) {
    const wrong = lineFor(fault.seq);
    wrong.fault ??= fault;
    if (!fault.world && !wrong.stops.some(({ icon }) => icon === 'warn')) wrong.stops.unshift(mistakeStop(fault));
  }
  for (const sequel of faults.flatMap(({ sequels = [] }) => sequels)) {
    const later = bySeq.get(sequel.seq);
    if (later === undefined || later.fault !== undefined || later.stops.length > 0) continue;
    later.stops.push({ ...mistakeStop(sequel), icon: undefined, reason: () => m.why_sequel() });
  }
  return [...new Set(bySeq.values())].sort((a, b) => a.first - b.first);
}

/** An arrival is listed only from one seat's viewpoint, or if the reader delivered the letter by hand. */
function isListed(event: GameEvent, { log }: ReplayTrack): boolean {
  if (event.type === 'delivered') return log !== null || event.byHand === true;
  if (event.type === 'departed') return event.copy > 1;
  // In the view of the whole game, the list ends with the result instead.
  if (event.type === 'ended') return log !== null;
  return isAct(event) || event.type === 'captured' || event.type === 'recovered';
}

/** A key that matches a move with its corrected version, which keeps its time, and its letter or its player. */
function identityOf(event: GameEvent): string {
  const about = event.type === 'sent' ? event.letter.id : 'letter' in event ? event.letter : 're' in event && event.re;
  return [event.at, event.type, about, seatChangedBy(event)].join(' ');
}

const contentOf = ({ events }: MoveLine): string => JSON.stringify({ ...events[0], seq: 0 });

/** Where a game diverges from `other`: its first move that differs, and the seq in `other` of the last shared move. */
export function divergenceOf(
  lines: readonly MoveLine[],
  other: readonly MoveLine[],
): { readonly move: MoveLine; readonly after: number } | null {
  const isMove = ({ events }: MoveLine): boolean => events.length > 0;
  const own = lines.filter(isMove);
  const theirs = other.filter(isMove);
  const isSame = (a: MoveLine, b?: MoveLine): boolean =>
    a.events.length === b?.events.length && contentOf(a) === contentOf(b);
  const differs = own.findIndex((line, i) => !isSame(line, theirs[i]));
  // If no move differs, the game only stops sooner, so its ending is the difference.
  const move = own[differs] ?? lines.at(-1);
  const shared = differs === -1 ? own.length : differs;
  return move && move.first > 0 ? { move, after: theirs[shared - 1]?.last ?? 0 } : null;
}

/** Notes on the lines of a corrected game how they differ from those that were played. */
export function noteChanges(lines: readonly MoveLine[], played: readonly MoveLine[]): void {
  const byIdentity = new Map(lines.flatMap((line) => line.events.map((event) => [identityOf(event), line] as const)));
  let [last] = lines;
  for (const before of played.filter(({ events }) => events.length > 0)) {
    const [now] = before.events.flatMap((event) => byIdentity.get(identityOf(event)) ?? []);
    if (now === undefined && last !== undefined) (last.dropped ??= []).push(before);
    if (now !== undefined && now !== last && contentOf(now) !== contentOf(before)) now.replaces = before;
    last = now ?? last;
  }
}

export const lineIndexAt = (lines: readonly MoveLine[], seq: number): number =>
  binarySearch(lines, ({ first }) => first > seq) - 1;

/** Where the playhead goes to show a line. */
export const seqOfLine = ({ stops, last, events }: MoveLine): number =>
  events[0]?.type === 'delivered' ? last : (stops.at(-1)?.seq ?? last);

export function moverIn({ events: [event] }: MoveLine): Seat | null {
  if (event === undefined || !isAct(event)) return null;
  if (event.type === 'crashed') return event.seat;
  return event.type === 'sent' ? event.letter.from : 'by' in event ? event.by : null;
}

export function moveLineWords(
  { first, events }: MoveLine,
  session: Session,
  track: ReplayTrack,
  cast: NamedCast,
): string {
  const { words, replay } = session.protocol;
  const [event] = events;
  if (event?.type === 'delivered' && events.length > 1) {
    const readers = new Set(events.flatMap((one) => (one.type === 'delivered' && track.find(one.letter)?.to) || []));
    return m.move_arrivals({ count: events.length, to: listed([...readers].map(cast.label)) });
  }
  const letter = event && letterSentBy(event);
  if (!letter || (event.type === 'answered' && words.retell?.(event, cast, track.find)))
    return track.words(first, cast);
  const seats = events.flatMap((one) => letterSentBy(one)?.to ?? []);
  const isToAll = seats.length === settingOf(session).armies && seats.every(isAcceptor);
  const parties = { who: cast.label(letter.from), to: isToAll ? m.move_all_generals() : listed(seats.map(cast.label)) };
  const earlier = () =>
    track.events
      .flatMap((one) => (one.seq < first && letterSentBy(one)) || [])
      .filter(({ from }) => from === letter.from);
  return replay?.moveWords?.(letter, parties, earlier) ?? m.watch_sent({ ...parties, letter: words.letter(letter) });
}
