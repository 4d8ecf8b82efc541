<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import SureButton from '../parts/SureButton.svelte';
  import { goHome } from '../browser/navigation.ts';
  import type { ClassModel } from './class-model.svelte.ts';

  let { model, onleft }: { model: ClassModel; onleft: () => void } = $props();

  const uid = $props.id();

  let asksDeletion = $state(false);

  async function leave(): Promise<void> {
    if ((await model.study(asksDeletion ? { type: 'leave' } : { type: 'leave', keep: true })) !== null) return;
    onleft();
    await goHome();
  }
</script>

<div class="stack-1">
  <p class="quiet small" id={uid}>{m.class_leave_words()}</p>
  <label class="option small">
    <input class="tick-box" type="checkbox" bind:checked={asksDeletion} />{m.class_leave_delete()}
  </label>
  <SureButton sure={m.class_leave_sure()} describedby={uid} onsure={() => void leave()}>{m.class_leave()}</SureButton>
</div>

<style>
  div {
    justify-items: start;
    padding-top: var(--s-2);
    border-top: 1px solid var(--edge);
  }
</style>
