<script lang="ts">
  import type { Practice } from '#shared/class/homework/homework.ts';
  import type { RecordId } from '#shared/class/base/people.ts';
  import type { RecordView } from '#shared/class/people/records/records.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import TickBox from '#client/ui/parts/TickBox.svelte';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import StudentChoice from './StudentChoice.svelte';

  /** The concepts to practise, each with the students who get questions on it. */
  interface Props {
    proposed: Practice;
    students: readonly RecordView[] | null;
    chosen: Practice;
  }
  let { proposed, students, chosen = $bindable() }: Props = $props();

  function choose(concept: Concept, records: readonly RecordId[]): void {
    chosen = chosen.map((one) => (one.concept === concept ? { concept, records } : one));
  }
</script>

<fieldset class="stack-1">
  <legend class="legend">{m.assign_practice_legend()}</legend>
  {#each chosen as { concept, records }, i (concept)}
    <div>
      <TickBox
        label={conceptWords(concept)}
        checked={records.length > 0}
        onchange={(on) => choose(concept, on ? (proposed[i]?.records ?? []) : [])}
      />
      <details>
        <summary class="unfolds small">{m.assign_practice_students({ count: records.length })}</summary>
        <StudentChoice
          label={conceptWords(concept)}
          {students}
          chosen={records}
          onchange={(some: readonly RecordId[]) => choose(concept, some)}
        />
      </details>
    </div>
  {/each}
</fieldset>

<style>
  details {
    padding-left: var(--s-5);
  }
</style>
