<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { sentences } from '../../ui/words/text.ts';
  import { periodForTerm } from '../meetings/term.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import { classProtocols } from '../model/class-protocols.ts';
  import { hasUnit, unitMaterial } from './unit.ts';

  /** Adds the prepared unit's meetings and draft homework, and stores games for long enough to replay week 1's in week 5. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const protocols = classProtocols();
  const material = $derived(unitMaterial(protocols));
  const days = $derived(periodForTerm(view.keeping, material.meetings));
  let stage = $state<'idle' | 'sending' | 'added'>('idle');

  async function add(): Promise<void> {
    if (stage !== 'idle') return;
    stage = 'sending';
    const refusal = await model.teach({ type: 'add-material', material, first: true });
    if (refusal === null && days !== null) await model.teach({ type: 'keep', days });
    stage = refusal === null ? 'added' : 'idle';
  }
</script>

{#if !hasUnit(view.meetings, material) && stage !== 'added'}
  <div class="line-3">
    <button class="button" aria-disabled={stage === 'sending'} onclick={() => void add()}>{m.unit_add()}</button>
    <p class="small muted" style:flex="1 1 16rem">
      {sentences([m.unit_words(), ...(days === null ? [] : [m.unit_keeps({ days })])])}
    </p>
  </div>
{/if}
<p class="no-gap" role="status">
  {#if stage === 'added'}{m.unit_added()}{/if}
</p>
