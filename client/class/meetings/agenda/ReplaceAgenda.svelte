<script lang="ts">
  import { m } from '#messages';
  import Dialog from '#client/ui/parts/Dialog.svelte';

  let { meeting, onreplace, onkeep }: { meeting: number; onreplace: () => void; onkeep: () => void } = $props();
</script>

<Dialog title={m.plan_replace_title({ meeting })} onclose={onkeep}>
  <p>{m.plan_replace_words()}</p>
  <p class="wrap-2">
    <button class="button primary" onclick={onkeep}>{m.plan_replace_keep()}</button>
    <button class="button" onclick={onreplace}>{m.plan_replace()}</button>
  </p>
</Dialog>
