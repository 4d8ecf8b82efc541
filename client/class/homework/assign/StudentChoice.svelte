<script lang="ts">
  import type { RecordId } from '#shared/class/base/people.ts';
  import type { RecordView } from '#shared/class/people/records/records.ts';
  import { m } from '#messages';
  import TickBox from '#client/ui/parts/TickBox.svelte';
  import { studentRecordLabel } from '#client/ui/words/identities.ts';
  import { byName } from '../../base/by-name.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';

  interface Props {
    label: string;
    /** Null until they have arrived. */
    students: readonly RecordView[] | null;
    chosen: readonly RecordId[];
    onchange: (chosen: readonly RecordId[]) => void;
  }
  let { label, students, chosen, onchange }: Props = $props();

  function tick(record: RecordId, on: boolean): void {
    const others = chosen.filter((id) => id !== record);
    onchange(on ? [...others, record] : others);
  }
</script>

{#if hidden.names}
  <p><NamesSwitch /></p>
{:else}
  <div class="tick-columns" role="group" aria-label={label}>
    {#each students?.toSorted(byName) ?? [] as student (student.record)}
      <TickBox class="breaks" checked={chosen.includes(student.record)} onchange={(on) => tick(student.record, on)}>
        <bdi>{studentRecordLabel(student)}</bdi>
      </TickBox>
    {:else}
      <p class="quiet full-row">{students === null ? m.keep_coming() : m.grades_nobody()}</p>
    {/each}
  </div>
{/if}
