<script lang="ts">
  import type { RecordView } from '#shared/class/people/records/records.ts';
  import { m } from '#messages';

  interface Props {
    into: RecordView;
    /** The id of the text that says who the student is. */
    describedby: string;
    onmerge: () => void;
  }
  let { into, describedby, onmerge }: Props = $props();
</script>

<!-- The second click of a double click would land on whichever button has taken the first one's place. -->
<button class="button breaks" aria-describedby={describedby} onclick={({ detail }) => detail <= 1 && onmerge()}>
  {m.student_merge_into({ name: into.name ?? '' })}
</button>
