<script lang="ts">
  import Icon from '#client/ui/parts/Icon.svelte';
  import { capitalised } from '#client/ui/words/text.ts';
  import type { RoomCardModel } from './room-card-model.svelte.ts';

  let { card }: { card: RoomCardModel } = $props();

  const kind = $derived(card.isWon ? 'won' : (card.summary?.outcome?.kind ?? 'undecided'));
</script>

<span class={['chip outcome', kind, { 'soft-good': kind === 'won', 'soft-bad': kind === 'broken' }]}>
  {#if kind === 'chosen'}
    <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>
  {:else if kind === 'won'}
    <Icon name="check" />
  {:else if kind === 'broken'}
    <Icon name="warn" />
  {:else if kind === 'stuck'}
    <Icon name="duel" />
  {/if}
  <span class="one-line" data-cuts>{capitalised(card.briefWords)}</span>
</span>

<style>
  .chip {
    gap: 0.2rem;
    min-width: 0;
    padding: 0 0.5em;
    font-size: var(--card-text);
    letter-spacing: -0.03em;
  }
  .chip :global(.icon) {
    width: 1.1em;
    height: 1.1em;
  }
  .chosen {
    background: var(--chosen-soft);
  }
</style>
