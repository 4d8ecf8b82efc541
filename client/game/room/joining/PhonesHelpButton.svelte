<script lang="ts">
  import { m } from '#messages';
  import Later from '#client/ui/parts/Later.svelte';

  /** Opens the help for a server that phones can't reach. Show it only to somebody who is at that server. */
  let isOpen = $state(false);
</script>

<button class="bare-button text-button tap-line small" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
  {m.phones_help()}
</button>
{#if isOpen}
  <Later part={() => import('./PhonesHelp.svelte')} quiet>
    {#snippet children(PhonesHelp)}<PhonesHelp onclose={() => (isOpen = false)} />{/snippet}
  </Later>
{/if}
