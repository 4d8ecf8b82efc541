<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { classPart } from '../../class/load-parts.ts';
  import { missionAdvice, missionProgress } from '../../dashboard/rooms/mission-progress.ts';
  import RoomsBoard from '../../dashboard/rooms/RoomsBoard.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import { Ticking } from '../../parts/ticking.svelte.ts';
  import { listed } from '../../words/text.ts';

  /** The rooms, below a line that says when to end the missions. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    minutes: number | null;
    onroom: (code: string) => void;
  }
  let { model, view, minutes, onroom }: Props = $props();

  const own = $derived(classPart(view.settings.room, 'dashboard')?.lecture.missions);
  const words = $derived({ may: own?.may, time: m.now_missions_time, done: m.now_missions_done });

  const clock = new Ticking(() => performance.now());
  const began = $derived(performance.now() - (view.agenda.elapsed ?? 0));
  const left = $derived(minutes === null ? null : began + minutes * 60_000 - clock.now);
  const progress = $derived(missionProgress(view, (code) => model.rooms.get(code)?.view ?? null));
  const advice = $derived(missionAdvice(progress, left));
</script>

<RoomsBoard {model} {view} {onroom} {progress}>
  {#if progress.length > 0}
    <p class="large" class:bold={advice.kind === 'time' || advice.kind === 'done'} role="status">
      {#if advice.kind !== 'wait'}{words[advice.kind]?.()}
      {:else if advice.behind.length === progress.length}{own?.wait()}
      {:else if advice.behind.length > 5}{m.now_missions_many({ count: advice.behind.length })}
      {:else}{m.now_missions_behind({ count: advice.behind.length, rooms: listed(advice.behind.map(String)) })}{/if}
    </p>
  {/if}
</RoomsBoard>
