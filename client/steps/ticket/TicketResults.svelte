<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import Diagnosis from '../../dashboard/term/Diagnosis.svelte';
  import OwnResults from '../../class/OwnResults.svelte';

  let { model, view }: { model: ClassModel; view: DeskView } = $props();
</script>

<Diagnosis {model} {view} scope={{ meeting: view.meeting }} />
<OwnResults ticket={view.ticket} meeting={view.meeting} {model} />
