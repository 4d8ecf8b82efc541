<script lang="ts">
  import type { SeatOrRed } from '#shared/engine/room/parts/members.ts';
  import Badge from '#client/ui/parts/Badge.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';

  let { place }: { place: SeatOrRed | null } = $props();
</script>

<span class="place">
  {#if place === null}
    <span class="disc"><Icon name="eye" /></span>
  {:else if place === 'red'}
    <span class="disc red"><Icon name="attack" /></span>
  {:else}
    <Badge seat={place} />
  {/if}
</span>

<style>
  .place {
    display: flex;
    flex: none;
  }
  .place :global(.badge),
  .disc {
    width: 2.5rem;
    height: 2.5rem;
  }
  .disc {
    display: grid;
    place-items: center;
    border-radius: var(--r-round);
    background: var(--sunk);
    color: var(--ink-2);
  }
  .red {
    background: var(--captured);
    color: var(--on-army);
  }
</style>
