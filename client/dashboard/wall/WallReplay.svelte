<script lang="ts">
  import { untrack } from 'svelte';
  import { countUpTo } from '../../../shared/replay/value-timeline.ts';
  import MomentDiagram from '../../diagram/MomentDiagram.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import type { DebriefFollow } from '../../net/debrief-follow.svelte.ts';
  import Talk from '../../replay/debrief/Talk.svelte';
  import { movePlayhead } from '../../replay/debrief/move-playhead.ts';
  import { stampsOf, type FullSession } from '../../replay/open-session.ts';
  import { Playhead } from '../../replay/playhead.svelte.ts';
  import { replayPerspective } from '../../replay/perspective.ts';
  import SeatTable from '../../replay/SeatTable.svelte';
  import type { Viewpoint } from '../../replay/track.ts';
  import { VerdictOn } from '../../replay/verdict.svelte.ts';
  import { formatGameTime } from '../../words/events.ts';
  import { tellHalts } from '../../replay/debrief/tell-halts.svelte.ts';
  import { castOf } from '../../protocols.ts';

  /** Shows the presented game up to the moment under discussion. */
  let { line, session, name }: { line: DebriefFollow; session: FullSession; name: string } = $props();

  // svelte-ignore state_referenced_locally (another game makes another component)
  const head = new Playhead(stampsOf(session));
  // svelte-ignore state_referenced_locally
  const perspectiveOf = replayPerspective(session);
  // svelte-ignore state_referenced_locally
  const judged = new VerdictOn(session);
  // svelte-ignore state_referenced_locally
  tellHalts(line, session, judged);
  let as = $state<Viewpoint>('all');
  $effect(() => {
    const { cursor } = line;
    untrack(() => (as = movePlayhead(head, session, cursor)));
  });

  const view = $derived(perspectiveOf(as));
  const happened = $derived(countUpTo(view.track.seqs, head.seq));
  const words = $derived(happened === 0 ? m.replay_before() : view.track.words(view.track.seqs[happened - 1] ?? 0));
</script>

<div class="paper">
  <p>
    <span>{as === 'all' ? name : m.wall_eyes({ name, who: castOf(session.index.header).label(as) })}</span>
    {#if head.seq > 0}<span>{m.wall_moment({ time: formatGameTime(head.moment) })}</span>{/if}
    {#if line.cursor !== null && !line.goesOn}<span>{m.talk_end()}</span>{/if}
  </p>
  <h1>
    {#if as === 'all' && judged.verdict !== null}
      <Talk {session} verdict={judged.verdict} seq={head.seq} />
    {:else}{words}{/if}
  </h1>
  {#if view.log === null}
    <MomentDiagram index={session.index} seq={head.seq} moment={head.moment} />
  {:else}
    <div class="table">
      {#key view.log}<SeatTable log={view.log} seq={head.seq} />{/key}
    </div>
  {/if}
</div>

<style>
  .paper {
    display: flex;
    flex-direction: column;
    gap: 1vh;
    min-height: 0;
    padding: 3vh 3vw;
  }
  p {
    display: flex;
    gap: 1em;
    color: var(--ink-2);
    font: 400 3.6vh / 1.2 var(--font-display);
  }
  h1 {
    font: 700 min(5.5vh, 3.4vw) / 1.2 var(--font-display);
    text-wrap: balance;
  }
  .table {
    flex: 1;
    min-height: 0;
    overflow: hidden;
  }
</style>
