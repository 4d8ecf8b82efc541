<script lang="ts">
  import type { RecordId } from '#shared/class/base/people.ts';
  import type { ClassModel } from '../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '../../platform/net/retry-when-busy.ts';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import { refusalWords } from '../../ui/words/refusals.ts';

  interface Props {
    model: Pick<ClassModel, 'request'>;
    record: RecordId;
    name: string;
    assignment: number;
  }
  let { model, record, name, assignment }: Props = $props();

  const uid = $props.id();

  let outcome = $state.raw<Failure | 'done' | null>(null);

  async function restart(): Promise<void> {
    outcome = null;
    const command = { type: 'restart', record, assignment } as const;
    const reply = await withRetry(() => model.request('records', { command }));
    outcome = reply.ok ? 'done' : reply;
  }
</script>

<div class="stack-2">
  <p class="muted small" id={uid}>{m.restart_words()}</p>
  <div>
    <SureButton sure={m.restart_sure({ name })} describedby={uid} onsure={() => void restart()}>
      {m.restart_button({ number: assignment })}
    </SureButton>
  </div>
  <p class={['no-gap bold', { 'fault-text': outcome !== 'done' }]} role="status">
    {#if outcome === 'done'}{m.restart_done()}{:else if outcome !== null}{refusalWords(outcome)}{/if}
  </p>
</div>
