<script lang="ts">
  import type { SeriesView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import { PolledValue } from '../../ui/parts/ticking.svelte.ts';
  import type { RoomProps } from '../model/room-model.svelte.ts';
  import SetScore from '../seat/SetScore.svelte';
  import ReadyButton from './ReadyButton.svelte';

  /** What follows a battle in a class. The next one starts on a timer, or sooner if everybody is ready. */
  let { model, view, series }: RoomProps & { series: SeriesView } = $props();

  const clock = new PolledValue(() => performance.now());
  const seconds = $derived(model.nextAt === null ? 0 : Math.max(0, Math.round((model.nextAt - clock.now) / 1000)));
  const players = $derived(view.seats.flatMap(({ member, here }) => (member !== null && here ? [member] : [])));
  const ready = $derived(players.filter((member) => series.ready.includes(member)).length);
</script>

<div class="stack-1">
  {#if view.you.role === 'player'}
    <ReadyButton {model} isReady={series.ready.includes(view.you.member)} />
  {/if}
  <div class="line-2 spread muted small">
    {#if view.set}<SetScore set={view.set} />{/if}
    <span role="status">{players.length > 1 ? m.series_count({ ready, players: players.length }) : ''}</span>
    {#if seconds > 0}<b role="timer">{m.night_next_in({ seconds })}</b>{:else}<span>{m.series_soon()}</span>{/if}
  </div>
  {#if view.set?.battles.at(-1)?.alone}<p class="muted small">{m.series_alone()}</p>{/if}
</div>
