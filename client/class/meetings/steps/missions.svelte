<script lang="ts" module>
  import { campaignAdvice, campaignProgress } from '../rooms/campaign-progress.ts';
  import RoomsBoard from '../rooms/RoomsBoard.svelte';
  import { m } from '#messages';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import { listed } from '#client/ui/words/text.ts';
  import { gameWarnings, gamesUnderWay } from './game-warnings.ts';
  import type { StepPanelProps, EditorProps, ProjectorProps, StepInfo } from './step-views.ts';
  import NightsEditor from './NightsEditor.svelte';
  import WallGame from './WallGame.svelte';

  export const info: StepInfo<'missions'> = {
    about: m.plan_about_missions,
    summary: ({ firstNight }) =>
      firstNight === undefined ? m.plan_missions_words() : m.plan_missions_from({ number: firstNight }),
    blank: () => ({ kind: 'missions', minutes: 10 }),
    start: m.plan_next_missions,
    ...gameWarnings,
    nextWarning: (at) => (gamesUnderWay(at) > 0 ? m.plan_next_stops() : ''),
  };

  export { editor, projector };
</script>

<script lang="ts">
  let { model, view, protocol, step, onroom }: StepPanelProps<'missions'> = $props();

  const own = $derived(protocol.lecture?.nightsAdvice);
  const words = $derived({ may: own?.may, time: m.now_missions_time, done: m.now_missions_done });

  const clock = new PolledValue(() => performance.now());
  const began = $derived(model.seenAt - (view.agenda.elapsed ?? 0));
  const left = $derived(step.minutes === null ? null : began + step.minutes * 60_000 - clock.now);
  const progress = $derived(campaignProgress(view, (code) => model.rooms.get(code)?.view ?? null));
  const advice = $derived(campaignAdvice(protocol.outline, progress, left, step.firstNight));
</script>

<RoomsBoard {model} {view} {onroom} {progress}>
  {#if progress.length > 0}
    <p class={['muted', { bold: advice.kind === 'time' || advice.kind === 'done' }]} role="status">
      {#if advice.kind !== 'wait'}
        {words[advice.kind]?.()}
      {:else if advice.behind.length === progress.length}
        {own?.wait()}
      {:else if advice.behind.length > 5}
        {m.now_missions_many({ count: advice.behind.length })}
      {:else}
        {m.now_missions_behind({ count: advice.behind.length, rooms: listed(advice.behind.map(String)) })}
      {/if}
    </p>
  {/if}
</RoomsBoard>

{#snippet projector(props: ProjectorProps<'missions'>)}<WallGame {...props} />{/snippet}

{#snippet editor(props: EditorProps<'missions'>)}<NightsEditor {...props} />{/snippet}
