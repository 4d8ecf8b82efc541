<script lang="ts">
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import Gradebook from '../../marks/gradebook/Gradebook.svelte';
  import StoredSheets from '../../marks/exports/StoredSheets.svelte';
  import StudentDialog from './students/StudentDialog.svelte';

  interface Props extends DashboardProps {
    /** The id of the column that is shown instead of the term. */
    openedId?: string | null;
  }
  let { model, view, openedId = $bindable(null) }: Props = $props();
</script>

<Gradebook {model} {view} bind:openedId>
  {#snippet studentDialog(record, marks, onclose)}
    <StudentDialog {model} {record} {onclose} children={marks} />
  {/snippet}
</Gradebook>
{#if model.may('co-instructor')}<StoredSheets {model} {view} />{/if}
