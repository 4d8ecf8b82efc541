<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../../ui/parts/cast.ts';
  import { formatGameTime } from '../../ui/words/events.ts';
  import { sentences } from '../../ui/words/text.ts';
  import type { Position } from './position.svelte.ts';

  /** Says what happens at the playhead, and why it matters. `led`: somebody else moves the playhead. */
  let { position, led }: { position: Position; led: boolean } = $props();

  const cast = castHere();
  const { head, halts, here, line, move, moves, caption } = $derived(position);
  const at = $derived(halts.indexOf(here.at(-1)?.seq ?? -1) + 1);
  const why = $derived(here.length === 1 || line?.fault ? here[0]?.reason?.(cast) : null);
  /** Letters that arrive together are one move, whose words don't say what they hold. */
  const arrivals = $derived.by(() => {
    if (line?.events[1]?.type !== 'delivered') return null;
    const told = line.events.map(({ seq }) => cast.sentence(position.track.words(seq, cast)));
    return sentences(told.map((words) => m.dawn_sentence({ words })));
  });
  const reason = $derived(why ?? (position.isYesterday ? m.fort_vanguard_is() : arrivals));
</script>

<div class="caption">
  <p class="where">
    <span>
      {#if at > 0 && !led && !position.game.isOpen}{m.tour_of({ at, count: halts.length })}{/if}
    </span>
    <span>{m.replay_at({ at: move, of: moves })}</span>
    <span>{formatGameTime(head.moment)}</span>
  </p>
  <div aria-live={head.playing || head.dragged || led ? 'off' : 'polite'}>
    <p class="words breaks">{caption}</p>
    {#if reason}<p class="reason breaks">{reason}</p>{/if}
  </div>
</div>

<style>
  .caption {
    font-size: var(--caption, var(--text-2));
  }
  .where {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.8em;
    color: var(--ink-2);
    white-space: nowrap;
  }
  .where > :first-child {
    flex: 1;
  }
  .words {
    margin: 0.1em 0;
    font-size: 1em;
    font-weight: 700;
    line-height: 1.25;
  }
  .where,
  .reason {
    font-size: 0.87em;
    line-height: 1.3;
  }
</style>
