<script lang="ts">
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import SectionSelect from '../../people/sections/SectionSelect.svelte';
  import { hasHeldMeeting, meetingDue, ownSections } from '../../people/sections/sections.ts';
  import { meetingSections } from '../term.ts';
  import type { Section } from '#shared/class/base/sections.ts';

  /** Asks which section is meeting. Shown until the first step is taken or a room is opened, or longer if unanswered. */
  let { model, view }: { model: Pick<ClassModel, 'teach' | 'may' | 'needsSitting'>; view: DashboardView } = $props();

  const uid = $props.id();
  const { sittings = [] } = $derived(view);
  const sitting = $derived(sittings.at(-1));

  function label(section: Section | null): void {
    void model.teach({ type: 'label-sitting', sitting: sittings.length, section });
  }

  function hold(meeting: number, section: Section | null): void {
    void model.teach({ type: 'hold-meeting', from: sittings.length, meeting, section });
  }
</script>

{#if sitting?.unconfirmed === 'begun' && model.needsSitting}
  <div class="card line-2 pad-4" role="group" aria-labelledby={uid}>
    <b id={uid}>{m.sitting_who()}</b>
    <SectionSelect sections={view.sections ?? []} none={m.section_whole()} value={undefined} onchange={label} />
    <p class="small muted">{m.sitting_choose_words()}</p>
  </div>
{:else if sitting?.mostlyFrom !== undefined && model.may('co-instructor')}
  {const section = $derived(sitting.mostlyFrom)}
  <p class="card line-2 pad-4 breaks" role="status">
    {m.sitting_mostly({ section, chosen: sitting.section ?? '' })}
    <button class="button" onclick={() => label(section)}>
      {m.sitting_mostly_change({ section })}
    </button>
  </p>
{:else if sitting?.began === null && !sitting.held && view.rooms.length === 0 && meetingSections(view)[0] !== null}
  {const { meeting, section } = $derived(sitting)}
  <div class="card line-2 pad-4" role="group" aria-labelledby={uid}>
    <b id={uid}>{m.sitting_who()}</b>
    <SectionSelect
      sections={ownSections(view)}
      none={view.you?.sections ? undefined : m.section_whole()}
      value={sitting.unconfirmed ? undefined : section}
      onchange={(chosen) => hold(meetingDue(sittings, chosen), chosen)}
    />
    {#if !sitting.unconfirmed}
      <select
        class="select"
        style:max-width="100%"
        aria-label={m.sitting_meeting()}
        bind:value={() => meeting, (chosen: number) => hold(chosen, section)}
      >
        {#each { length: Math.max(...sittings.map((one) => one.meeting)) + 1 }, i}
          {const words = $derived(
            hasHeldMeeting(sittings, { meeting: i + 1, section }) ? m.sitting_held : m.term_meeting,
          )}
          <option value={i + 1}>
            {[words({ meeting: i + 1 }), view.meetings[i]?.topic].filter(Boolean).join(' · ')}
          </option>
        {/each}
      </select>
    {/if}
    <p class="small muted">
      {(sitting.unconfirmed
        ? m.sitting_choose_words
        : section === null
          ? m.sitting_whole_words
          : m.sitting_section_words)()}
    </p>
  </div>
{/if}
