<script lang="ts">
  import { untrack } from 'svelte';
  import type { RecordId } from '#shared/class/base/people.ts';
  import type { MergeCommand, RecordView } from '#shared/class/people/records/records.ts';
  import { m } from '#messages';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { studentRecordLabel } from '#client/ui/words/identities.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { watchRecords } from '../../people/records.svelte.ts';
  import { fitsSearch, isNumbered, mergeCandidates } from '../../people/search.ts';
  import { nameWords } from '../../people/student-names.ts';
  import MergeForm from './MergeForm.svelte';

  /** Merges a student with another, whom the instructor finds by search unless `other` says who it is. */
  interface Props extends DashboardProps {
    record: RecordId;
    other?: RecordId | undefined;
    /** The student is on the list of those who may be somebody else, so the other's record is the one that stays. */
    isUnclear?: boolean;
    merge: (command: MergeCommand) => Promise<Failure | null>;
    onclose: () => void;
  }
  let { model, view, record, other, isUnclear = false, merge, onclose }: Props = $props();

  const MOST_SHOWN = 6;

  const records = untrack(() => watchRecords(model));

  let search = $state('');
  let picked = $state(untrack(() => other));

  const own = $derived(records.all?.find((one) => one.record === record));
  const candidates = $derived(own ? mergeCandidates(own, records.all ?? []) : []);
  const found = $derived(candidates.filter((one) => fitsSearch(one, search)));
  const partner = $derived(candidates.find((one) => one.record === picked));

  /** The record that stays keeps its name and its ways in, so it is the one with the better claim to them. */
  const claimOf = (one: RecordView): number =>
    one.key === undefined ? (one.verified ? 2 : Number(!isNumbered(one))) : 3;
</script>

<Dialog title={own ? m.merge_title({ name: nameWords(own) }) : m.student_merge()} {onclose} low>
  <Fault of={records.refusal} />
  {#if own === undefined}
    {#if records.refusal === null}
      <p class="quiet" role="status">{records.all === null ? m.keep_coming() : m.student_gone()}</p>
    {/if}
  {:else if partner !== undefined}
    {const [from, into] = $derived(isUnclear || claimOf(partner) > claimOf(own) ? [own, partner] : [partner, own])}
    {#key partner.record}
      <MergeForm {model} {view} {from} {into} {merge} onback={() => (picked = undefined)} />
    {/key}
  {:else if candidates.length === 0}
    <p>{m.student_merge_none()}</p>
  {:else}
    <label class="stack-1">
      {m.merge_who()}
      <input
        class="select"
        type="search"
        dir="auto"
        placeholder={m.students_search()}
        bind:value={search}
        {@attach (field: HTMLElement) => field.focus()}
      />
    </label>
    <div class="found">
      <ul>
        {#each found.slice(0, MOST_SHOWN) as one (one.record)}
          <li>
            <button class="bare-button line-1-2 breaks" onclick={() => (picked = one.record)}>
              <bdi class="bold">{studentRecordLabel(one)}</bdi>
              {#if one.unlisted !== undefined}<span class="small muted">{m.dashboard_unlisted()}</span>{/if}
            </button>
          </li>
        {/each}
      </ul>
      <p class="small muted" role="status">
        {#if found.length === 0}
          {m.students_none()}
        {:else if found.length > MOST_SHOWN}
          {m.merge_more({ count: found.length - MOST_SHOWN })}
        {/if}
      </p>
    </div>
  {/if}
</Dialog>

<style>
  input {
    width: 100%;
    font-weight: 400;
  }
  input::placeholder {
    color: var(--ink-3);
  }
  /* The field stays in place while the results change. */
  .found {
    min-height: calc(6.6 * var(--touch));
  }
  button {
    width: 100%;
    min-height: var(--touch);
    padding: 0 var(--s-2);
    border-top: 1px solid var(--edge);
    text-align: start;
  }
  button:hover {
    background: var(--sunk);
  }
</style>
