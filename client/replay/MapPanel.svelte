<script lang="ts">
  import type { SessionIndex } from '../../shared/replay/session-index.ts';
  import { valueAt } from '../../shared/replay/value-timeline.ts';
  import { m } from '../i18n/generated/messages.js';
  import WayMap from '../map/WayMap.svelte';
  import { waysOf } from '../map/messengers.ts';

  /** A map of the valley with the messengers under way. */
  let {
    index,
    seq,
    moment,
  }: { index: Pick<SessionIndex, 'header' | 'walkers' | 'captured'>; seq: number; moment: number } = $props();

  /** More do not fit on a line. */
  const NAMED = 3;

  const walkers = $derived(valueAt(index.walkers, seq));
  const captured = $derived(valueAt(index.captured, seq));
  const ways = $derived(waysOf(walkers, moment));
  const named = $derived(
    walkers.slice(-NAMED).map(({ letter }) => m.replay_walks({ from: letter.from, to: letter.to })),
  );
  const more = $derived(walkers.length - named.length);
</script>

<figure class="card screen-only">
  <WayMap armies={index.header.armies} {ways} label={m.watch_map({ count: ways.length })} />
  <figcaption class="small">
    <p>
      <b>{m.replay_walking()}</b>
      {named.length === 0 ? m.replay_walking_none() : named.join(m.list_comma())}
      {#if more > 0}{m.and_more({ count: more })}{/if}
    </p>
    <p><b>{m.replay_captured()}</b> {captured}</p>
  </figcaption>
</figure>

<style>
  figure {
    min-width: 0;
    overflow: hidden;
  }
  figcaption {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--s-4);
    padding: var(--s-2) var(--s-3);
  }
</style>
