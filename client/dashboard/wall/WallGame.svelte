<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Hill from '../../board/Hill.svelte';
  import { titleIn } from '../lessons/lesson-titles.ts';
  import type { RoomProgress } from '../rooms/mission-progress.ts';
  import { formatMinutes } from '../plan/step-times.ts';
  import { classPart } from '../../class/load-parts.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import Later from '../../parts/Later.svelte';

  /** Shows the task and the time left. In missions it also shows how far each room is, but no outcome. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    /** Milliseconds left in this step; null if the step is not timed. */
    left: number | null;
    progress: readonly RoomProgress[];
  }
  let { model, view, left, progress }: Props = $props();

  /** More rooms than this are listed in smaller type. */
  const MANY = 10;
  /** The hills are in the corners, to leave room for the text. */
  const HILLS = [
    [
      { x: -150, y: -150 },
      { x: 330, y: -150 },
      { x: 280, y: 60 },
      { x: 170, y: 190 },
      { x: 60, y: 330 },
      { x: -150, y: 380 },
    ],
    [
      { x: 1430, y: 300 },
      { x: 1430, y: 880 },
      { x: 860, y: 880 },
      { x: 960, y: 650 },
      { x: 1120, y: 560 },
      { x: 1230, y: 420 },
    ],
  ] as const;

  const { armies, lesson } = $derived(view.settings.room);
  const part = $derived(classPart(view.settings.room, 'dashboard'));
  const [heading = '', ...lines] = $derived(part?.lecture.task(armies) ?? []);
  const tally = $derived(part?.rooms.tally);
</script>

<div class="night">
  <svg class="map" viewBox="0 0 1280 720" preserveAspectRatio="none" aria-hidden="true">
    {#each HILLS as corners, i (i)}<Hill seed={7 * i + 7} {corners} />{/each}
  </svg>
  <div class="task">
    {#if lesson !== undefined}<p class="lesson">{titleIn(lesson)}</p>{/if}
    {#if left !== null && left > 0}<p class="clock" role="timer">{formatMinutes(left)}</p>{/if}
    <h1>{heading}</h1>
    {#each lines as line (line)}<p>{line}</p>{/each}
    {#if tally !== undefined}
      <div class="tally">
        <Later part={() => import('./WallTally.svelte')}>
          {#snippet children(WallTally)}<WallTally {model} {view} {tally} />{/snippet}
        </Later>
      </div>
    {/if}
    {#if progress.length > 0}
      <ul class:many={progress.length > MANY}>
        {#each progress as { room, mission } (room)}
          <li><b>{m.desk_room({ number: room })}</b> {m.wall_mission({ mission })}</li>
        {/each}
      </ul>
    {/if}
  </div>
</div>

<style>
  .night {
    position: relative;
    display: grid;
    min-height: 0;
    overflow: hidden;
    background: var(--valley);
    color: var(--on-valley);
  }
  .night > :global(*) {
    grid-area: 1 / 1;
    min-height: 0;
  }
  .night > :global(.map) {
    width: 100%;
    height: 100%;
    opacity: 0.5;
  }
  .task {
    position: relative;
    display: grid;
    align-content: center;
    justify-items: center;
    gap: 1.5vh;
    padding: 3vh 12vw;
    text-align: center;
  }
  .lesson {
    font: var(--slanted) 400 5vh / 1.2 var(--font-display);
  }
  .clock {
    color: var(--lantern);
    font: 700 24vh / 1 var(--font-display);
    font-variant-numeric: tabular-nums lining-nums;
  }
  h1 {
    font: 700 6vh / 1.2 var(--font-display);
  }
  h1 ~ p,
  .tally {
    font-size: 4vh;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0.4em;
    margin-top: 1.5vh;
    padding: 0;
    font-size: 3.4vh;
    list-style: none;
  }
  .many {
    font-size: 1.9vh;
  }
  li {
    padding: 0.2em 0.6em;
    border: 1px solid var(--valley-line);
    border-radius: var(--r-control);
    background: var(--valley-deep);
  }
</style>
