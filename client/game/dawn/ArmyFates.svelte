<script lang="ts">
  import type { Battle } from '../../ui/board/battle.ts';
  import Badge from '../../ui/parts/Badge.svelte';

  /** The armies' shields, grouped by what they did. Those that were lost lie on their sides. The cause says it in words. */
  let { orders }: Pick<Battle, 'orders'> = $props();
</script>

<div class="wrap-2" aria-hidden="true">
  {#each new Set(orders.map(({ words }) => words)) as words (words)}
    {@const alike = orders.filter((one) => one.words === words)}
    <p class={alike[0]?.fate}>
      {#each alike as { seat } (seat)}<Badge {seat} />{/each}
      <b>{alike[0]?.fate === 'attacks' ? (alike[0].hour ?? words) : words}</b>
    </p>
  {/each}
</div>

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    padding: 2px var(--s-2) 2px var(--s-1);
    border-radius: var(--r-control);
    background: var(--raised);
    color: var(--ink);
  }
  b {
    margin-left: var(--s-1);
  }
  .repelled {
    color: var(--violation);
  }
  .repelled :global(.badge) {
    transform: rotate(-100deg);
  }
</style>
