<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { missionProgress } from '../rooms/mission-progress.ts';
  import RoomsBoard from '../rooms/RoomsBoard.svelte';
  import MoveOn from './MoveOn.svelte';

  let { model, view, onroom }: { model: ClassModel; view: DeskView; onroom: (code: string) => void } = $props();

  const progress = $derived(missionProgress(view, (code) => model.rooms.get(code)?.view ?? null));
</script>

{#if progress.length > 0}<MoveOn {view} {progress} />{/if}
<RoomsBoard {model} {view} missions={progress.length > 0} {onroom} />
