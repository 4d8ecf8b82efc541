<script lang="ts">
  import { TURNCOAT_TOLD_AT_MS } from '#shared/protocols/paxos/march/nights.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { MarchDeskState } from './at-desk.svelte.ts';

  /** An officer's secret order. All officers get one that looks alike, so a neighbour's screen tells nothing. */
  let { at, onread }: { at: MarchDeskState; onread?: () => void } = $props();

  let isOpen = $state(false);
  const order = $derived(at.play.view.isTurncoat ? m.march_secret_turncoat : m.march_secret_loyal);

  function toggle(): void {
    isOpen = !isOpen;
    if (!isOpen) onread?.();
  }
</script>

<p role="status">
  {#if isOpen}{order({ goal: at.play.header.march.goals[1] })}{:else}<Icon name="letters" />{m.march_secret_hide()}{/if}
</p>
<button class="button primary" type="button" disabled={at.now < 2 * TURNCOAT_TOLD_AT_MS} onclick={toggle}>
  {isOpen ? m.march_secret_close() : m.march_secret_open()}
</button>

<style>
  p {
    display: grid;
    place-content: center;
    justify-items: center;
    gap: var(--s-2);
    min-height: 9em;
    padding: var(--s-3);
    border: 3px double var(--line);
    background: var(--slip);
    text-align: center;
  }
</style>
