<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { isAtServer } from '../../platform/net/invite-address.svelte.ts';

  /** Tells an instructor who sits at the server that homework depends on this computer. */
</script>

{#if isAtServer()}<p class="callout small">{m.homework_needs_server()}</p>{/if}
