<script lang="ts">
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { retentionForTerm } from '../../meetings/term.ts';
  import type { DashboardProps } from '../../model/class-model.svelte.ts';

  /** Offers to store games for longer, if the first meeting's would expire during the term. */
  let { model, view }: DashboardProps = $props();

  const days = $derived(retentionForTerm(view.keeping, view.meetings));
  let kept = $state<number | null>(null);

  async function keep(): Promise<void> {
    const chosen = days;
    if ((await model.teach({ type: 'keep', days: chosen })) === null) kept = chosen;
  }
</script>

{#if days !== null}
  <p class="line-2">
    {m.keep_term_words({ days: view.keeping.over })}
    <button class="button" onclick={() => void keep()}>{m.keep_long_save({ days })}</button>
  </p>
{/if}
<p class="no-gap" role="status">{kept === null ? '' : m.keep_long_saved({ days: view.keeping.over })}</p>
