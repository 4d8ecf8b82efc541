<script lang="ts">
  import type { RecordId, RecordView } from '../../../shared/class/records.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { recordLabel } from '../../words/identities.ts';
  import { byName, likelyMatches } from './search.ts';

  /** Chooses another record of the same student. */
  interface Props {
    student: RecordView;
    all: readonly RecordView[];
    onmerge: (from: RecordId, into: RecordId) => void;
  }
  let { student, all, onmerge }: Props = $props();

  const uid = $props.id();

  let chosen = $state('');

  /** Two roster entries are two students. */
  const others = $derived(
    all.filter(({ record, key }) => record !== student.record && (key === undefined || student.key === undefined)),
  );
  const likely = $derived(likelyMatches(student, others));
  const groups = $derived([
    { label: m.student_merge_likely(), records: likely },
    { label: m.student_merge_others(), records: others.filter((one) => !likely.includes(one)).sort(byName) },
  ]);
  const other = $derived(others.find(({ record }) => record === chosen));

  function merge(event: SubmitEvent): void {
    event.preventDefault();
    if (other === undefined) return;
    if (other.key === undefined) onmerge(other.record, student.record);
    else onmerge(student.record, other.record);
    chosen = '';
  }
</script>

{#if others.length === 0}
  <p class="quiet">{m.student_merge_none()}</p>
{:else}
  <form onsubmit={merge}>
    <label class="muted small full-row" for={uid}>{m.student_merge_with()}</label>
    <select class="select" id={uid} value={chosen} onchange={({ currentTarget }) => (chosen = currentTarget.value)}>
      <option value="">{m.desk_choose()}</option>
      {#each groups.filter(({ records }) => records.length > 0) as { label, records } (label)}
        <optgroup {label}>
          {#each records as one (one.record)}<option value={one.record}>{recordLabel(one)}</option>{/each}
        </optgroup>
      {/each}
    </select>
    <button class="button" aria-disabled={other === undefined}>{m.student_merge()}</button>
  </form>
{/if}

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0.35rem var(--s-2);
  }
  select {
    width: 100%;
    min-width: 0;
  }
</style>
