<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { MARK_KINDS, type MarkKind } from '#shared/class/base/columns.ts';
  import {
    columnTraits,
    isFallingBehind,
    type GradebookColumn,
    type GradebookRow,
  } from '#shared/class/marks/gradebook.ts';
  import { m } from '#messages';
  import Choice from '#client/ui/parts/Choice.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import type { DashboardAddress } from '../../base/dashboard-address.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import MoreMenu from '../../base/parts/MoreMenu.svelte';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';
  import OutcomesSwitch from '../../meetings/rooms/OutcomesSwitch.svelte';
  import { runningColumn, withoutEarlyZeros } from '../../meetings/running-meeting.ts';
  import { fitsSearch } from '../../people/search.ts';
  import SectionFilter from '../../people/sections/SectionFilter.svelte';
  import { inSection } from '../../people/sections/sections.ts';
  import { withNamesHidden } from '../../people/student-names.ts';
  import ExportDialog from '../exports/ExportDialog.svelte';
  import HiddenResults from '../HiddenResults.svelte';
  import UploadDialog from '../uploads/UploadDialog.svelte';
  import { watchGradebook } from '../watch-gradebook.svelte.ts';
  import { inTermOrder } from './grid-columns.ts';
  import NoMarks from './NoMarks.svelte';
  import OpenCell, { type CellSnapshot } from '../cell/OpenCell.svelte';
  import OpenColumn from './OpenColumn.svelte';
  import TermMarks from './TermMarks.svelte';

  /** `actions`: further buttons beside the export's. */
  let { model, view, address, actions }: DashboardProps & { address: DashboardAddress; actions?: Snippet } = $props();

  const uid = $props.id();

  const fetched = watchGradebook(() => ({ model, view }));

  let section = $state<string | null>(null);
  let filter = $state('');
  let showsBehind = $state(false);
  let lookedAt = $state<MarkKind | null>(null);
  let pressed = $state.raw<CellSnapshot | null>(null);
  let dialog = $state<'export' | 'upload' | null>(null);

  const stored = $derived(fetched.answer?.gradebook ?? null);
  /** `view` is untracked, so only a new gradebook redraws the table. One is fetched whenever a step or a mark changes. */
  const named = $derived(stored && untrack(() => withoutEarlyZeros(stored, view)));
  const book = $derived(named && { ...named, rows: withNamesHidden(named.rows) });
  const columns = $derived(stored ? untrack(() => inTermOrder(stored.columns, view)) : []);
  const kind = $derived(lookedAt ?? stored?.gradeBy ?? view.marking.gradeBy);
  const running = $derived(stored?.columns[runningColumn(stored, view)]?.id);
  const opened = $derived(columns.find(({ id }) => id === address.column));
  const everyone = $derived(book?.rows ?? []);
  const hasMarks = $derived(everyone.length > 0 && columns.length > 0);
  const showsMarks = $derived(hasMarks && !hidden.outcomes);
  const cohortName = $derived(section ?? view.you?.sections?.join(m.list_comma()) ?? m.section_whole());
  const cohort = $derived({ label: cohortName, rows: inSection(everyone, section).filter(({ dropped }) => !dropped) });
  const behind = $derived(cohort.rows.filter((row) => book !== null && isFallingBehind(book, row)));
  const rows = $derived(
    (showsBehind ? behind : inSection(everyone, section)).filter((row) => filter === '' || fitsSearch(row, filter)),
  );
  const rowsWords = $derived.by(() => {
    if (showsBehind) return m.book_behind_words();
    return filter === '' && section === null ? '' : m.book_found({ count: rows.length });
  });

  /** The button that closes a column disappears, so the focus moves to the one that opened it. */
  let lastOpened: string | undefined;
  $effect(() => {
    if (opened === undefined && lastOpened !== undefined)
      document.querySelector<HTMLElement>(`[data-column="${lastOpened}"]`)?.focus();
    lastOpened = opened?.id;
  });

  function openCell(row: GradebookRow, column: GradebookColumn): void {
    pressed = book && { book, row, column };
  }

  function showUpload(id: string): void {
    dialog = null;
    address.column = id;
  }
</script>

{#if named !== null && opened}
  {#key opened.id}<OpenColumn {model} {view} {address} {fetched} book={named} column={opened} bind:section />{/key}
{:else}
  <section class="stack-2 one-column" aria-labelledby={uid}>
    <h2 class="hidden" id={uid}>{m.term_gradebook()}</h2>
    {#if everyone.length > 0}
      <div class="tools line-2">
        {#if showsMarks}
          <input
            class="select"
            type="search"
            dir="auto"
            aria-label={m.book_find()}
            placeholder={m.book_find()}
            bind:value={filter}
          />
          <SectionFilter {view} bind:section />
          <Choice
            inline
            legend={m.book_show()}
            options={MARK_KINDS.map((mark) => [mark, markKindWords(mark)])}
            value={kind}
            onchange={(mark: MarkKind) => (lookedAt = mark)}
          />
          {#if showsBehind || behind.length > 0}
            <TickBox label={m.book_behind({ count: behind.length })} bind:checked={showsBehind} />
          {/if}
        {/if}
        <div class="actions line-2">
          {#if hidden.names && showsMarks}<NamesSwitch />{/if}
          {#if model.may('marker')}
            <button class="button" aria-haspopup="dialog" onclick={() => (dialog = 'upload')}>
              {m.upload_marks()}
            </button>
          {/if}
          {#if hasMarks}
            <button class="button" aria-haspopup="dialog" onclick={() => (dialog = 'export')}>{m.grades_save()}</button>
          {/if}
          {@render actions?.()}
          {#if showsMarks}
            <MoreMenu label={m.book_more()}>
              {#if !hidden.names}<NamesSwitch />{/if}
              <OutcomesSwitch />
            </MoreMenu>
          {/if}
        </div>
      </div>
    {/if}
    <Fault of={fetched.refusal} />
    {#if book === null}
      {#if fetched.refusal === null}<p class="quiet" role="status">{m.keep_coming()}</p>{/if}
    {:else if !hasMarks}
      <NoMarks {address} />
    {:else if hidden.outcomes}
      <div class="card pad-4"><HiddenResults /></div>
    {:else}
      <p class="small no-gap" role="status">{rowsWords}</p>
      {#if kind === 'understanding' && columns.every((column) => columnTraits(column).isUngraded)}
        <p class="small muted">{m.book_ungraded_why()}</p>
      {/if}
      <TermMarks {book} {columns} {rows} {cohort} {kind} {running} {address} oncell={openCell} />
    {/if}
    {#if dialog === 'export' && stored !== null}
      <ExportDialog
        {model}
        {view}
        book={stored}
        bind:section
        refresh={async () => (await fetched.refresh())?.gradebook ?? null}
        onclose={() => (dialog = null)}
      />
    {:else if dialog === 'upload' && named !== null}
      <UploadDialog
        {model}
        book={named}
        refresh={fetched.refresh}
        onsaved={showUpload}
        onclose={() => (dialog = null)}
      />
    {/if}
    {#if pressed !== null && book !== null}
      <OpenCell {model} {view} {book} {pressed} refresh={fetched.refresh} onclose={() => (pressed = null)} />
    {/if}
  </section>
{/if}

<style>
  .actions {
    margin-inline-start: auto;
  }
  .actions :global(.square) {
    border-color: transparent;
    background: none;
  }
  input[type='search'] {
    width: 12rem;
  }
  input::placeholder {
    color: var(--ink-3);
    font-weight: 400;
  }
  /* The tools must fit one low line, or a class of usual size no longer fits the screen. */
  @media (pointer: fine) {
    .tools {
      --touch: 2.25rem;
    }
  }
  @media (max-width: 36rem) {
    input[type='search'] {
      flex: 1 1 7rem;
      width: 7rem;
    }
    .actions {
      flex: 1 1 100%;
    }
    .actions > :global(.button) {
      flex: 1 1 auto;
      padding-inline: var(--s-2);
    }
  }
</style>
