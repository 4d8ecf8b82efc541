<script lang="ts">
  import type { WorkshopProps } from '../../../protocol.ts';
  import Workshop from '../../../learning/workshop/Workshop.svelte';
  import { kit, task } from './kit.ts';

  let { id, homework }: WorkshopProps = $props();
</script>

<Workshop {kit} {task} {id} {homework} />
