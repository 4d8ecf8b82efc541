<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { SideLine } from '../../../shared/engine/replay/side-line.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../../ui/parts/cast.ts';
  import type { Analysis } from './analysis.svelte.ts';
  import Caption from './Caption.svelte';
  import type { Position } from './position.svelte.ts';
  import { letterQuestion, questionOf, type Fate } from './questions.ts';
  import { Suggester } from './suggester.ts';

  /** The caption, and under it the questions that lead into a side line, or the ways on and out of one. */
  interface Props {
    position: Position;
    analysis: Analysis;
    /** The viewer follows a presenter. */
    led: boolean;
    /** Shows or hides the list of other moves. Undefined if no move can be made. */
    onmoves: (() => void) | undefined;
  }
  let { position, analysis, led, onmoves }: Props = $props();

  /** How long the playhead rests before questions are looked for, in milliseconds. */
  const REST = 80;
  const FATES = { deliver: m.line_deliver, capture: m.line_lose, copy: m.line_copy };

  const cast = castHere();
  const { game, head, move, track } = $derived(position);
  const { letter, hidesFuture, isEmptyBoard } = $derived(analysis);
  const { played, analyser } = untrack(() => analysis);
  const record = played.session.kind === 'record' ? played.session.record : null;
  const suggester = record && !played.isOpen ? new Suggester(played, record, analyser) : null;
  const suggests = $derived(!led && game === played && track.log === null && played.verdict !== null);
  const fates = $derived<readonly Fate[]>(letter?.fate === 'captured' ? ['deliver'] : ['deliver', 'capture', 'copy']);

  /** Emptied at once when the reader moves on, so that no button changes its meaning under a finger. */
  let lines = $derived.by((): readonly SideLine[] => (void [suggests, move, hidesFuture], []));

  $effect(() => {
    if (!suggests || head.playing || head.dragged || suggester === null) return;
    const [asked, veiled] = [move, hidesFuture];
    let isStale = false;
    async function look(): Promise<void> {
      for await (const found of suggester?.suggest(asked, veiled, cast) ?? []) {
        if (isStale) return;
        lines = found;
      }
    }
    const timer = setTimeout(() => void look(), REST);
    return () => {
      isStale = true;
      clearTimeout(timer);
    };
  });

  let root: HTMLElement;

  /** The button that was pressed goes away, so the caption takes the focus. A phone may have scrolled past the answer. */
  const pressing = (act: () => unknown) => async (): Promise<void> => {
    await act();
    await tick();
    if (!root.contains(document.activeElement)) root.focus({ preventScroll: true });
    if (!analysis.game.isOpen) scrollTo({ top: 0 });
  };

  /** This button takes a question's place, so the second half of a double press would undo the first. */
  function leave({ detail }: MouseEvent): void {
    if (detail < 2) void pressing(() => analysis.leave())();
  }
</script>

<div class="commentary no-outline" role="group" aria-label={m.why_comment()} tabindex="-1" bind:this={root}>
  {#if analysis.error}<p class="small fault-text" role="alert">{analysis.error()}</p>{/if}
  <Caption {position} quiet={led} />
  <div class="choices screen-only" role="group" aria-label={m.line_ask()}>
    {#if letter !== null}
      {#each fates as type (type)}
        {@const action = { type, letter: letter.letter.id }}
        {#if game.isOpen}<button class="button" onclick={pressing(() => analysis.play(action))}>{FATES[type]()}</button>
        {:else}<button class="button question" onclick={pressing(() => analysis.ask(action))}>
            {letterQuestion(type, letter.letter, game, cast)}
          </button>{/if}
      {/each}
    {:else if game.side !== null}
      {#if game.isOpen && onmoves}
        <button class="button" onclick={pressing(() => analysis.finish())}>{m.line_finish()}</button>
      {/if}
      {#if !isEmptyBoard}<button class="button" onclick={leave}>
          {m.line_leave()}
        </button>{/if}
      {#if analysis.canUndo && (game.isOpen || isEmptyBoard)}
        <button class="button" onclick={pressing(() => analysis.undo())}>{m.line_undo()}</button>
      {/if}
    {:else}
      {#each lines as line (line)}
        <button class="button question" onclick={pressing(() => analysis.add(line))}>
          {questionOf({ played, line }, cast)}
        </button>
      {/each}
    {/if}
    {#if onmoves && !isEmptyBoard}
      <button class="button plain" aria-expanded={analysis.isAsking} onclick={onmoves}>{m.line_other()}</button>
    {/if}
  </div>
</div>

<style>
  .commentary {
    display: flex;
    flex-direction: column;
    justify-content: space-between;
    gap: var(--s-1);
    min-height: 100%;
    padding: var(--s-2) var(--s-3);
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-1) var(--s-2);
    min-height: var(--touch);
  }
  .button {
    padding: 0 var(--s-2);
    font-size: var(--text-2);
    line-height: 1.15;
  }
  .question {
    flex: 1 1 16rem;
    justify-content: start;
    text-align: start;
    overflow-wrap: anywhere;
  }
  @media (max-width: 36rem) {
    .commentary {
      --caption: var(--text-2);
      padding-top: var(--s-1);
    }
  }
  @media (min-width: 62rem) {
    .commentary {
      --caption: var(--text-4);
    }
    .choices {
      flex-wrap: nowrap;
    }
    .question {
      flex: 0 1 auto;
    }
    .plain {
      flex: none;
      margin-left: auto;
    }
  }
</style>
