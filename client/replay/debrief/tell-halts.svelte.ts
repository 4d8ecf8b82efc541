/** Gives the debrief the positions at which the presenter pauses, once the presented game is judged. */
import { countUpTo } from '../../../shared/engine/replay/value-timeline.ts';
import type { DebriefFollow } from '../../platform/net/debrief-follow.svelte.ts';
import type { FullSession } from '../viewer/open-session.ts';
import type { ReplayedGame } from '../viewer/game.svelte.ts';

export function tellHalts(debrief: DebriefFollow, game: ReplayedGame<FullSession>): void {
  const { index } = game.session;
  $effect(() => {
    if (game.verdict === null && !game.failed) return;
    const seqs = game.stops('all').flatMap(({ seq }, i, all) => (seq === all[i - 1]?.seq ? [] : [seq]));
    const places = seqs.map((seq) => ({ seq, at: index.events[countUpTo(index.seqs, seq) - 1]?.at ?? 0 }));
    debrief.halts = { session: index.header.id, places };
  });
}
