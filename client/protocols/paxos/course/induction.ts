/** A history of ballots in which a value is chosen, and the later ballots that a student adds to it. */
import type { Pair } from '#shared/protocols/paxos/letters.ts';
import { highestReported, type Reports } from '#shared/protocols/paxos/safe-values.ts';
import { armiesOf, quorumOf } from '#shared/engine/game/seats.ts';

export const GENERALS = armiesOf(5);
export const QUORUM = quorumOf(GENERALS.length);

export interface BallotRow extends Pair {
  readonly asked: readonly number[];
  readonly accepted: readonly number[];
}

export const CHOSEN: BallotRow = { n: 3, value: '06:00', asked: [3, 4, 5], accepted: [3, 4, 5] };

/** Generals 1 and 2 keep another value, so the first and the most common report can both be wrong. */
export const OPENING: readonly BallotRow[] = [
  { n: 1, value: '05:00', asked: [1, 2, 3], accepted: [1] },
  { n: 2, value: '08:00', asked: [2, 3, 4], accepted: [1, 2] },
  CHOSEN,
];

/**
 * Who receives the accept of each later ballot. None is a quorum, but the first two overwrite every vote for the
 * chosen ballot. After that, the highest report always comes from a ballot that was never chosen.
 */
export const ACCEPT_RECIPIENTS: readonly (readonly number[])[] = [[3], [4, 5], [2]];

export function reportsFrom(rows: readonly BallotRow[], asked: readonly number[]): Reports {
  return new Map(
    asked.map((general) => [general, rows.findLast(({ accepted }) => accepted.includes(general)) ?? null]),
  );
}

export function highestNumber(reports: Reports): number {
  return Math.max(0, ...[...reports.values()].map((report) => report?.n ?? 0));
}

export function overlapOf(asked: readonly number[]): readonly number[] {
  return CHOSEN.accepted.filter((general) => asked.includes(general));
}

/** Adds the next ballot, whose proposer asks these generals and adopts the highest report. */
export function withBallot(rows: readonly BallotRow[], asked: readonly number[]): readonly BallotRow[] {
  const [value] = highestReported(reportsFrom(rows, asked));
  const accepted = ACCEPT_RECIPIENTS[rows.length - OPENING.length];
  return value === undefined || accepted === undefined
    ? rows
    : [...rows, { n: rows.length + 1, value, asked, accepted }];
}
