<script lang="ts">
  import type { RecordView } from '../../../../shared/class/students/records.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { studentRecordLabel } from '../../../ui/words/identities.ts';

  interface Props {
    candidates: readonly RecordView[];
    /** The id of the text that says who the student is. */
    describedby: string;
    onmerge: (into: RecordView) => void;
  }
  let { candidates, describedby, onmerge }: Props = $props();
</script>

{#each candidates as into (into.record)}
  {@const hasNamesake = candidates.some((other) => other !== into && other.name === into.name)}
  <!-- The second click of a double click would land on whichever button has taken the first one's place. -->
  <button class="button breaks" aria-describedby={describedby} onclick={({ detail }) => detail <= 1 && onmerge(into)}>
    {m.student_merge_into({ name: hasNamesake ? studentRecordLabel(into) : (into.name ?? '') })}
  </button>
{/each}
