<script lang="ts">
  import Notice from '#client/game/room/notices/Notice.svelte';
  import { m } from '#messages';
  import Later from '#client/ui/parts/Later.svelte';
  import type { DashboardProps } from '../../model/class-model.svelte.ts';
  import { hidden } from '../../model/hidden.svelte.ts';
  import NamesSwitch from '../../rooms/NamesSwitch.svelte';

  /** Counts the names that two devices use. Nobody is kept waiting by them, so it can be closed until there is another. */
  let { model, view }: DashboardProps = $props();

  let dismissed = $state.raw<ReadonlySet<number>>(new Set());
  let isOpen = $state(false);

  const numbers = $derived(view.claims.map(({ claim }) => claim));
  const count = $derived(new Set(view.claims.map(({ record }) => record)).size);

  $effect(() => {
    if (count === 0 || hidden.names) isOpen = false;
  });
</script>

<div class="screen-only" role="status">
  {#if numbers.some((claim) => !dismissed.has(claim))}
    <Notice icon="person" onclose={() => (dismissed = new Set(numbers))}>
      {m.claims_notice({ count })}
      {#snippet action()}
        {#if hidden.names}
          <NamesSwitch />
        {:else}
          <button class="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>{m.claims_open()}</button>
        {/if}
      {/snippet}
    </Notice>
  {/if}
</div>
{#if isOpen}
  <Later part={() => import('./ClaimsDialog.svelte')}>
    {#snippet children(ClaimsDialog)}<ClaimsDialog {model} {view} onclose={() => (isOpen = false)} />{/snippet}
  </Later>
{/if}
