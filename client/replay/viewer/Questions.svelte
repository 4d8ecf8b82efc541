<script lang="ts">
  import { untrack } from 'svelte';
  import type { SideLine } from '#shared/engine/replay/side-line.ts';
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import type { GameAnalysis } from './analysis.svelte.ts';
  import type { ReplayPosition } from './position.svelte.ts';
  import { letterQuestion, sideLineQuestion, type Fate } from './questions.ts';
  import { WhatIfSuggester } from './suggester.ts';

  /** The questions that lead into a side line: about the letter that the reader has pressed, or else about the move on screen. */
  interface Props {
    position: ReplayPosition;
    analysis: GameAnalysis;
    /** Runs a button's action, and then moves the focus, since the button disappears. */
    run: (act: () => unknown) => void;
    /** Shows only the first question, which at a mistake is its correction. */
    isFirstOnly?: boolean;
  }
  let { position, analysis, run, isFirstOnly = false }: Props = $props();

  /** How long the playhead must be still before the search for questions starts, in milliseconds. */
  const REST = 80;
  const FATES = { deliver: m.line_deliver, capture: m.line_lose, copy: m.line_copy };

  const cast = useCast();
  const { game, head, move, track } = $derived(position);
  const { letter, hidesFuture } = $derived(analysis);
  const { played, analyser } = untrack(() => analysis);
  const record = played.session.kind === 'record' ? played.session.record : null;
  const suggester = record && !played.isOpen ? new WhatIfSuggester(played, record, analyser) : null;
  const suggests = $derived(game === played && track.log === null && played.verdict !== null);
  const fates = $derived<readonly Fate[]>(letter?.fate === 'captured' ? ['deliver'] : ['deliver', 'capture', 'copy']);

  /** The suggested questions. Cleared as soon as the playhead moves, so that no button changes its meaning during a tap. */
  let lines = $derived.by((): readonly SideLine[] => (void [suggests, move, hidesFuture], []));

  $effect(() => {
    if (!suggests || head.playing || head.dragged || suggester === null) return;
    const asked = move;
    const veiled = hidesFuture;
    let isStale = false;
    async function look(): Promise<void> {
      for await (const found of suggester?.suggest(asked, veiled, cast) ?? []) {
        if (isStale) return;
        lines = found;
        if (isFirstOnly) return;
      }
    }
    const timer = setTimeout(() => void look(), REST);
    return () => {
      isStale = true;
      clearTimeout(timer);
    };
  });
</script>

{#if letter !== null}
  {#each fates as type (type)}
    {const action = $derived({ type, letter: letter.letter.id })}
    {#if game.isOpen}
      <button class="button" onclick={() => run(() => analysis.play(action))}>{FATES[type]()}</button>
    {:else}
      <button class="button question" onclick={() => run(() => analysis.ask(action))}>
        {letterQuestion(type, letter.letter, game, cast)}
      </button>
    {/if}
  {/each}
{:else}
  {#each lines as line (line)}
    <button class="button question" onclick={() => run(() => analysis.add(line))}>
      {sideLineQuestion({ played, line }, cast)}
    </button>
  {/each}
{/if}

<style>
  .button {
    padding: 0 var(--s-2);
    font-size: var(--text-2);
    line-height: 1.15;
  }
  .question {
    justify-content: start;
    text-align: start;
    overflow-wrap: anywhere;
  }
</style>
