<script lang="ts">
  import { dashboardProtocols } from '../../base/class-protocols.ts';
  import { m } from '#messages';
  import { roomLessonTitle } from '../lessons/lesson-choices.ts';
  import { watchRooms } from '../rooms/room-card-model.svelte.ts';
  import { campaignProgress, roomRanksOf } from '../rooms/campaign-progress.ts';
  import WallSeats from '../projector/WallSeats.svelte';
  import NightCard from '#client/ui/parts/NightCard.svelte';
  import { awaitsFirstNight } from '#client/game/model/room-view.ts';
  import type { ProjectorProps } from './step-views.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { sentences } from '#client/ui/words/text.ts';

  /** Shows the task and the rooms. Players can see it, so it never says how a room's running game stands. */
  let { model, view, protocol, left }: Omit<ProjectorProps<'play'>, 'step'> = $props();

  const protocols = dashboardProtocols();
  const progress = $derived(campaignProgress(view, (code) => model.rooms.get(code)?.view ?? null));
  /** Show the march's task if any room is playing the march. */
  const marcher = $derived(progress.find((room) => room.protocol !== protocol.outline.id));
  const played = $derived(marcher === undefined ? protocol : protocolIn(protocols, marcher));
  const { armies, lesson } = $derived(view.settings.room);
  const games = $derived(view.agenda.nightsHeld && view.agenda.games === 'on' ? 'paused' : view.agenda.games);
  const [heading = '', ...lines] = $derived(
    games === 'on'
      ? (played.lecture?.task?.(armies) ?? [])
      : [games === 'paused' ? m.wall_games_paused() : m.wall_games_idle()],
  );
  const tally = $derived(protocol.dashboard?.rooms.tally);

  /** With more rooms, their tiles need all the space. */
  const MAX_BESIDE_SCORE = 30;
  const Score = $derived(view.rooms.length > MAX_BESIDE_SCORE ? undefined : played.dashboard?.rooms.score);
  const ranks = $derived(roomRanksOf(progress));
  const leader = $derived(progress.find(({ room }) => ranks.get(room) === 1));
  const lastNight = $derived(leader?.nights.at(-1));

  /** With more rooms, the night's picture is shown only until they start. */
  const MAX_BESIDE_PICTURE = 12;
  const marching = $derived(
    view.rooms
      .flatMap((code) => model.rooms.get(code)?.view ?? [])
      .filter((room) => room.protocol === marcher?.protocol),
  );
  /** The night that the median room is playing, or is about to play. */
  const night = $derived.by(() => {
    if (games !== 'on' || (view.rooms.length > MAX_BESIDE_PICTURE && !marching.every(awaitsFirstNight)))
      return undefined;
    const numbers = marching.flatMap(({ mission }) => (mission ? mission.number + Number(mission.finished) : []));
    return numbers.sort((a, b) => a - b)[Math.floor(numbers.length / 2)];
  });

  // Reading every game is costly, and only a tally needs it.
  const cardsNow = watchRooms(protocols, () => ({
    model,
    view: tally === undefined ? { ...view, rooms: [] } : view,
  }));
  const running = $derived(
    cardsNow().flatMap(({ summary }) => (summary?.phase === 'playing' && summary.outcome !== null ? [summary] : [])),
  );
</script>

<div class="game on-valley">
  <header>
    <p class="spread aside">
      <span>{lesson === undefined ? '' : roomLessonTitle([protocol], lesson)}</span>
      <!-- The time left is written in words, because "13:07" would read as a time to attack. -->
      {#if games === 'on' && left !== null && left > 0}
        <span role="timer">
          {m.wall_minutes_left({ minutes: Math.ceil(left / 60_000) })}
        </span>
      {/if}
    </p>
    <h1>{heading}</h1>
    <p>{sentences(lines)}</p>
    <!-- The tally of a single game would tell its players what their letters don't say. -->
    {#if tally !== undefined}<p class="bold">{running.length > 1 ? tally(running) : '\u00a0'}</p>{/if}
  </header>
  <div class="rooms">
    {#if night !== undefined}
      <div class="night"><NightCard cast={played.cast} nightNumber={night} /></div>
    {/if}
    <WallSeats {view} {progress} />
  </div>
  {#if Score !== undefined && leader !== undefined && lastNight?.progress}
    <figure>
      <figcaption class="aside">{m.wall_leader({ room: leader.room, night: lastNight.number })}</figcaption>
      <Score night={lastNight.number} progress={lastNight.progress} />
    </figure>
  {/if}
</div>

<style>
  .game {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
  }
  header {
    padding: 1.5vh 2.2vw 0;
    font-size: min(3.2vh, 2.2vw);
    text-align: center;
  }
  .rooms {
    display: grid;
    grid: minmax(0, 1fr) / auto-flow minmax(0, 1fr);
  }
  .night {
    place-self: center;
    width: min(45vw, 68vh);
    font-size: min(2.8vh, 2vw);
  }
  .aside {
    color: var(--on-valley-2);
    font-size: 2.6vh;
  }
  figure {
    text-align: center;
  }
  h1 {
    font: 700 min(6.5vh, 4.5vw) / 1.2 var(--font-display);
  }
</style>
