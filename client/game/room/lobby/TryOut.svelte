<script lang="ts">
  import { onMount } from 'svelte';
  import type { Named } from '#shared/engine/game/protocol-id.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { showNewScreen } from '#client/platform/browser/keep-focus.ts';
  import { closeOnBack } from '#client/platform/browser/navigation.ts';
  import { m } from '#messages';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Later from '#client/ui/parts/Later.svelte';
  import WithProtocol from '#client/ui/parts/WithProtocol.svelte';

  /** Takes the place of a lobby or a waiting room, while its visitor tries these seats one after another. Back closes it. */
  let { of, seats, onclose }: { of: Named; seats: readonly Seat[]; onclose: () => void } = $props();

  const cast = useCast();

  let tried = $state(0);
  const seat = $derived(seats[tried] ?? 'A1');
  const following = $derived(seats[tried + 1]);

  onMount(() => closeOnBack(() => onclose()));
  onMount(() => {
    void showNewScreen();
    return () => void showNewScreen();
  });
</script>

{#snippet top()}
  <div class="bar spread">
    <h1 class="heading-3">{m.try_heading({ role: cast.role(seat) })}</h1>
    <button class="button plain" onclick={onclose}>{m.try_leave()}</button>
  </div>
{/snippet}
{#snippet next()}
  {#if following === undefined}
    <button class="button primary main-button" onclick={onclose}>{m.try_done()}</button>
  {:else}
    <button class="button primary main-button" onclick={() => (tried += 1)}>
      {m.try_next({ role: cast.role(following) })}
    </button>
  {/if}
{/snippet}

<WithProtocol {of}>
  {#snippet children({ tryOut })}
    {#if tryOut !== undefined}
      <Later part={tryOut}>
        {#snippet children(Desk)}
          {#key seat}<Desk {seat} {top} {next} />{/key}
        {/snippet}
      </Later>
    {/if}
  {/snippet}
</WithProtocol>

<style>
  .bar {
    padding: 0 var(--s-2) 0 var(--s-4);
    background: var(--sunk);
  }
</style>
