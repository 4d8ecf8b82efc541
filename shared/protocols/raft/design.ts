/** Raft designs for the workshop. A design has one choice for each line of the protocol. */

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

/** A puzzle's plan has more choices than a design: the wrong repairs, and two mistakes of implementation. */
export interface Plan extends Pick<Design, 'need' | 'quorum'> {
  readonly votes: Design['votes'] | 'followers';
  readonly whom: Design['whom'] | 'not-empty' | 'marched' | 'either';
  readonly stale: Design['stale'] | 'leaders' | 'by-log';
  readonly check: Design['check'] | 'exact' | 'not-later';
  readonly write: Design['write'] | 'keep' | 'unmarched';
  readonly commit: Design['commit'] | 'own-orders' | 'after-own';
  readonly follow: Design['follow'] | 'length';
  readonly store: Design['store'] | 'marched';
  /** What clears a vote: a later term, or also some current letters from a leader. */
  readonly clear: 'new-term' | 'any-letter' | 'append' | 'winner';
  /** Which votes a candidate counts. */
  readonly count: 'this-term' | 'any-term' | 'recent';
}

export const RAFT: Design & Plan = {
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
