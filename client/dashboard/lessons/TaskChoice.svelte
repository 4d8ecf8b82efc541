<script lang="ts" generics="Item extends string">
  import { OUTLINES, type Named } from '../../../shared/protocols.ts';
  import { castOf } from '../../protocols.ts';

  /** Checkboxes for the concepts of a generated set, or for the puzzles to assign, grouped by protocol. */
  interface Props {
    legend: string;
    itemsOf: (named: Named) => readonly Item[];
    words: (item: Item) => string;
    chosen: Item[];
  }
  let { legend, itemsOf, words, chosen = $bindable() }: Props = $props();

  function choose(item: Item, on: boolean): void {
    chosen = on ? [...chosen, item] : chosen.filter((other) => other !== item);
  }
</script>

<fieldset>
  <legend class="muted small">{legend}</legend>
  {#each OUTLINES as { id: protocol } (protocol)}
    {@const title = castOf({ protocol }).title()}
    <p class="bold small" aria-hidden="true">{title}</p>
    <div class="wrap-0-3" role="group" aria-label={title}>
      {#each itemsOf({ protocol }) as item (item)}
        <label class="option">
          <input
            class="tick-box"
            type="checkbox"
            checked={chosen.includes(item)}
            onchange={({ currentTarget }) => choose(item, currentTarget.checked)}
          />{words(item)}
        </label>
      {/each}
    </div>
  {/each}
</fieldset>
