<script lang="ts">
  import type { Slide } from '../../../shared/class/plan.ts';
  import { GAME, type Challenge } from '../../../shared/two-phase-commit/puzzles/position.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { castOf } from '../../protocols.ts';
  import SlideBoard from '../../puzzles/SlideBoard.svelte';
  import { cast } from '../parts.ts';
  import { sceneOf } from '../puzzles/scene.ts';
  import { turnWords } from '../puzzles/words.ts';

  /** Plays a slide's story on the board. The last slide compares two protocols. */
  let { slide }: { slide: Slide } = $props();

  const SOUND: Challenge = {
    plan: { commit: 'all', doubt: 'wait' },
    ready: [true, true, true],
    powers: { raid: 2, copy: 0 },
  };
  /** The moves of each story, and how many of them have been made when its slide opens. */
  const STORIES: Partial<Record<Slide, readonly [moves: string, first: number]>> = {
    'phase-1': ['d1 d2 d3', 0],
    'phase-2': ['d1 d2 d3 v1 v2 v3 d1 d2 d3', 3],
    failure: ['d1 d2 d3 v1 v2 v3 d1 r0 r1 t2', 6],
  };
  const UNREADY = { ...SOUND, ready: [true, true, false] };

  const COMPARISON = [
    [m.tpc_slide_needs, m.tpc_slide_needs_commit, m.tpc_slide_needs_paxos],
    [m.tpc_slide_veto, m.tpc_slide_veto_commit, m.tpc_slide_veto_paxos],
    [m.tpc_slide_falls, m.tpc_slide_falls_commit, m.tpc_slide_falls_paxos],
  ] as const;

  function gamesOf([moves, first]: readonly [string, number]) {
    const game = GAME.positionsOf(SOUND, GAME.movesNamed(SOUND, moves.split(' ')));
    return game.map((_, i) => game.slice(0, i + 1)).slice(first);
  }
  const story = $derived(STORIES[slide]);
</script>

{#if slide === 'problem'}
  <SlideBoard scenes={[{ ...sceneOf(UNREADY, []), stops: [], red: m.term_red() }]} />
{:else if story !== undefined}
  {@const games = gamesOf(story)}
  {#key slide}
    <div class="story">
      <SlideBoard scenes={games.map((game) => ({ ...sceneOf(SOUND, game), targets: undefined }))}>
        {#snippet children(at)}<p>{turnWords(SOUND, games[at] ?? [])}</p>{/snippet}
      </SlideBoard>
    </div>
  {/key}
{:else}
  <table>
    <thead><tr><td></td><th scope="col">{cast.title()}</th><th scope="col">{castOf({}).title()}</th></tr></thead>
    <tbody>
      {#each COMPARISON as [what, commit, paxos] (what)}
        <tr><th scope="row">{what()}</th><td>{commit()}</td><td>{paxos()}</td></tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  .story {
    display: grid;
    grid-template-rows: 1fr 64px;
    gap: 8px;
    font-size: 24px;
  }
  p {
    line-height: 1.3;
  }
  table {
    align-self: center;
    border-collapse: collapse;
    font-size: 27px;
  }
  th,
  td {
    padding: 18px 12px;
    border-bottom: 2px solid var(--ink-2);
    text-align: start;
  }
</style>
