import { countUpTo } from '../../../shared/engine/replay/value-timeline.ts';
import type { DebriefCursor } from '../../../shared/wire/debrief.ts';
import type { DebriefFollower } from '../../platform/net/debrief-follow.svelte.ts';
import { sessionSeats, type FullSession } from '../viewer/open-session.ts';
import type { ReplayedGame } from '../viewer/game.svelte.ts';
import type { Viewpoint } from '../viewer/track.ts';

/** Moves a replay to a cursor, and returns the perspective that belongs to it. */
export function movePlayhead({ head, session }: ReplayedGame, cursor: DebriefCursor | null): Viewpoint {
  head.pause();
  if (cursor === null) return 'all';
  head.seek(cursor.seq, cursor.at);
  return sessionSeats(session).find((seat) => seat === cursor.eyes) ?? 'all';
}

/** Gives the debrief the positions at which the presenter pauses, once the presented game is judged. */
export function setDebriefPauses(debrief: DebriefFollower, game: ReplayedGame<FullSession>): void {
  const { index } = game.session;
  $effect(() => {
    if (game.verdict === null && !game.failed) return;
    const seqs = game.stops('all').flatMap(({ seq }, i, all) => (seq === all[i - 1]?.seq ? [] : [seq]));
    const places = seqs.map((seq) => ({ seq, at: index.events[countUpTo(index.seqs, seq) - 1]?.at ?? 0 }));
    debrief.halts = { session: index.header.id, places };
  });
}
