<script lang="ts">
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import { sentences } from '../../ui/words/text.ts';
  import type { ReplayPosition } from './position.svelte.ts';

  /** Says what happens at the playhead, and why it matters. `quiet`: somebody else moves the playhead. */
  let { position, quiet }: { position: ReplayPosition; quiet: boolean } = $props();

  const cast = useCast();
  const { head, here, line, caption } = $derived(position);
  const why = $derived(here.length === 1 || line?.fault ? here[0]?.reason?.(cast) : null);
  /** Lists the letters that arrive together. They count as one move, whose caption doesn't name them. */
  const letters = $derived.by(() => {
    if (line?.events[1]?.type !== 'delivered') return null;
    const told = line.events.map(({ seq }) => cast.sentence(position.track.words(seq, cast)));
    return sentences(told.map((words) => m.dawn_sentence({ words })));
  });
  const reason = $derived(why ?? (position.isYesterday ? m.fort_vanguard_is() : letters));
</script>

<div class="caption breaks" aria-live={head.playing || head.dragged || quiet ? 'off' : 'polite'}>
  <p class="words">{caption}</p>
  {#if reason}<p class="reason">{reason}</p>{/if}
</div>

<style>
  .caption {
    font-size: var(--caption, var(--text-3));
  }
  .words {
    font: 600 1em / 1.2 var(--font-display);
  }
  .reason {
    color: var(--ink-2);
    font-size: max(0.75em, var(--text-1));
    line-height: 1.25;
  }
</style>
