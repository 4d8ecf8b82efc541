<script lang="ts">
  import type { Slide } from '#shared/class/meetings/agenda/agenda.ts';
  import { GAME, type Challenge } from '#shared/protocols/two-phase-commit/puzzles/position.ts';
  import { m } from '#messages';
  import SlideBoard from '#client/learning/puzzles/SlideBoard.svelte';
  import { cast } from '../cast.ts';
  import { boardPositionOf } from '../puzzles/board-position.ts';
  import { turnWords } from '../puzzles/words.ts';
  import { lecture } from './lecture.ts';

  /** Shows a slide's story on the board. The last slide compares two protocols. */
  let { slide, beat }: { slide: Slide; beat: number } = $props();

  const SOUND: Challenge = {
    plan: { commit: 'all', doubt: 'wait' },
    ready: [true, true, true],
    powers: { raid: 2, copy: 0 },
  };
  const UNREADY = { ...SOUND, ready: [true, true, false] };

  const COMPARISON = [
    [m.tpc_slide_needs, m.tpc_slide_needs_commit, m.tpc_slide_needs_paxos],
    [m.tpc_slide_veto, m.tpc_slide_veto_commit, m.tpc_slide_veto_paxos],
    [m.tpc_slide_falls, m.tpc_slide_falls_commit, m.tpc_slide_falls_paxos],
  ] as const;

  const { animation } = $derived(lecture.slides[slide]);
</script>

{#if slide === 'problem'}
  <SlideBoard picture={{ ...boardPositionOf(UNREADY, []), stops: [], red: m.term_red() }} />
{:else if animation !== undefined}
  {const game = $derived(
    GAME.positionsOf(SOUND, GAME.movesNamed(SOUND, [...animation.before, ...animation.moves.slice(0, beat)])),
  )}
  {#key slide}
    <div class="story">
      <SlideBoard picture={{ ...boardPositionOf(SOUND, game), targets: undefined }} />
      <p aria-live="polite">{turnWords(SOUND, game)}</p>
    </div>
  {/key}
{:else}
  <table>
    <thead>
      <tr>
        <td></td>
        <th scope="col">{cast.title()}</th>
        <th scope="col">{m.protocol_paxos()}</th>
      </tr>
    </thead>
    <tbody>
      {#each COMPARISON as [what, commit, paxos] (what)}
        <tr>
          <th scope="row">{what()}</th>
          <td>{commit()}</td>
          <td>{paxos()}</td>
        </tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  .story {
    display: grid;
    grid-template-rows: 1fr minmax(2.67em, auto);
    gap: 8px;
    font-size: max(var(--text-2), 0.75em);
  }
  p {
    line-height: 1.3;
  }
  table {
    align-self: center;
    border-collapse: collapse;
    font-size: 0.84em;
  }
  th,
  td {
    padding: 0.67em 0.44em;
    border-bottom: 2px solid var(--ink-2);
    text-align: start;
  }
</style>
