<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import SectionSelect from './SectionSelect.svelte';
  import SittingFields from './SittingFields.svelte';

  /** Asks who is meeting, until the first step is taken or a room is opened, and after that until it is answered. */
  let { model, view }: { model: Pick<ClassModel, 'teach' | 'may' | 'needsSitting'>; view: DeskView } = $props();

  const uid = $props.id();
  const { sittings = [] } = $derived(view);
  const sitting = $derived(sittings.at(-1));
</script>

{#if sitting?.unconfirmed === 'begun' && model.needsSitting}
  <div class="card line-2 pad-4" role="group" aria-labelledby={uid}>
    <b id={uid}>{m.sitting_who()}</b>
    <SectionSelect
      sections={view.sections ?? []}
      none={m.section_whole()}
      value={undefined}
      onchange={(section) => void model.teach({ type: 'label-sitting', sitting: sittings.length, section })}
    />
    <p class="small muted">{m.sitting_choose_words()}</p>
  </div>
{:else if sitting?.mostlyFrom !== undefined && model.may('co-instructor')}
  {@const section = sitting.mostlyFrom}
  <p class="card line-2 pad-4 breaks" role="status">
    {m.sitting_mostly({ section, chosen: sitting.section ?? '' })}
    <button
      class="button"
      onclick={() => void model.teach({ type: 'label-sitting', sitting: sittings.length, section })}
    >
      {m.sitting_mostly_change({ section })}
    </button>
  </p>
{:else if sitting?.began === null && !sitting.held && view.rooms.length === 0}
  <div class="card line-2 pad-4" role="group" aria-labelledby={uid}>
    <b id={uid}>{m.sitting_who()}</b>
    <SittingFields
      {view}
      sitting={sitting.unconfirmed ? null : sitting}
      onchange={(next) => void model.teach({ type: 'hold-meeting', from: sittings.length, ...next })}
    />
    <p class="small muted">
      {#if sitting.unconfirmed}{m.sitting_choose_words()}{:else}{sitting.section === null
          ? m.sitting_whole_words()
          : m.sitting_section_words()}{/if}
    </p>
  </div>
{/if}
