<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { BlockedMove } from '#shared/class/marks/games/blocked-moves.ts';
  import { pseudocode } from '../../platform/browser/pseudocode.svelte.ts';
  import { m } from '#messages';
  import Later from '../../ui/parts/Later.svelte';
  import Soon from '../../ui/parts/Soon.svelte';
  import type { ReplayLayout } from './layout.svelte.ts';
  import MoveList from './MoveList.svelte';
  import PositionBoard from './PositionBoard.svelte';
  import type { ReplayReading } from './reading.svelte.ts';

  /** The list of moves beside a laptop's picture, with the pseudocode or the other moves. With tabs, it is the open one's panel. */
  interface Props {
    reading: ReplayReading;
    layout: ReplayLayout;
    blocked: readonly BlockedMove[];
    questions: Snippet;
  }
  let { reading, layout, blocked, questions }: Props = $props();

  const { position, analysis, analyser, isAsking, facts, whole } = $derived(reading);
</script>

{#snippet otherMoves(engine: NonNullable<typeof analyser>)}
  <section class="panel screen-only" aria-label={m.line_other()}>
    <Later part={async () => (await engine.load()).moves()}>
      {#snippet children(WhatIf)}<WhatIf {analysis} {position} />{/snippet}
    </Later>
  </section>
{/snippet}

{#if !layout.isTabbed || layout.view === 'moves'}
  {#if analyser !== undefined && isAsking}
    {@render otherMoves(analyser)}
  {:else if facts !== undefined && whole !== null && pseudocode.shown}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
    <section class="panel screen-only" aria-label={m.replay_pseudocode()} tabindex="0">
      <Later part={facts}>
        {#snippet children(Facts)}<Facts index={whole.index} seq={analysis.head.seq} />{/snippet}
      </Later>
    </section>
  {/if}
  <div class="moves">
    <Soon now={layout.printed.current}><MoveList {position} {analysis} {blocked} led={reading.isVeiled} /></Soon>
  </div>
{:else if layout.view === 'letters'}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
  <section class="panel" aria-label={m.replay_show_letters()} tabindex="0">
    <PositionBoard {position} only="letters" analysis={analyser && analysis} />
  </section>
{:else if analyser !== undefined && isAsking && analysis.letter === null}
  {@render otherMoves(analyser)}
{:else}
  <div class={['asked', { dense: layout.isSmall }]} role="group" aria-label={m.line_ask()}>
    {@render questions()}
    {#if analyser === undefined && !position.line?.fault}<p class="muted">{m.line_no_question()}</p>{/if}
  </div>
{/if}

<style>
  .asked {
    display: grid;
    align-content: start;
    gap: var(--s-1);
    height: 100%;
    padding: var(--s-2) var(--s-3);
    overflow: auto;
  }
  .asked.dense {
    --touch: 2.25rem;
    gap: 2px;
    padding-block: var(--s-1) 0;
  }
  @media screen {
    .moves {
      flex: 2 1 0;
      min-height: 0;
    }
    .panel {
      position: relative;
      flex: 3 1 0;
      overflow: auto;
      border-top: 1px solid var(--edge);
      background: var(--paper);
    }
  }
  @media (min-width: 62rem) and (pointer: fine) {
    .panel {
      --touch: 2.125rem;
    }
  }
</style>
