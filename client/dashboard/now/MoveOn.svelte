<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { Ticking } from '../../parts/ticking.svelte.ts';
  import { listed } from '../../words/text.ts';
  import { timeLeft } from '../../class/step-times.ts';
  import { missionAdvice, type RoomProgress } from '../rooms/mission-progress.ts';
  import { classPart } from '../../class/load-parts.ts';

  /** Tells the instructor when to end the missions. */
  let { view, progress }: { view: DeskView; progress: readonly RoomProgress[] } = $props();

  const own = $derived(classPart(view.settings.room, 'dashboard')?.lecture.missions);
  const words = $derived({ may: own?.may, time: m.now_missions_time, done: m.now_missions_done });

  const clock = new Ticking(() => performance.now());
  const seen = $derived({ plan: view.plan, at: performance.now() });
  const advice = $derived(missionAdvice(progress, timeLeft(seen.plan, clock.now - seen.at)));
</script>

<p class="card pad-4 large" class:bold={advice.kind === 'time' || advice.kind === 'done'} role="status">
  {#if advice.kind !== 'wait'}{words[advice.kind]?.()}
  {:else if advice.behind.length === progress.length}{own?.wait()}
  {:else}{m.now_missions_behind({ count: advice.behind.length, rooms: listed(advice.behind.map(String)) })}{/if}
</p>
