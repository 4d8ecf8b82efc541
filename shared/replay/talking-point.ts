/** What the presenter of a replay says at each position. It reveals no later events. */
import type { Stop } from '../paxos/replay/tour.ts';

/** The latest stops so far, which all belong to one moment. `stops`: all stops of the game, in order. */
export function remarksAt(stops: readonly Stop[], seq: number): readonly Stop[] {
  const last = stops.findLast((stop) => stop.seq <= seq)?.seq;
  // The count would include later captures.
  return stops
    .filter((stop) => stop.seq === last)
    .map((stop) => (stop.type === 'captured' ? { ...stop, count: 1 } : stop));
}

/** The seqs at which the presenter pauses, ascending. */
export function haltsOf(stops: readonly Stop[]): readonly number[] {
  return [...new Set(stops.map(({ seq }) => seq))].sort((a, b) => a - b);
}
