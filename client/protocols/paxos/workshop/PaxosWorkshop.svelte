<script lang="ts">
  import type { WorkshopProps } from '../../../protocol.ts';
  import Workshop from '../../../learning/workshop/Workshop.svelte';
  import { kit, WORKSHOP_TASKS } from './kit.ts';

  let { id, homework }: WorkshopProps = $props();
</script>

<Workshop {kit} task={WORKSHOP_TASKS[id as keyof typeof WORKSHOP_TASKS]} {id} {homework} />
