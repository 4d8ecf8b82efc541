<script lang="ts">
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import type { Tile } from '../tiles.ts';

  /** On a laptop: how each fort stands for this player, with the key that opens it. */
  let { tiles, selected, onselect }: { tiles: readonly Tile[]; selected: number; onselect: (fort: number) => void } =
    $props();
</script>

<h2 class="heading-4">{m.march_overview()}</h2>
<div>
  {#each tiles as { name, note, icon, look }, i (i)}
    <!-- The road has the same choices as one tab stop. -->
    <button
      class={['bare-button', look]}
      type="button"
      tabindex="-1"
      aria-hidden="true"
      aria-pressed={selected === i + 1}
      aria-keyshortcuts={String.fromCodePoint(65 + i)}
      onmousedown={(event) => event.preventDefault()}
      onclick={() => onselect(i + 1)}
    >
      <b>{name}</b><span class="small">{icon === 'slip' ? m.march_tile_letters({ count: Number(note) }) : note}</span>
    </button>
  {/each}
</div>

<style>
  div {
    display: grid;
    grid-auto-rows: 3.25rem;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--s-1);
  }
  button {
    display: grid;
    align-content: center;
    justify-items: start;
    padding: 0 var(--s-2);
    border: 1px solid var(--edge);
    border-radius: var(--r-control);
    line-height: 1.1;
    text-align: start;
  }
  b {
    font-family: var(--font-display);
  }
  .ready {
    border-color: var(--line);
    background: var(--slip);
    box-shadow: var(--lift-1);
  }
  .ready span {
    font-weight: 700;
  }
  .fallen {
    border-color: transparent;
    color: var(--ink-2);
  }
  .fallen b {
    font-weight: 400;
    text-decoration: line-through;
  }
  [aria-pressed='true'] {
    box-shadow: inset 0 0 0 2px var(--action);
  }
</style>
