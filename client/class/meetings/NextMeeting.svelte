<script lang="ts">
  import type { Section } from '../../../shared/class/model/sections.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { listed } from '../../ui/words/text.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import EndMeeting from './EndMeeting.svelte';
  import { meetingTitle } from './meeting-list.ts';
  import { ownSections } from './sections.ts';
  import SectionSelect from './SectionSelect.svelte';
  import { sectionsToMeet } from './term.ts';

  /** The wrap-up's last card: what comes next, and a last chance to correct who this meeting was for. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const { sittings = [] } = $derived(view);
  const current = $derived(sittings.at(-1));
  const toMeet = $derived(sectionsToMeet(view));
  const next = $derived(view.meetings[view.meeting]);

  function relabel(section: Section | null): void {
    void model.teach({ type: 'label-sitting', sitting: sittings.length, section });
  }
</script>

<div class="card stack-2 pad-4 breaks">
  <p>{m.term_next_words()}</p>
  {#if toMeet.length > 0}<p class="bold">{m.term_next_sections({ sections: listed(toMeet) })}</p>
  {:else if next}<p class="bold">{m.term_next_is({ title: meetingTitle(view, next) })}</p>{/if}
  <EndMeeting {model} {view} />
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
