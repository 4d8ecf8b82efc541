<script lang="ts">
  import type { WorkshopProps } from '#client/protocol.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import Workshop from '#client/learning/workshop/Workshop.svelte';
  import { raftWorkshopKit, raftWorkshopTask } from './kit.ts';

  let { id, homework }: WorkshopProps = $props();
</script>

<div>
  <Workshop kit={raftWorkshopKit} task={raftWorkshopTask} {id} {homework}>
    {#snippet lead()}
      <a class="button primary main-button" href={withBase('/lab/raft')}>
        {m.raft_workshop_lab()}
      </a>
    {/snippet}
  </Workshop>
</div>

<style>
  div {
    display: contents;
  }
  /* The emblems bear numbers, but Raft's armies go by letters. */
  div :global(.victory use[href^='#emblem']) {
    display: none;
  }
</style>
