<script lang="ts">
  import type { MarchProgress } from '#shared/engine/game/verdict.ts';
  import { m } from '#messages';
  import Road from '../Road.svelte';
  import type { FortTile } from '../tiles.ts';
  import { fortName } from '../../words/forts.ts';

  /** The score of a finished night, as a road. It says nothing about the forts that the army didn't reach. */
  let { night, progress }: { night: number; progress: MarchProgress } = $props();

  const tiles = $derived(
    Array.from({ length: progress.of }, (_, i): FortTile => {
      const name = fortName({ night: night === 1 ? 'first' : 'road', forts: progress.of }, i + 1);
      const isTaken = i < progress.taken;
      return { name, note: '', label: isTaken ? m.fort_taken() : '', look: isTaken ? 'fallen' : 'standing', army: 0 };
    }),
  );
</script>

<Road label={m.fort_progress(progress)} {tiles} run={progress.taken} terse />
