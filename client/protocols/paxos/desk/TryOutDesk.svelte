<script lang="ts">
  import type { TryOutProps } from '#client/game/seat/desk-props.ts';
  import DrillDesk from './DrillDesk.svelte';
  import { tryOutFor } from './try-out.ts';

  let { seat, top, next }: TryOutProps = $props();
</script>

<DrillDesk drill={tryOutFor(seat)} {top} {next} />
