<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Board from '../../board/Board.svelte';
  import { sidesOf } from '../../board/layout.ts';
  import { titleIn } from '../lessons/lesson-titles.ts';
  import type { RoomProgress } from '../rooms/mission-progress.ts';
  import RoomNight from '../rooms/RoomNight.svelte';
  import { formatMinutes } from '../plan/step-times.ts';
  import { classPart } from '../../class/load-parts.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import Later from '../../parts/Later.svelte';

  /** Shows the task and the time left. In missions it also shows each room's night and stars, but not how a running game stands. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    /** Milliseconds left in this step; null if the step is not timed. */
    left: number | null;
    progress: readonly RoomProgress[];
  }
  let { model, view, left, progress }: Props = $props();

  /** More than a few rooms are listed without the names of their nights, and many in smaller type. */
  const FEW = 6;
  const MANY = 9;

  const { armies, lesson } = $derived(view.settings.room);
  const part = $derived(classPart(view.settings.room, 'dashboard'));
  const [heading = '', ...lines] = $derived(part?.lecture.task(armies) ?? []);
  const tally = $derived(part?.rooms.tally);
</script>

<Board {...sidesOf(view.settings.room)}>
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
        {#each progress as one (one.room)}
          <li><b>{m.desk_room({ number: one.room })}</b> <RoomNight progress={one} brief={progress.length > FEW} /></li>
        {/each}
      </ul>
    {/if}
  </div>
</Board>

<style>
  .task {
    display: grid;
    justify-items: center;
    gap: 1vh;
    max-width: 84vw;
    margin-block: auto;
    padding: 2vh 3vw;
    border-radius: var(--r-sheet);
    background: var(--valley);
    box-shadow: 0 0 3vh 2vh var(--valley);
    color: var(--on-valley);
    text-align: center;
  }
  .lesson {
    font: var(--slanted) 400 4vh / 1.2 var(--font-display);
  }
  .clock {
    color: var(--lantern);
    font: 700 18vh / 1 var(--font-display);
    font-variant-numeric: tabular-nums lining-nums;
  }
  h1 {
    font: 700 5vh / 1.2 var(--font-display);
  }
  h1 ~ p,
  .tally {
    font-size: 3.4vh;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0.4em;
    margin-top: 1.5vh;
    padding: 0;
    font-size: 2.8vh;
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
