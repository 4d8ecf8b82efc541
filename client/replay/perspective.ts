/** A session from one perspective: its events, and for a player that player's log. */
import { perspectiveOf, type Perspective } from '../../shared/replay/perspective.ts';
import type { Session } from './open-session.ts';
import { mistakesOf, trackOfAll, trackOfOne, type Viewpoint, type Track } from './track.ts';

export interface ReplayPerspective {
  readonly track: Track;
  /** Null for the perspective that shows everything. */
  readonly log: Perspective | null;
}

/** Caches each perspective, so that switching back is instant. */
export function replayPerspective(session: Session): (as: Viewpoint) => ReplayPerspective {
  if (session.kind === 'own') {
    const { log } = session;
    const own: Perspective = { ...log, seqs: log.events.map((_, i) => i + 1) };
    const perspective = { track: trackOfOne(own), log: own };
    return () => perspective;
  }
  const { index } = session;
  const all = { track: trackOfAll(index), log: null };
  const made = new Map<Viewpoint, ReplayPerspective>([['all', all]]);
  return (as) => {
    const before = made.get(as);
    if (before !== undefined || as === 'all') return before ?? all;
    const log = perspectiveOf(index, as);
    const perspective = { track: trackOfOne(log, mistakesOf(all.track.marks, as)), log };
    made.set(as, perspective);
    return perspective;
  };
}
