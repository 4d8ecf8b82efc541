<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { isOnServerMachine } from '../../platform/net/invite-address.svelte.ts';

  /** Warns an instructor who runs the server on their own computer that homework depends on that computer. */
</script>

{#if isOnServerMachine()}<p class="callout small">{m.homework_needs_server()}</p>{/if}
