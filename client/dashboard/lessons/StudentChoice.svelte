<script lang="ts">
  import { untrack } from 'svelte';
  import type { RecordId } from '../../../shared/class/records.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Choice from '../../parts/Choice.svelte';
  import { recordLabel } from '../../words/identities.ts';
  import { watchRecords } from '../students/records.svelte.ts';
  import { byName } from '../by-name.ts';

  /** Chooses who gets an assignment. The selection follows `suggested` until the instructor changes it. */
  let { model, suggested }: { model: ClassModel; suggested: readonly RecordId[] | undefined } = $props();

  let isForSome = $state(untrack(() => suggested !== undefined));
  let picked = $state.raw<readonly RecordId[] | null>(null);
  let isChecked = $state(false);

  const records = watchRecords(
    untrack(() => model),
    () => isForSome,
  );
  const everyone = $derived(records.all?.toSorted(byName) ?? []);
  const chosen = $derived(everyone.map(({ record }) => record).filter((id) => (picked ?? suggested)?.includes(id)));

  /** Null for the whole class. Returns 'invalid' after showing what to correct. */
  export function read(): readonly RecordId[] | null | 'invalid' {
    isChecked = true;
    if (!isForSome) return null;
    return chosen.length === 0 ? 'invalid' : chosen;
  }
</script>

<Choice
  legend={m.assign_to()}
  options={[
    { label: m.assign_to_all(), hint: null, chosen: !isForSome, choose: () => (isForSome = false) },
    {
      label: m.assign_to_some(),
      hint: m.assign_to_count({ count: chosen.length }),
      chosen: isForSome,
      choose: () => (isForSome = true),
    },
  ]}
/>
{#if isForSome}
  <div class="tick-columns" role="group" aria-label={m.assign_to_some()}>
    {#each everyone as student (student.record)}
      {@const others = chosen.filter((id) => id !== student.record)}
      <label class="option breaks">
        <input
          class="tick-box"
          type="checkbox"
          checked={chosen.includes(student.record)}
          onchange={({ currentTarget }) => (picked = currentTarget.checked ? [...others, student.record] : others)}
        /><bdi>{recordLabel(student)}</bdi>
      </label>
    {:else}
      <p class="quiet full-row">{records.all === null ? m.keep_coming() : m.grades_nobody()}</p>
    {/each}
  </div>
  {#if isChecked && chosen.length === 0}<p class="fault-text" role="alert">{m.assign_to_nobody()}</p>{/if}
{/if}
