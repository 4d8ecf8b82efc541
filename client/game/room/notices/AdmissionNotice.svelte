<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';
  import Notice from './Notice.svelte';

  let { onanswer, children }: { onanswer: (admit: boolean) => unknown; children: Snippet } = $props();
  const uid = $props.id();
</script>

<Notice icon="wait">
  <span class="breaks" id={uid}>{@render children()}</span>
  {#snippet action()}
    <span class="row-2">
      <button class="button" aria-describedby={uid} onclick={() => onanswer(true)}>{m.desk_claim_admit()}</button>
      <button class="button plain" aria-describedby={uid} onclick={() => onanswer(false)}>{m.desk_claim_down()}</button>
    </span>
  {/snippet}
</Notice>
