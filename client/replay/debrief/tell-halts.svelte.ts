/** Gives the debrief the positions at which the presenter pauses, once the presented game is judged. */
import { haltsOf } from '../../../shared/replay/talking-point.ts';
import { countUpTo } from '../../../shared/replay/value-timeline.ts';
import type { DebriefFollow } from '../../net/debrief-follow.svelte.ts';
import { pagePartOf } from '../../protocols.ts';
import type { FullSession } from '../open-session.ts';
import type { VerdictOn } from '../verdict.svelte.ts';

export function tellHalts(line: DebriefFollow, { index }: FullSession, judged: VerdictOn): void {
  $effect(() => {
    const { verdict, failed } = judged;
    if (verdict === null && !failed) return;
    const seqs = verdict === null ? [] : haltsOf(pagePartOf(index.header, 'replay').tour(index, verdict));
    const places = seqs.map((seq) => ({ seq, at: index.events[countUpTo(index.seqs, seq) - 1]?.at ?? 0 }));
    line.halts = { session: index.header.id, places };
  });
}
