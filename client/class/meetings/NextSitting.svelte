<script lang="ts">
  import type { Section, Sitting } from '../../../shared/class/model/sections.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import { sittingWords } from '../../ui/words/gradebook.ts';
  import { onlySitting, ownSections } from './sections.ts';
  import SectionSelect from './SectionSelect.svelte';
  import SittingFields from './SittingFields.svelte';
  import { sentenceGap } from '../../ui/words/text.ts';

  /** Ends the current sitting, and prepares a meeting for a section or for the whole class. */
  interface Props {
    model: Pick<ClassModel, 'teach' | 'may'>;
    view: DeskView;
  }
  let { model, view }: Props = $props();

  const uid = $props.id();
  let chosen = $state.raw<Sitting | null>(null);

  const { sittings = [] } = $derived(view);
  const current = $derived(sittings.at(-1));
  const next = $derived(chosen ?? onlySitting(view));

  async function start(): Promise<void> {
    if (next === null || (await model.teach({ type: 'hold-meeting', from: sittings.length, ...next })) !== null) return;
    chosen = null;
  }

  function relabel(section: Section | null): void {
    void model.teach({ type: 'label-sitting', sitting: sittings.length, section });
  }
</script>

<div class="card stack-2 pad-4 breaks">
  <p id={uid}>
    <b>{m.sitting_next()}</b>{sentenceGap()}{#if current?.began}{m.sitting_next_words({
        sitting: sittingWords(current),
      })}{/if}
  </p>
  <div class="line-2">
    <SittingFields {view} sitting={next} onchange={(sitting) => (chosen = sitting)} />
    <SureButton
      sure={next === null ? '' : m.sitting_sure(next)}
      disabled={next === null}
      describedby={uid}
      onsure={() => void start()}
    >
      {m.term_next()}
    </SureButton>
  </div>
  {#if next !== null}<p class="small muted">
      {next.section === null ? m.sitting_whole_words() : m.sitting_section_words()}
    </p>{/if}
  {#if current?.began && model.may('co-instructor')}
    <details>
      <summary class="small">{m.sitting_wrong()}</summary>
      <p class="line-2">
        <span aria-hidden="true">{m.sitting_was_for()}</span>
        <SectionSelect
          sections={ownSections(view)}
          none={m.section_whole()}
          label={m.sitting_was_for()}
          value={current.section}
          onchange={relabel}
        />
      </p>
    </details>
  {/if}
</div>

<style>
  summary {
    padding-block: var(--s-3);
    cursor: pointer;
  }
</style>
