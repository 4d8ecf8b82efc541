<script lang="ts">
  import { m } from '#messages';
  import Notice from '#client/game/room/notices/Notice.svelte';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';

  /** Reports requests for deletion. Students may see the screen, so it never says who has asked. */
  let { view, onreview }: DashboardProps & { onreview: () => void } = $props();
</script>

<div class="no-gap" role="status">
  {#if view.records.requests > 0}
    <Notice icon="person">
      {m.students_notice_requests({ count: view.records.requests })}
      {#snippet action()}<button class="button" onclick={onreview}>{m.students_review()}</button>{/snippet}
    </Notice>
  {/if}
</div>
