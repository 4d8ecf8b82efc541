/** What the presenter of a replay says at each position. It reveals no later events. */

interface Stop {
  readonly seq: number;
}

/** The latest stops so far, which all belong to one moment. `stops`: all stops of the game, in order. */
export function remarksAt<T extends Stop>(stops: readonly T[], seq: number): readonly T[] {
  const last = stops.findLast((stop) => stop.seq <= seq)?.seq;
  return stops.filter((stop) => stop.seq === last);
}

/** The seqs at which the presenter pauses, ascending. */
export function haltsOf(stops: readonly Stop[]): readonly number[] {
  return [...new Set(stops.map(({ seq }) => seq))].sort((a, b) => a - b);
}
