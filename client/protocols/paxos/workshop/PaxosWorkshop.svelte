<script lang="ts">
  import type { WorkshopProps } from '#client/protocol.ts';
  import Workshop from '#client/learning/workshop/Workshop.svelte';
  import { kit, WORKSHOP_TASKS } from './kit.ts';

  let { id, homework }: WorkshopProps = $props();
</script>

<Workshop {kit} task={WORKSHOP_TASKS[id as keyof typeof WORKSHOP_TASKS]} {id} {homework} />
