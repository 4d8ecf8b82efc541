<script lang="ts">
  import { runOf } from '#shared/protocols/paxos/march/referee.ts';
  import { m } from '#messages';
  import { watchedTiles } from '../tiles.ts';
  import Road from '../Road.svelte';
  import type { MarchReading } from './room-reader.ts';

  let { reading }: { reading: MarchReading } = $props();

  const { statuses, attackers } = $derived(reading);
</script>

<Road label={m.fort_all()} tiles={watchedTiles(reading, statuses, attackers)} run={runOf(statuses)} terse />
