<script lang="ts">
  import type { GameMoment } from '#shared/class/meetings/agenda/agenda.ts';
  import { m } from '#messages';
  import type { Debrief } from './model/debrief.svelte.ts';

  /** Puts a moment into the debrief. `name` tells a screen reader which. */
  let { debrief, moment, name }: { debrief: Debrief; moment: GameMoment; name: string } = $props();
</script>

<label class="option small">
  <input
    class="small-tick-box"
    type="checkbox"
    aria-label={m.keep_named({ what: m.recap_include(), game: name })}
    disabled={debrief.isFull && !debrief.has(moment)}
    bind:checked={() => debrief.has(moment), (isIn: boolean) => void debrief.include(moment, isIn)}
  />{m.recap_include()}
</label>

<style>
  label {
    gap: var(--s-1);
    min-height: 2rem;
    white-space: nowrap;
  }
</style>
