<script lang="ts">
  import { onMount, tick, type ComponentProps, type Snippet } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import { MediaQuery } from 'svelte/reactivity';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../../ui/parts/cast.ts';
  import PlanCard from '../../ui/parts/PlanCard.svelte';
  import { listed, sentenceGap } from '../../ui/words/text.ts';
  import SceneBoard from './SceneBoard.svelte';

  /** The layout of every stage of a puzzle. On a phone, the plan folds down to one line while the board is shown. */
  interface Props {
    /** Stays at the top, and the heading then goes above the text. Without a heading, it serves as one. */
    task?: string | undefined;
    /** The student is pursuing the task, rather than watching an attack or repairing the plan. */
    isAttacking?: boolean;
    heading?: string | undefined;
    /** Stands at the top, beside the task or the heading. */
    status?: Snippet;
    /** Left out for a picture that needs the room. */
    code?: Omit<ComponentProps<typeof PlanCard>, 'folded'>;
    /** For content with two columns. */
    isWide?: boolean;
    /** The board shrinks to the room that the text and the controls leave. Not for a board with moves on it. */
    isFitted?: boolean;
    board?: ComponentProps<typeof SceneBoard>;
    children: Snippet;
    actions: Snippet;
  }
  let {
    task,
    isAttacking = false,
    heading,
    status,
    code,
    board,
    isWide = false,
    isFitted = false,
    children,
    actions,
  }: Props = $props();

  const wide = new MediaQuery('min-width: 60rem');
  const sideways = new MediaQuery('(max-height: 500px) and (min-width: 36rem) and (max-width: 59.99rem)');
  const folded = $derived(board !== undefined && !wide.current);
  let title = $state<HTMLElement>();
  let bar = $state<HTMLElement>();

  /** How much has given way to a verdict on a short phone: first the camps' names, and then the task. */
  let squeezed = $state(0);
  const fitsThreeCamps = new MediaQuery('min-width: 22.5rem');
  const maySqueeze = $derived.by(() => {
    if (board === undefined || board.onmove !== undefined || 'Board' in board.scene) return false;
    return folded && !sideways.current && fitsThreeCamps.current && board.scene.far.length <= 3;
  });
  const isTight = $derived(maySqueeze && squeezed > 0);
  const showsTask = $derived(task !== undefined && !(isTight && squeezed > 1 && heading !== undefined));

  const cast = castHere();
  /** The charge in words, for a screen reader. */
  const dawnWords = $derived.by(() => {
    if (board?.ending === undefined) return '';
    if (board.ending.orders.length === 0) return board.ending.words;
    const orders = board.ending.orders.map(({ seat, words, hour }) =>
      m.puzzle_dawn_order({
        army: cast.army(seat),
        words: hour === undefined ? words : m.army_attacks({ value: hour }),
      }),
    );
    return m.puzzle_dawn({ orders: listed(orders), outcome: board.ending.words });
  });

  /** The control that led here is gone, so the focus starts again at the heading. */
  export function focus(): void {
    if (document.activeElement === document.body) title?.focus({ preventScroll: true });
  }

  /** Brings this text out from under the buttons. Scrolling is the last resort, because it cuts off the plan's line. */
  export async function reveal(text: HTMLElement, isSteady = false): Promise<void> {
    const covered = (): number => text.getBoundingClientRect().bottom - (bar?.getBoundingClientRect().top ?? Infinity);
    if (covered() <= 0) return;
    if (maySqueeze && !isSteady && squeezed < 2) {
      squeezed += 1;
      await tick();
      focus();
      return reveal(text);
    }
    scrollBy({ top: covered(), behavior: prefersReducedMotion.current ? 'auto' : 'smooth' });
  }

  onMount(() => {
    focus();
    scrollTo(0, 0);
  });
</script>

{#snippet headline()}
  <h2 class="no-outline" class:heading-4={!board} tabindex="-1" bind:this={title}>{heading}</h2>
{/snippet}

{#snippet goal()}<b>{isAttacking ? m.puzzle_goal() : m.puzzle_goal_red()}</b>{sentenceGap()}{task}{/snippet}

<div
  class="screen"
  class:wide={isWide}
  class:fitted={(isFitted || isTight) && board !== undefined && !sideways.current}
  class:playing={board}
  class:planned={code}
  class:sideways={board && sideways.current}
>
  <div class="head">
    {#if !showsTask}{@render headline()}
    {:else if heading === undefined}<h2 class="task no-outline" tabindex="-1" bind:this={title}>{@render goal()}</h2>
    {:else}<p class="task">{@render goal()}</p>{/if}
    {@render status?.()}
  </div>
  {#if board}
    <div class="board">
      <SceneBoard {...board} compact={sideways.current || isTight} />
      <p class="hidden" aria-live="polite">{dawnWords}</p>
    </div>
  {/if}
  <div class="say stack-2">
    {#if showsTask && heading !== undefined}{@render headline()}{/if}
    {@render children()}
  </div>
  {#if code}
    <div class="code">
      <PlanCard {...code} {folded} active={folded ? (code.active ?? []).slice(-1) : (code.active ?? [])} />
    </div>
  {/if}
  <div class="actions" bind:this={bar}>{@render actions()}</div>
</div>

<style>
  .screen {
    display: flex;
    flex-direction: column;
    gap: var(--s-3);
    max-width: 40rem;
    /* `--above` is the height of anything that a page puts between its header and this. */
    min-height: calc(100dvh - 3.25rem - var(--above, 0px));
    margin: 0 auto;
    padding: var(--s-2) var(--s-3) 0;
  }
  .playing {
    gap: 3px;
    padding-top: 0;
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s-2);
  }
  .playing .head {
    min-height: 2.1rem;
  }
  .playing h2 {
    font-size: 0.875rem;
    line-height: 1.15;
  }
  .playing .head h2:not(.task) {
    font: 700 var(--text-3) / 1 var(--font-display);
  }
  .head .task {
    font: 0.875rem / 1.15 var(--font-body);
  }
  .task b {
    float: left;
    margin-right: 0.3em;
    color: var(--violation);
    line-height: inherit;
  }
  .playing .say {
    gap: var(--s-1);
  }
  /* The board's size doesn't depend on the text around it, so a letter never moves away from a finger. */
  .board {
    --usual: min(100dvh - 19rem - var(--above, 0px), 33rem);
    display: grid;
    min-height: var(--usual);
    margin: 0 calc(-1 * var(--s-3));
  }
  .fitted .board {
    flex: 1 1 0;
    min-height: min-content;
    max-height: var(--usual);
  }
  .playing .say,
  .playing .say :global(:lang(zh)) {
    font-size: 0.875rem;
    line-height: 1.35;
  }
  .playing .code {
    position: relative;
    z-index: 1;
    order: -1;
    height: 3.4rem;
  }
  .playing .code:has(:global([open])) {
    z-index: 3;
  }
  .playing .code :global(summary) {
    min-height: 3.4rem;
  }
  .actions {
    position: sticky;
    z-index: 2;
    bottom: 0;
    display: flex;
    align-items: center;
    gap: var(--s-2);
    margin-top: auto;
    padding: var(--s-1) 0;
    background: var(--paper);
  }
  /* The link to the next item joins the row, and the offer of a scene takes a row of its own. */
  .actions:has(> :global(.next)) {
    flex-wrap: wrap;
    row-gap: var(--s-1);
  }
  .actions > :global(.next.next) {
    display: contents;
  }
  .actions > :global(.next > .button) {
    flex: 9 1 11rem;
    min-height: var(--touch);
    padding: 0 var(--s-2);
    font: 600 1em / 1.15 var(--font-body);
  }
  .actions > :global(.next > .button + .button) {
    flex-basis: 100%;
    border: 0;
    background: none;
    box-shadow: none;
    font-size: var(--text-1);
    text-decoration: underline;
  }
  .actions > :global(.button) {
    flex: 1 1 auto;
    padding-inline: var(--s-2);
    line-height: 1.15;
  }
  .actions > :global(.primary) {
    flex-grow: 3;
  }
  .actions > :global(.square) {
    flex: none;
    padding: 0;
  }
  .sideways {
    display: grid;
    grid-template: auto auto 1fr auto / minmax(0, 1fr) minmax(22.5rem, 63%);
    column-gap: var(--s-2);
    max-width: none;
    padding-right: 0;
  }
  .sideways .board {
    grid-area: 1 / 2 / 5;
    align-self: start;
    min-height: calc(100dvh - 3.25rem);
    margin: 0;
  }
  .sideways .code {
    height: auto;
  }
  .sideways .actions {
    --s-2: var(--s-1);
    flex-wrap: wrap;
  }
  @media (max-width: 24rem) {
    .actions {
      --s-2: var(--s-1);
    }
  }
  @media (min-width: 60rem) {
    .screen {
      --board-size: 0.9375rem;
      --plan-size: var(--text-2);
      --tall: clamp(26rem, 100dvh - 19.5rem - var(--above, 0px), 36rem);
      gap: var(--s-3);
      min-height: 0;
      padding-top: var(--s-4);
      font-size: var(--text-3);
    }
    .wide {
      max-width: 64rem;
    }
    .planned {
      display: grid;
      grid-template: auto auto 1fr auto / minmax(0, 2fr) minmax(0, 3fr);
      gap: 0 var(--s-6);
      max-width: 74rem;
      padding-inline: var(--s-5);
    }
    .planned > * {
      grid-column: 2;
      margin-bottom: var(--s-2);
    }
    .planned > .code.code {
      grid-area: 1 / 1 / -1;
      height: auto;
    }
    .planned:not(.playing) .actions {
      margin-top: var(--s-3);
      margin-bottom: auto;
    }
    .playing h2,
    .playing .head h2:not(.task) {
      font: 700 var(--text-4) / 1.2 var(--font-display);
    }
    .head .task {
      font-size: var(--text-3);
    }
    .playing .say,
    .playing .say :global(:lang(zh)) {
      font-size: 1rem;
    }
    .playing .say {
      align-content: start;
      min-height: 6.5rem;
    }
    .board {
      min-height: var(--tall);
      margin-inline: 0;
    }
    .fitted {
      grid-template-rows: min-content minmax(min-content, var(--tall)) min-content min-content 1fr;
      height: calc(100dvh - 3.25rem - var(--above, 0px));
    }
    .fitted .board {
      max-height: none;
    }
    /* Without a plan, the text stands beside the board. */
    .playing:not(.planned) {
      display: grid;
      grid-template: 1fr auto 1fr / minmax(0, 3fr) minmax(0, 2fr);
      gap: var(--s-4) var(--s-6);
      max-width: 74rem;
      height: auto;
      padding: var(--s-6) var(--s-5) 0;
    }
    .playing:not(.planned) .board {
      grid-area: 1 / 1 / -1;
      min-height: calc(var(--tall) + 7rem);
    }
    .playing:not(.planned) .head {
      align-self: end;
    }
    .playing:not(.planned) .actions {
      margin-block: 0 auto;
    }
  }
  @media (max-height: 500px) {
    .actions {
      position: static;
    }
  }
</style>
