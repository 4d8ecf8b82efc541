<script lang="ts">
  import { plainKey } from '#shared/engine/room/names.ts';
  import type { TaughtStep } from '#shared/class/recap/taught-steps.ts';
  import type { RecapGame } from '#shared/wire/recap-view.ts';
  import { m } from '#messages';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import GameLanes from './GameLanes.svelte';
  import { gameAt, type RecapTarget } from '../model/target.ts';
  import type { RecapState } from '../model/recap-state.svelte.ts';
  import StepDetails from './StepDetails.svelte';
  import { columnsOf, lanesOf, MAX_LANES, playerLanesOf, playersOf, roomsOf } from '../model/timeline.ts';
  import TimelineKey from './TimelineKey.svelte';
  import { lengthWords, stepResultWords, stepWords } from '../model/words.ts';

  /** A sitting's steps as they really went. The games get most of the width, and the other steps show their results. */
  interface Props extends DashboardProps {
    meeting: number;
    shown: RecapState;
    ongo: (target: RecapTarget) => void;
  }
  let { model, view, meeting, shown, ongo }: Props = $props();

  /** In a class up to this size, results are counts. */
  const SMALL = 10;

  const { recap } = $derived(shown);
  const columns = $derived(columnsOf(recap));
  const played = $derived(columns.reduce((sum, { bars, from, to }) => sum + (bars.length > 0 ? to - from : 0), 0));
  const rooms = $derived(roomsOf(recap.games).length);
  let search = $state('');
  let opened = $state.raw<TaughtStep | null>(null);

  function isFound(game: RecapGame): boolean {
    const players = playersOf(game);
    const text = plainKey(search);
    if (shown.student !== null) return players.includes(shown.student);
    const number = /\d+/.exec(text)?.[0];
    const hasName = players.some((student) => plainKey(shown.nameOf(student) ?? '').includes(text));
    return text === '' || hasName || game.room === Number(number);
  }

  const lanes = $derived.by(() => {
    const { games } = recap;
    if (rooms === 1) return playerLanesOf(games);
    const ofMoments = shown.isFiltered ? [] : recap.moments.map(({ origin }) => gameAt(recap, origin.session));
    const pinned = [shown.game, ...ofMoments].flatMap((game) => game?.room ?? []);
    return lanesOf(rooms > MAX_LANES ? games.filter(isFound) : games, shown.marksOf, pinned);
  });
</script>

{#if columns.length > 0}
  <section class="on-valley" aria-label={m.recap_timeline()}>
    <ol>
      {#each columns as column, i (i)}
        {const { step, bars } = $derived(column)}
        {const result = $derived(hidden.outcomes ? undefined : step?.result)}
        {#if bars.length > 0}
          <li class="games" style:flex-grow={(2 * columns.length * (column.to - column.from)) / played}>
            <p><b>{stepWords(step)}</b> <span>{lengthWords(step)}</span></p>
            <GameLanes {shown} {column} {lanes} hasStrip={rooms > MAX_LANES} {ongo} />
          </li>
        {:else}
          <li class={['other breaks', { plain: result === undefined }]}>
            <p><b>{stepWords(step)}</b> <span>{lengthWords(step)}</span></p>
            {#if result !== undefined}
              {const [figure, what] = $derived(stepResultWords(result, recap.came <= SMALL))}
              <button class="bare-button" aria-haspopup="dialog" onclick={() => (opened = step)}>
                <span class="hidden">{stepWords(step)}:</span><b>{figure}</b> <span>{what}</span>
              </button>
            {/if}
          </li>
        {/if}
      {/each}
    </ol>
    {#if rooms > 0}
      <footer class="spread wrap-0-3">
        {#if rooms > MAX_LANES && shown.student === null}
          {const label = $derived(hidden.names ? m.recap_find_room({ rooms }) : m.recap_find({ rooms }))}
          <input type="search" autocomplete="off" aria-label={label} placeholder={label} bind:value={search} />
        {/if}
        {#if !hidden.outcomes}<TimelineKey {shown} />{/if}
      </footer>
    {/if}
  </section>
{/if}
{#if opened?.result}
  <StepDetails
    {model}
    {view}
    {meeting}
    title={stepWords(opened)}
    result={opened.result}
    onclose={() => (opened = null)}
  />
{/if}

<style>
  section {
    --focus: var(--lantern);
    padding: var(--s-2);
    border-radius: var(--r-control);
    font-size: var(--text-1);
    line-height: 1.2;
  }
  ol {
    display: flex;
    flex-direction: column;
    gap: 3px;
  }
  li {
    min-width: 0;
    padding: var(--s-1) var(--s-2);
    border-radius: var(--r-paper);
    background: var(--valley-deep);
  }
  span {
    color: var(--on-valley-2);
  }
  .other {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 0 var(--s-2);
  }
  button {
    min-height: 2rem;
    padding: 0;
    color: inherit;
    font: inherit;
  }
  button b {
    font-size: var(--text-2);
    text-decoration: underline var(--valley-line);
    text-underline-offset: 3px;
  }
  footer {
    padding: var(--s-1) var(--s-1) 0;
  }
  input {
    width: min(100%, 19rem);
    min-height: 2rem;
    padding: 0 var(--s-2);
    border: 1px solid var(--on-valley-2);
    border-radius: var(--r-control);
    background: var(--valley-deep);
    color: inherit;
    font-size: var(--text-3);
  }
  input::placeholder {
    color: var(--on-valley-2);
    font-size: var(--text-1);
  }
  @media (min-width: 62rem) {
    ol {
      flex-direction: row;
    }
    .games {
      flex-basis: 0;
    }
    .other {
      flex: 1 1 3.5rem;
      flex-direction: column;
      justify-content: start;
      padding-inline: var(--s-1);
      text-align: center;
    }
    .plain {
      flex-grow: 0.3;
    }
    .other span {
      display: block;
    }
    button {
      flex: 1;
      width: 100%;
    }
  }
</style>
