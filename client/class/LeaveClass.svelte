<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import SureButton from '../parts/SureButton.svelte';
  import { goHome } from '../browser/navigation.ts';
  import type { ClassModel } from './class-model.svelte.ts';
  import { classCredentials } from '../net/student-credentials.ts';

  let { model, code }: { model: ClassModel; code: string } = $props();

  const uid = $props.id();

  async function leave(): Promise<void> {
    if ((await model.study({ type: 'leave' })) !== null) return;
    classCredentials.forget(code);
    await goHome();
  }
</script>

<div class="stack-1">
  <SureButton sure={m.class_leave_sure()} describedby="{uid}-words" onsure={() => void leave()}>
    {m.class_leave()}
  </SureButton>
  <p class="quiet small" id="{uid}-words">{m.class_leave_words()}</p>
</div>

<style>
  div {
    justify-items: start;
    padding-top: var(--s-2);
    border-top: 1px solid var(--edge);
  }
</style>
