<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import SureButton from '../../parts/SureButton.svelte';

  /** Deletes the name of a person who did an assignment. Shows nothing once the name is gone. */
  let { name, ondelete }: { name: string | null; ondelete: () => void } = $props();
</script>

{#if name !== null}
  <SureButton sure={m.keep_forget_sure()} label={m.keep_named({ what: m.keep_forget(), game: name })} onsure={ondelete}>
    {m.keep_forget()}
  </SureButton>
{/if}
