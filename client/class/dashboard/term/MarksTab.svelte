<script lang="ts">
  import type { Scope } from '../../../../shared/class/model/evidence.ts';
  import type { DeskView } from '../../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import StoredSheets from '../../../compat/dashboard/StoredSheets.svelte';
  import Gradebook from '../gradebook/Gradebook.svelte';
  import AssignDialog from '../../homework/AssignDialog.svelte';
  import Diagnosis from '../../results/Diagnosis.svelte';

  interface Props {
    model: ClassModel;
    view: DeskView;
    /** The id of the gradebook's open column. */
    column?: string | null;
  }
  let { model, view, column = $bindable(null) }: Props = $props();

  let isAssigning = $state(false);
</script>

<Gradebook bind:openedId={column} {model} {view} onassign={() => (isAssigning = true)}>
  {#snippet diagnosis(scope: Scope)}<Diagnosis {model} {view} {scope} />{/snippet}
</Gradebook>
{#if isAssigning}<AssignDialog {model} {view} onclose={() => (isAssigning = false)} />{/if}
{#if model.may('co-instructor')}<StoredSheets {model} {view} />{/if}
