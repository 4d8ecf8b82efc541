<script lang="ts" module>
  import { SvelteSet } from 'svelte/reactivity';

  /** The notes on the page, in the order in which they appeared. Only the last is shown, such as a dialog's over a card's. */
  const mounted = new SvelteSet<string>();
</script>

<script lang="ts">
  import { onMount } from 'svelte';
  import { m } from '#messages';
  import { isOnServerMachine } from '#client/platform/net/invite-address.svelte.ts';

  /** Warns an instructor who runs the server on their own computer that homework depends on that computer. */
  const uid = $props.id();
  onMount(() => {
    mounted.add(uid);
    return () => mounted.delete(uid);
  });
</script>

{#if isOnServerMachine() && [...mounted].at(-1) === uid}<p class="callout small">{m.homework_needs_server()}</p>{/if}
