<script lang="ts">
  import { untrack } from 'svelte';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { recall, remember } from '../../browser/storage.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Dialog from '../../parts/Dialog.svelte';
  import Later from '../../parts/Later.svelte';
  import Notice from '../../room/Notice.svelte';

  /** Counts deletion requests and students off the roster. It names nobody, because students may see the screen. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const key = untrack(() => `unlisted-seen/${view.code}`);

  let isOpen = $state(false);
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

  function keepFocus(): void {
    if (requests === 0 && unlisted <= seen) document.getElementById('content')?.focus({ preventScroll: true });
  }

  function dismiss(): void {
    see(unlisted);
    keepFocus();
  }

  function close(): void {
    isOpen = false;
    keepFocus();
  }
</script>

<div role="status">
  {#if requests > 0 || unlisted > seen}
    <Notice icon="person">
      {#if requests > 0}{m.students_notice_requests({ count: requests })}{/if}
      {#if unlisted > seen}{m.students_notice_unlisted({ count: unlisted })}{/if}
      {#snippet action()}
        <button class="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>{m.students_review()}</button>
        {#if requests === 0}<button class="button plain" onclick={dismiss}>{m.students_dismiss()}</button>{/if}
      {/snippet}
    </Notice>
  {/if}
</div>
{#if isOpen}
  <Dialog title={m.students_heading()} close={m.lesson_close()} onclose={close} low>
    <Later part={() => import('./StudentList.svelte')}>
      {#snippet children(StudentList)}<StudentList {model} {view} />{/snippet}
    </Later>
  </Dialog>
{/if}
