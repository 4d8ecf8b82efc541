<script lang="ts">
  import type { RecordId } from '#shared/class/base/people.ts';
  import type { DamagedRecord } from '#shared/wire/class-view.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';
  import { shownName } from '../student-names.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Notice from '#client/game/room/notices/Notice.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';

  let { model, damaged }: { model: Pick<ClassModel, 'request'>; damaged: readonly DamagedRecord[] } = $props();

  let opened = $state<RecordId | null>(null);
  let refusal = $state.raw<Failure | null>(null);

  const shown = $derived(damaged.find(({ record }) => record === opened));

  function show(record: RecordId | null): void {
    opened = record;
    refusal = null;
  }

  async function markRestored(record: RecordId): Promise<void> {
    const reply = await withRetry(() => model.request('records', { command: { type: 'restored', record } }));
    if (reply.ok) show(null);
    else refusal = reply;
  }
</script>

<div class="screen-only" role="status">
  {#each damaged as one (one.record)}
    <Notice icon="warn" kind="bad">
      {m.damaged_record_notice({ name: shownName(one) })}
      {#snippet action()}
        {#if hidden.names}
          <NamesSwitch />
        {:else}
          <button class="button" onclick={() => show(one.record)}>{m.damaged_record_how()}</button>
        {/if}
      {/snippet}
    </Notice>
  {/each}
</div>

{#if shown !== undefined}
  <Dialog title={m.damaged_record_title({ name: shownName(shown) })} onclose={() => show(null)} low>
    <p>{m.damaged_record_lost()}</p>
    <ol>
      <li>{m.damaged_record_roster()}</li>
      <li>{m.damaged_record_marks()}</li>
      <li>{m.damaged_record_link()}</li>
    </ol>
    {#if shown.remains !== ''}
      <details>
        <summary class="unfolds">{m.damaged_record_remains()}</summary>
        <code class="breaks">{shown.remains}</code>
      </details>
    {/if}
    <Fault of={refusal} />
    <p><button class="button" onclick={() => void markRestored(shown.record)}>{m.damaged_record_done()}</button></p>
  </Dialog>
{/if}

<style>
  ol {
    padding-left: var(--s-5);
    list-style: decimal;
  }
</style>
