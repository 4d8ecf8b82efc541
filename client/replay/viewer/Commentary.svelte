<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { m } from '#messages';
  import type { GameAnalysis } from './analysis.svelte.ts';
  import Caption from './Caption.svelte';
  import type { ReplayPosition } from './position.svelte.ts';

  interface Props {
    position: ReplayPosition;
    analysis: GameAnalysis;
    /** The viewer follows a presenter. */
    led: boolean;
    canMove: boolean;
    children?: Snippet | undefined;
  }
  let { position, analysis, led, canMove, children }: Props = $props();

  const { game } = $derived(position);
  const { letter, isEmptyBoard } = $derived(analysis);

  const changesLine = $derived(game.side !== null && !led);

  let root: HTMLElement;

  /** Runs a button's action. The button disappears, so the caption takes the focus. */
  export async function run(act: () => unknown): Promise<void> {
    await act();
    await tick();
    if (!root.contains(document.activeElement)) root.focus({ preventScroll: true });
  }

  /** Ignores a double click's second click. This button appears where a question was, and would close the line just opened. */
  function leave({ detail }: MouseEvent): void {
    if (detail < 2) void run(() => analysis.leave());
  }
</script>

<div class="commentary no-outline" role="group" aria-label={m.why_comment()} tabindex="-1" bind:this={root}>
  {#if analysis.error}<p class="small fault-text" role="alert">{analysis.error()}</p>{/if}
  <Caption {position} quiet={led} />
  {#if children || changesLine}
    <div class="choices screen-only" role="group" aria-label={m.line_ask()}>
      {#if changesLine && (letter === null || !children)}
        {#if game.isOpen && canMove}
          <button class="button" onclick={() => run(() => analysis.finish())}>{m.line_finish()}</button>
        {/if}
        {#if !isEmptyBoard}<button class="button" onclick={leave}>{m.line_leave()}</button>{/if}
        {#if analysis.canUndo && (game.isOpen || isEmptyBoard)}
          <button class="button undo" onclick={() => run(() => analysis.undo())}>{m.line_undo()}</button>
        {/if}
      {/if}
      {@render children?.()}
    </div>
  {/if}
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
    gap: var(--s-1);
    min-height: var(--touch);
  }
  .button {
    padding: 0 var(--s-2);
    font-size: var(--text-2);
    line-height: 1.15;
  }
  .undo {
    flex: none;
  }
  @media (max-width: 36rem), (max-height: 500px) {
    .commentary {
      --caption: var(--text-2);
      --touch: 2.25rem;
      gap: 2px;
      padding-block: var(--s-1) 2px;
    }
  }
  @media (min-width: 62rem) {
    .commentary {
      --caption: var(--text-4);
    }
    .choices {
      gap: var(--s-2);
    }
  }
</style>
