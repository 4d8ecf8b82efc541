<script lang="ts">
  import { untrack } from 'svelte';
  import type { RecordId, RecordView } from '../../../shared/class/records.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import TextField from '../../parts/TextField.svelte';
  import { recordLabel } from '../../words/identities.ts';
  import { refusalWords } from '../../words/refusals.ts';
  import { watchRecords } from './records.svelte.ts';
  import { byName, fitsSearch } from './search.ts';
  import StudentDialog from './StudentDialog.svelte';

  /** Every record of the class. Those that need the instructor's attention come first. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const SEARCH_FROM = 12;

  const uid = $props.id();
  const records = untrack(() => watchRecords(model));

  let search = $state('');
  let opened = $state<RecordId | null>(null);
  let list = $state<HTMLElement>();

  const groupOf = ({ asksDeletion, unlisted }: RecordView): number =>
    asksDeletion ? 0 : unlisted === undefined ? 2 : 1;
  const isSearchable = $derived((records.all?.length ?? 0) >= SEARCH_FROM);
  const found = $derived((records.all ?? []).filter((one) => !isSearchable || fitsSearch(one, search)).sort(byName));
  const groups = $derived(
    [m.students_requests(), m.students_unlisted(), view.roster.length > 0 ? m.student_listed() : m.students_all()]
      .map((heading, i) => ({ heading, members: found.filter((one) => groupOf(one) === i) }))
      .filter(({ members }) => members.length > 0),
  );
  const present = $derived(new Set(view.students.map(({ record }) => record)));

  function close(): void {
    opened = null;
    // The record's button has gone if it was merged or deleted.
    if (list?.contains(document.activeElement) !== true) list?.focus({ preventScroll: true });
  }
</script>

<div class="list stack-3 no-outline" tabindex="-1" bind:this={list}>
  <p class="muted small readable">{m.students_words()}</p>
  {#if isSearchable}<TextField id="{uid}-search" label={m.students_search()} bind:value={search} dir="auto" />{/if}
  <div class="no-gap" role="status">
    {#if records.refusal !== null}
      <p class="fault-text">{refusalWords(records.refusal)}</p>
    {:else if found.length === 0}
      <p class="quiet">{records.all === null ? m.keep_coming() : m.students_none()}</p>
    {/if}
  </div>
  {#each groups as { heading, members }, i (heading)}
    <section class="stack-2">
      <p class="bold" id="{uid}-{i}">{heading} <span class="quiet">{members.length}</span></p>
      <ul aria-labelledby="{uid}-{i}">
        {#each members as one (one.record)}
          <li>
            <button class="button breaks" aria-haspopup="dialog" onclick={() => (opened = one.record)}>
              <bdi>{recordLabel(one)}</bdi>
              {#if !present.has(one.record)}<span class="muted small">{m.students_absent()}</span>{/if}
            </button>
          </li>
        {/each}
      </ul>
    </section>
  {/each}
</div>
{#if opened !== null}<StudentDialog {model} record={opened} onclose={close} />{/if}

<style>
  .list {
    grid-template-columns: minmax(0, 1fr);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 16rem), 1fr));
    gap: var(--s-1);
  }
  button {
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--s-2);
    width: 100%;
    height: 100%;
    text-align: start;
    white-space: normal;
  }
  span {
    font-weight: 400;
  }
</style>
