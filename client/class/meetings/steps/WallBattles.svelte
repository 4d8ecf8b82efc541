<script lang="ts">
  import { m } from '#messages';
  import { dashboardProtocols } from '../../base/class-protocols.ts';
  import { projectedNames } from '../../people/roster-names.ts';
  import { watchRooms } from '../rooms/room-card-model.svelte.ts';
  import type { ProjectorProps } from './step-views.ts';
  import { tileGridFor } from '../projector/name-size.ts';
  import WallRoom from '../projector/WallRoom.svelte';

  /** The class against the red army. Players can see it, so it never says how a running battle stands. */
  let { model, view, protocol, step, left }: ProjectorProps<'battles'> = $props();

  /** Room counts above which the tiles drop their names, and then everything but their wins and losses. */
  const MOST = { names: 12, valleys: 24 };
  /** The minimum size of each kind of tile, in ems of its heading. */
  const NEEDS = {
    names: { width: 11, height: 8 },
    valley: { width: 9, height: 5.5 },
    score: { width: 5, height: 1.6 },
  };

  let width = $state(0);
  let height = $state(0);

  const { games, nightsHeld } = $derived(view.agenda);
  const all = $derived(
    view.rooms.map((code, i) => ({ code, number: i + 1, series: model.rooms.get(code)?.view?.series })),
  );
  const score = $derived(view.battles?.score);
  const rooms = $derived(all.filter(({ code }) => view.students.some(({ place }) => place?.room === code)));
  const kind = $derived(rooms.length <= MOST.names ? 'names' : rooms.length <= MOST.valleys ? 'valley' : 'score');
  const { columns, rows, size } = $derived(tileGridFor(rooms.length, { width, height }, NEEDS[kind]));

  // Reading every game is costly, and only a charge needs it.
  const names = $derived(projectedNames(model.view));
  const cardsNow = watchRooms(dashboardProtocols(), () => ({
    model,
    view: kind === 'score' ? { ...view, rooms: [] } : view,
  }));
</script>

<div class={['battles', { badged: view.rehearsal }]}>
  <header class="spread">
    <h1>
      {#if score}
        {m.wall_score_class(score)} <span class="red">{m.wall_score_red(score)}</span>
      {:else}
        {protocol.lecture?.task?.(view.settings.room.armies)[0]}
      {/if}
    </h1>
    {#if games === 'none'}
      <p class="notice">{m.wall_games_idle()}</p>
    {:else if games === 'paused' || nightsHeld}
      <p class="notice" role="status">{m.wall_paused()}</p>
    {:else if left !== null && left > 0}
      <p role="timer">{m.wall_minutes_left({ minutes: Math.ceil(left / 60_000) })}</p>
    {/if}
  </header>
  <ul bind:clientWidth={width} bind:clientHeight={height} style:font-size="{size}px">
    {#each rooms as { code, number, series } (code)}
      {const card = $derived(cardsNow().find((one) => one.code === code))}
      <li
        style:width="{Math.floor(Math.min((width - 1) / columns, 1.6 * size * NEEDS[kind].width))}px"
        style:height="{Math.floor(Math.min(height / rows, 1.3 * size * NEEDS[kind].height))}px"
      >
        {#if kind === 'score'}
          {const { blue, red } = $derived(series?.score ?? { blue: 0, red: 0 })}
          <p class="score">
            <span>
              <span class="hidden">{m.board_room({ number })}</span><small aria-hidden="true">{number}</small>
            </span>
            {#if step.sets}
              <b>{blue}–<span class={{ red: red > 0 }}>{red}</span></b>
            {/if}
          </p>
        {:else if card !== undefined}
          <WallRoom {card} {names} {size} showsNames={kind === 'names'} />
        {/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  .battles {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
    padding: 1vh 1.5vw;
    background: var(--valley-deep);
    color: var(--on-valley);
  }
  .badged {
    padding-top: 4vh;
  }
  header {
    padding: 0 0.7vw 1vh;
    font-size: min(3.2vh, 2vw);
  }
  h1 {
    font: 600 2.6em / 1.25 var(--font-display);
  }
  header p {
    flex: none;
    color: var(--on-valley-2);
  }
  header .notice {
    padding: 0 0.5em;
    border-radius: var(--r-control);
    background: var(--on-valley);
    color: var(--valley-deep);
    font: 600 2em / 1.35 var(--font-display);
  }
  .red {
    color: var(--red-on-valley);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    place-content: center;
  }
  li {
    display: grid;
    padding: 0.15em;
  }
  .score {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.5em;
    border: 1px solid var(--valley-line);
    border-radius: 0.2em;
    background: var(--valley);
    line-height: 1;
    white-space: nowrap;
  }
  .score *,
  .red {
    line-height: inherit;
  }
  small {
    color: var(--on-valley-2);
    font-size: 0.8em;
  }
</style>
