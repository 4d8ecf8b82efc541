<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { RecordView } from '#shared/class/people/records/records.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { m } from '#messages';
  import Fold from '#client/ui/parts/Fold.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { byName } from '#client/class/base/by-name.ts';
  import RosterCard from '#client/class/people/roster/RosterCard.svelte';
  import PersonalLinks from '#client/class/people/records/PersonalLinks.svelte';
  import { watchRecords } from '#client/class/people/records.svelte.ts';
  import { fitsSearch } from '#client/class/people/search.ts';
  import { nameWords } from '#client/class/people/student-names.ts';
  import StudentDialog from './StudentDialog.svelte';
  import SectionFilter from '#client/class/people/sections/SectionFilter.svelte';
  import SectionEditor from '#client/class/people/sections/SectionEditor.svelte';

  interface Props extends DashboardProps {
    filter: 'all' | 'review';
    marks?: Snippet<[record: string]>;
  }
  let { model, view, filter = $bindable(), marks }: Props = $props();

  const records = untrack(() => watchRecords(model));

  let section = $state<string | null>(null);
  let search = $state('');
  let opened = $state.raw<RecordView | null>(null);

  const needsReview = (one: RecordView): boolean => one.asksDeletion === true || one.unlisted !== undefined;
  const found = $derived(
    (records.all ?? [])
      .filter((one) => filter === 'all' || needsReview(one))
      .filter((one) => fitsSearch(one, search) && (section === null || one.section === section))
      .sort(byName),
  );
</script>

<h2 class="hidden">{m.dashboard_tab_students()}</h2>
<div class="line-2">
  <input
    class="select"
    type="search"
    dir="auto"
    aria-label={m.students_search()}
    placeholder={m.students_search_short()}
    bind:value={search}
  />
  <select class="select" aria-label={m.students_show()} bind:value={filter}>
    <option value="all">{m.seating_show_all()}</option>
    <option value="review">{m.students_show_review()}</option>
  </select>
  <SectionFilter {view} bind:section />
  <p class="muted no-gap" role="status">
    {#if records.refusal !== null}
      {refusalWords(records.refusal)}
    {:else if records.all !== null && found.length === 0}
      {m.students_none()}
    {/if}
  </p>
</div>
<ul class="tiles">
  {#each found as one (one.record)}
    {const details = $derived([
      one.section,
      one.unlisted !== undefined && m.dashboard_unlisted(),
      one.asksDeletion && m.students_requests(),
    ])}
    <li>
      <button class="button" aria-haspopup="dialog" onclick={() => (opened = one)}>
        <bdi>{nameWords(one)}</bdi> <span class="small muted">{details.filter(Boolean).join(' · ')}</span>
      </button>
    </li>
  {/each}
</ul>
{#if model.may('co-instructor')}
  <RosterCard {model} {view} />
  <Fold heading={m.section_heading()} beside={String(view.sections?.length ?? '')}>
    <SectionEditor {model} {view} records={records.all ?? []} />
  </Fold>
  <Fold heading={m.links_heading()} beside={view.linksOnly ? m.links_required() : ''}>
    <PersonalLinks {model} {view} />
  </Fold>
{/if}
{#if opened !== null}
  <StudentDialog {model} record={opened.record} isReview={needsReview(opened)} onclose={() => (opened = null)}>
    {@render marks?.(opened.record)}
  </StudentDialog>
{/if}
