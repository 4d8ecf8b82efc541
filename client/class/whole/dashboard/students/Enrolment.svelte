<script lang="ts" module>
  export type EnrolmentPage = 'roster' | 'sections' | 'links';
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { m } from '#messages';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import NamesSwitch from '#client/class/base/parts/NamesSwitch.svelte';
  import CourseRoster from '#client/class/lms/CourseRoster.svelte';
  import Choice from '#client/ui/parts/Choice.svelte';
  import { watchRecords } from '#client/class/people/records.svelte.ts';
  import PersonalLinks from '#client/class/people/records/PersonalLinks.svelte';
  import RosterCard from '#client/class/people/roster/RosterCard.svelte';
  import SectionEditor from '#client/class/people/sections/SectionEditor.svelte';

  /** The Students tab's work for the start of a term. It stays mounted while it is closed, so a pasted list isn't lost. */
  let { model, view, page, onback }: DashboardProps & { page: EnrolmentPage | null; onback: () => void } = $props();

  const HEADINGS = { roster: m.students_add, sections: m.section_heading, links: m.links_heading };

  const records = untrack(() => watchRecords(model, () => page === 'sections'));
  let usesFile = $state(false);
  let hasRoster = $state(false);
  $effect.pre(() => {
    if (page === 'roster') hasRoster = true;
  });
</script>

{#if page !== null}
  <header class="line-3 screen-only">
    <button class="button" onclick={onback}>{m.students_back()}</button>
    <h2 class="heading-5 no-outline" tabindex="-1" {@attach (heading: HTMLElement) => heading.focus()}>
      {HEADINGS[page]()}
    </h2>
    {#if hidden.names}<NamesSwitch />{/if}
  </header>
{/if}
<div class="card pad-4" hidden={page === null || hidden.names}>
  {#if page === 'roster' && view.course}
    <div class="stack-2 one-column">
      <Choice
        inline
        legend={m.lms_source()}
        options={[
          [false, m.lms_from_course()],
          [true, m.lms_from_file()],
        ]}
        value={usesFile}
        onchange={(value: boolean) => (usesFile = value)}
      />
      {#if !usesFile}<CourseRoster {model} {view} onsent={onback} />{/if}
    </div>
  {/if}
  {#if hasRoster}
    <div hidden={page !== 'roster' || (view.course && !usesFile)}><RosterCard {model} {view} /></div>
  {/if}
  {#if page === 'sections'}
    <SectionEditor {model} {view} records={records.all ?? []} />
  {:else if page === 'links'}
    <PersonalLinks {model} {view} />
  {/if}
</div>
