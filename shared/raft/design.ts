/** A design has one choice for each line of the protocol. */

/** The workshop's lines. The first choice of each is textbook Raft. */
export const CHOICES = {
  votes: ['once', 'many', 'newer'],
  need: ['2', '1', '3'],
  whom: ['up-to-date', 'longest', 'last-term', 'anyone'],
  stale: ['refuse', 'obey'],
  check: ['term', 'length'],
  write: ['conflict', 'cut'],
  quorum: ['2', '1', '3'],
  commit: ['own-term', 'any', 'or-all'],
  follow: ['matching', 'blind'],
  store: ['disk', 'lose-vote', 'lose-log'],
} as const;

export type Design = { readonly [Line in keyof typeof CHOICES]: (typeof CHOICES)[Line][number] };

/** Two puzzles are about mistakes of implementation, for which the workshop has no line. */
export interface Plan extends Design {
  /** What clears a vote: a later term, or also any current letter from a leader. */
  readonly clear: 'new-term' | 'any-letter';
  /** Which votes a candidate counts. */
  readonly count: 'this-term' | 'any-term';
}

export const RAFT: Plan = {
  votes: 'once',
  need: '2',
  whom: 'up-to-date',
  stale: 'refuse',
  check: 'term',
  write: 'conflict',
  quorum: '2',
  commit: 'own-term',
  follow: 'matching',
  store: 'disk',
  clear: 'new-term',
  count: 'this-term',
};
