<script lang="ts">
  import { untrack } from 'svelte';
  import type { Outline } from '#shared/engine/game/outline.ts';
  import { conceptsOf, type Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import Fold from '../../ui/parts/Fold.svelte';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import { classProtocols, type ClassPageProtocol } from '../base/class-protocols.ts';
  import { withTick } from '../../ui/parts/ticks.ts';

  interface Props {
    /** The only concepts on offer. */
    among?: readonly Concept[];
    /** The protocol shown first. The others are collapsed unless one of their concepts is chosen. */
    first?: Outline;
    chosen: Concept[];
  }
  let { among, first, chosen = $bindable() }: Props = $props();

  const protocols = classProtocols();
  const offeredIn = (outline: Outline) => conceptsOf(outline).filter((one) => among?.includes(one) ?? true);
  const offering = $derived(protocols.filter(({ outline }) => offeredIn(outline).length > 0));
  const offered = $derived(offering.flatMap(({ outline }) => offeredIn(outline)));
  const shown = untrack(() =>
    offering.filter(
      ({ outline }) => outline === (first ?? outline) || offeredIn(outline).some((one) => chosen.includes(one)),
    ),
  );
  const folded = $derived(offering.filter((one) => !shown.includes(one)));
</script>

{#snippet boxes(some: readonly ClassPageProtocol[], isTitled: boolean)}
  {#each some as { outline, cast } (outline.id)}
    {const title = $derived(cast.title())}
    {#if isTitled}<p class="small muted" aria-hidden="true">{title}</p>{/if}
    <div class="tick-columns" role="group" aria-label={title}>
      {#each offeredIn(outline) as concept (concept)}
        <label class="option">
          <input
            class="tick-box"
            type="checkbox"
            value={concept}
            bind:checked={() => chosen.includes(concept), (isOn) => (chosen = withTick(offered, chosen, concept, isOn))}
          />{conceptWords(concept)}
        </label>
      {/each}
    </div>
  {/each}
{/snippet}

<fieldset>
  <legend class="legend">{m.assign_concepts()}</legend>
  {@render boxes(shown, shown.length > 1)}
  {#if folded.length > 0}<Fold heading={m.assign_other_concepts()} kept>{@render boxes(folded, true)}</Fold>{/if}
</fieldset>

<style>
  .tick-columns {
    grid-template-columns: repeat(auto-fill, minmax(13rem, 1fr));
    column-gap: var(--s-4);
  }
</style>
