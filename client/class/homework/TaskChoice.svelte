<script lang="ts" generics="Item extends string">
  import type { Outline } from '../../../shared/engine/game/outline.ts';
  import { classProtocols } from '../model/class-protocols.ts';

  /** Checkboxes for the concepts of a generated set, or for the puzzles to assign, grouped by protocol. */
  interface Props {
    legend: string;
    itemsOf: (outline: Outline) => readonly Item[];
    words: (item: Item) => string;
    chosen: Item[];
  }
  let { legend, itemsOf, words, chosen = $bindable() }: Props = $props();

  const protocols = classProtocols();
  const offering = $derived(protocols.filter(({ outline }) => itemsOf(outline).length > 0));
</script>

<fieldset>
  <legend class="legend">{legend}</legend>
  {#each offering as { outline, cast } (outline.id)}
    {@const title = cast.title()}
    {#if offering.length > 1}<p class="small muted" aria-hidden="true">{title}</p>{/if}
    <div class="tick-columns" role="group" aria-label={title}>
      {#each itemsOf(outline) as item (item)}
        <label class="option">
          <input class="tick-box" type="checkbox" value={item} bind:group={chosen} />{words(item)}
        </label>
      {/each}
    </div>
  {/each}
</fieldset>
