<script lang="ts">
  import type { RecordCommand, RecordView } from '#shared/class/students/records.ts';
  import { m } from '#messages';

  /** A button for each of a student's devices that has only typed a name. Devices that the student has paired count as one. */
  let { student, onapprove }: { student: RecordView; onapprove: (command: RecordCommand) => void } = $props();

  const { unapproved = [], aliases } = $derived(student);
</script>

{#each unapproved as who, i (who)}
  {const name = $derived(aliases.find((one) => one.who === who)?.name ?? student.name ?? m.room_nameless())}
  <button class="button breaks" onclick={({ detail }) => detail < 2 && onapprove({ type: 'approve', who })}>
    {unapproved.length === 1 ? m.approve_device({ name }) : m.approve_device_of_several({ name, number: i + 1 })}
  </button>
{/each}
