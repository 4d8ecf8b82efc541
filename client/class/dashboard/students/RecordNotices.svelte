<script lang="ts">
  import { untrack } from 'svelte';
  import type { DeskView } from '../../../../shared/wire/class-view.ts';
  import { recall, remember } from '../../../platform/browser/storage.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Notice from '../../../game/room/notices/Notice.svelte';

  /** Counts deletion requests and students off the roster. It names nobody, because students may see the screen. */
  let { view, onreview }: { view: DeskView; onreview: () => void } = $props();

  const key = untrack(() => `unlisted-seen/${view.code}`);

  /** A guest may stay off the roster all term, so the instructor can dismiss the notice until there are more. */
  let seen = $state(Number(recall(key)));

  const { requests, unlisted } = $derived(view.records);

  function see(count: number): void {
    seen = count;
    remember(key, String(count));
  }

  $effect(() => {
    if (unlisted < seen) see(unlisted);
  });
</script>

<div role="status">
  {#if requests > 0 || unlisted > seen}
    <Notice icon="person">
      {#if requests > 0}{m.students_notice_requests({ count: requests })}{/if}
      {#if unlisted > seen}{m.students_notice_unlisted({ count: unlisted })}{/if}
      {#snippet action()}
        <button class="button" onclick={onreview}>{m.students_review()}</button>
        {#if requests === 0}<button class="button plain" onclick={() => see(unlisted)}>
            {m.students_dismiss()}
          </button>{/if}
      {/snippet}
    </Notice>
  {/if}
</div>
