<script lang="ts">
  import { m } from '#messages';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import type { ClassModel } from '../base/class-model.svelte.ts';

  let { model, title }: { model: ClassModel; title: string } = $props();
</script>

<p class="bold breaks"><bdi>{title}</bdi></p>
<p class="readable muted">{m.lms_connected_words()}</p>
{#if model.may('owner')}
  <div>
    <SureButton
      sure={m.lms_disconnect_sure()}
      onsure={() => void model.ask('course', { command: { type: 'disconnect' } })}
    >
      {m.lms_disconnect()}
    </SureButton>
  </div>
{/if}
