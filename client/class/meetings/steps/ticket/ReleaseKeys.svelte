<script lang="ts">
  import { m } from '#messages';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';

  /** Says that students can't see the answers to a meeting's own questions yet, and offers to show them now. */
  let { model, view, meeting }: DashboardProps & { meeting: number } = $props();
</script>

{#if view.sealed?.includes(meeting)}
  <div class="card spread wrap-2 pad-4">
    <p>{view.sittings === undefined ? m.keys_wait() : m.keys_wait_sections()}</p>
    {#if model.may('co-instructor')}
      <SureButton sure={m.keys_release_sure()} onsure={() => void model.teach({ type: 'release-keys', meeting })}>
        {m.keys_release()}
      </SureButton>
    {/if}
  </div>
{/if}
