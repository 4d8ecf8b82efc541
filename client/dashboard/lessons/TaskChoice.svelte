<script lang="ts" generics="Item extends string">
  import type { Named } from '../../../shared/game/protocol-id.ts';
  import { OUTLINES } from '../../../shared/protocols.ts';
  import { castOf } from '../../protocols.ts';

  /** Checkboxes for the concepts of a generated set, or for the puzzles to assign, grouped by protocol. */
  interface Props {
    legend: string;
    itemsOf: (named: Named) => readonly Item[];
    words: (item: Item) => string;
    chosen: Item[];
  }
  let { legend, itemsOf, words, chosen = $bindable() }: Props = $props();

  const protocols = $derived(OUTLINES.map(({ id }) => id).filter((protocol) => itemsOf({ protocol }).length > 0));
</script>

<fieldset>
  <legend class="legend">{legend}</legend>
  {#each protocols as protocol (protocol)}
    {@const title = castOf({ protocol }).title()}
    {#if protocols.length > 1}<p class="small muted" aria-hidden="true">{title}</p>{/if}
    <div class="tick-columns" role="group" aria-label={title}>
      {#each itemsOf({ protocol }) as item (item)}
        <label class="option">
          <input class="tick-box" type="checkbox" value={item} bind:group={chosen} />{words(item)}
        </label>
      {/each}
    </div>
  {/each}
</fieldset>
