<script lang="ts">
  import { PICTURE_MODES, type PictureMode } from '#shared/wire/debrief.ts';
  import { m } from '#messages';

  /** `roomy`: both pictures fit side by side. */
  let { shown = $bindable(), roomy }: { shown: PictureMode; roomy: boolean } = $props();

  const NAMES = { board: m.replay_show_board, diagram: m.replay_show_diagram, both: m.replay_show_both };
</script>

<div role="group" aria-label={m.replay_picture()}>
  {#each PICTURE_MODES.filter((one) => roomy || one !== 'both') as one (one)}
    <button class="bare-button" aria-pressed={one === shown} onclick={() => (shown = one)}>{NAMES[one]()}</button>
  {/each}
</div>

<style>
  div {
    display: flex;
    margin-left: auto;
    border-radius: var(--r-control);
    background: var(--sunk);
  }
  button {
    min-height: var(--touch);
    padding: 0 var(--s-3);
    border-radius: inherit;
    color: var(--ink-2);
    font: 600 var(--text-2) var(--font-body);
  }
  [aria-pressed='true'] {
    background: var(--raised);
    box-shadow: inset 0 0 0 2px var(--action);
    color: var(--ink);
  }
  @media (max-width: 36rem), (max-height: 500px) {
    button {
      padding: 0 var(--s-2);
    }
  }
</style>
