<script lang="ts">
  import type { DeskView } from '../../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import StoredSheets from '../../../compat/dashboard/StoredSheets.svelte';
  import Gradebook from '../gradebook/Gradebook.svelte';

  interface Props {
    model: ClassModel;
    view: DeskView;
    /** The id of the gradebook's open column. */
    column?: string | null;
  }
  let { model, view, column = $bindable(null) }: Props = $props();
</script>

<Gradebook bind:openedId={column} {model} {view} />
{#if model.may('co-instructor')}<StoredSheets {model} {view} />{/if}
