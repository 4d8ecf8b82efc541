<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import SittingFields from './SittingFields.svelte';

  /** Asks who is meeting, until the first step is taken or a room is opened. */
  let { model, view }: { model: Pick<ClassModel, 'teach'>; view: DeskView } = $props();

  const uid = $props.id();
  const { sittings = [] } = $derived(view);
  const sitting = $derived(sittings.at(-1));
</script>

{#if sitting?.began === null && view.rooms.length === 0}
  <div class="card line-2 pad-4" role="group" aria-labelledby={uid}>
    <b id={uid}>{m.sitting_who()}</b>
    <SittingFields
      {view}
      {sitting}
      onchange={(next) => void model.teach({ type: 'hold-meeting', from: sittings.length, ...next })}
    />
    <p class="small muted">{sitting.section === null ? m.sitting_whole_words() : m.sitting_section_words()}</p>
  </div>
{/if}
