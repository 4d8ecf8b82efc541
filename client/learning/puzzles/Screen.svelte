<script lang="ts">
  import { onMount, tick, type ComponentProps, type Snippet } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import { MediaQuery } from 'svelte/reactivity';
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import PlanCard from '../../ui/parts/PlanCard.svelte';
  import { listed } from '../../ui/words/text.ts';
  import PositionBoard from './PositionBoard.svelte';

  /** The layout of every puzzle stage: the rule under attack (the whole plan on a laptop), board and text. */
  interface Props {
    heading: string;
    /** `lead` puts the heading at the start of the text instead of above it. `page` makes it the page's `<h1>`. */
    headingAs?: 'title' | 'lead' | 'page' | 'hidden';
    /** The plan, whose active line is the rule under attack. Omit it if a picture needs the space. */
    code?: Omit<ComponentProps<typeof PlanCard>, 'folded'>;
    isWide?: boolean;
    /** The board shrinks to the room that the text and the controls leave. Not for a board with moves on it. */
    isFitted?: boolean;
    /** Change this value when the focused control may have been removed. A lost focus then moves to the heading. */
    moment?: unknown;
    /** When `moment` changes, brings the text into view if the buttons cover it. */
    reveals?: boolean;
    /** Stops the board from shrinking to make room for that text. */
    isSteady?: boolean;
    board?: ComponentProps<typeof PositionBoard>;
    picture?: Snippet;
    children?: Snippet;
    actions: Snippet;
  }
  let {
    heading,
    headingAs = 'title',
    code,
    board,
    picture,
    isWide = false,
    isFitted = false,
    moment,
    reveals = false,
    isSteady = false,
    children,
    actions,
  }: Props = $props();

  /** The width in pixels that three compact camps need. */
  const THREE_CAMPS = 360;

  const laptop = new MediaQuery('min-width: 62rem');
  const phone = new MediaQuery('max-width: 36rem');
  const low = new MediaQuery('max-height: 500px');
  const isPlaying = $derived(board !== undefined || picture !== undefined);
  const isSideways = $derived(isPlaying && low.current && !phone.current && !laptop.current);
  let title = $state<HTMLElement>();
  let text = $state<HTMLElement>();
  let bar = $state<HTMLElement>();

  /** True once the camps' names have been hidden to make room for a verdict on a short phone. */
  let isSqueezed = $state(false);
  const maySqueeze = $derived.by(() => {
    if (board === undefined || board.onmove !== undefined || 'Board' in board.picture) return false;
    return !laptop.current && !isSideways && innerWidth >= THREE_CAMPS && board.picture.far.length <= 3;
  });
  const isTight = $derived(maySqueeze && isSqueezed);

  const cast = useCast();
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

  function focus(): void {
    if (document.activeElement === document.body) title?.focus({ preventScroll: true });
  }

  /** Uncovers text that the buttons hide by shrinking the board. Scrolling is the last resort, because it cuts off the rule. */
  async function reveal(): Promise<void> {
    const covered = (text?.getBoundingClientRect().bottom ?? 0) - (bar?.getBoundingClientRect().top ?? Infinity);
    if (covered <= 0) return;
    if (maySqueeze && !isSteady && !isSqueezed) {
      isSqueezed = true;
      await tick();
      return reveal();
    }
    scrollBy({ top: covered, behavior: prefersReducedMotion.current ? 'auto' : 'smooth' });
  }

  onMount(() => {
    focus();
    scrollTo(0, 0);
  });

  $effect(() => {
    void moment;
    // Waits an extra tick, because a board first tries to move the focus to one of its own controls.
    void tick().then(tick).then(focus);
    if (reveals) void tick().then(reveal);
  });
</script>

<div
  class={[
    'screen',
    {
      wide: isWide,
      fitted: (isFitted || isTight) && isPlaying && !isSideways,
      playing: isPlaying,
      planned: code,
      sideways: isSideways,
    },
  ]}
>
  <!-- The words come first, so that Tab leads from the heading to the board. -->
  <div class={['say', { 'stack-2': !isPlaying }]} bind:this={text}>
    <svelte:element
      this={headingAs === 'page' ? 'h1' : 'h2'}
      class={['heading no-outline', headingAs, { 'heading-4': !isPlaying }]}
      tabindex="-1"
      bind:this={title}
    >
      {heading}
    </svelte:element>
    {@render children?.()}
  </div>
  {#if isPlaying}
    <div class="board">
      {#if board}
        <PositionBoard {...board} compact={isSideways || isTight} />
        <p class="hidden" aria-live="polite">{dawnWords}</p>
      {/if}
      {@render picture?.()}
    </div>
  {/if}
  {#if code}
    <div class="code"><PlanCard {...code} folded={isPlaying && !laptop.current} /></div>
  {/if}
  <div class="actions" bind:this={bar}>{@render actions()}</div>
</div>

<style>
  .screen {
    /* `--above` is the height of anything that a page puts between its header and this screen. */
    --room: calc(100dvh - 3.25rem - var(--above, 0px));
    display: flex;
    flex-direction: column;
    gap: var(--s-3);
    max-width: 44rem;
    min-height: var(--room);
    margin: 0 auto;
    padding: var(--s-2) var(--s-3) 0;
  }
  .playing {
    gap: var(--s-1);
    padding-top: 0;
  }
  .playing .say {
    font-size: var(--text-2);
  }
  .playing .say,
  .playing .say :global(:lang(zh)) {
    line-height: 1.35;
  }
  .playing .heading {
    font: 600 var(--text-3) / 1.3 var(--font-display);
  }
  .playing .heading.lead {
    display: inline;
    font: inherit;
    font-weight: 600;
  }
  /* The board's size doesn't depend on the text around it, so a letter never moves away from a finger. */
  .board {
    --usual: min(var(--room) - 14rem, 35rem);
    display: grid;
    grid-template: 1fr / minmax(0, 1fr);
    order: -1;
    min-height: var(--usual);
    margin: 0 calc(-1 * var(--s-3));
  }
  .playing:not(.planned) .board {
    --usual: min(var(--room) - 12rem, 35rem);
  }
  .fitted .board {
    flex: 1 1 0;
    min-height: min-content;
    max-height: var(--usual);
  }
  .playing .code {
    position: relative;
    z-index: 1;
    order: -2;
    height: 3.4rem;
  }
  .playing .code:has(:global([open])) {
    z-index: 3;
  }
  .playing .code :global(summary) {
    min-height: 3.4rem;
  }
  .playing .code :global(summary .term) {
    display: none;
  }
  .actions {
    position: sticky;
    z-index: 2;
    bottom: 0;
    display: flex;
    align-items: center;
    gap: var(--s-1) var(--s-2);
    margin-top: auto;
    padding: var(--s-1) 0;
    background: var(--paper);
  }
  /* The link to the next item joins the row, and an alternative to it takes a row of its own. */
  .actions:has(> :global(.next)) {
    flex-wrap: wrap;
  }
  .actions > :global(.next.next) {
    display: contents;
  }
  .actions :global(.button:not(.square)) {
    flex: 1 1 auto;
    padding: 0 var(--s-1);
    line-height: 1.15;
  }
  .actions > :global(.button.primary) {
    flex-grow: 3;
  }
  .actions > :global(.next > .button.button) {
    flex: 9 1 10rem;
    min-height: var(--touch);
    font-size: inherit;
  }
  .actions > :global(.next > .button + .button.button) {
    flex-basis: 100%;
  }
  .actions > :global([role='group']) {
    display: flex;
    flex: 1;
    gap: var(--s-2);
  }
  .actions > :global(.square) {
    flex: none;
  }
  .sideways {
    display: grid;
    grid-template: auto 1fr auto / minmax(0, 1fr) minmax(22.5rem, 63%);
    column-gap: var(--s-2);
    max-width: none;
    padding-right: 0;
  }
  .sideways .board {
    grid-area: 1 / 2 / 4;
    align-self: start;
    min-height: calc(100dvh - 3.25rem);
    margin: 0;
  }
  .sideways .code {
    height: auto;
  }
  .sideways .actions {
    grid-row: 3;
    flex-wrap: wrap;
  }
  @media (min-width: 62rem) {
    .screen {
      --board-size: var(--text-2);
      --plan-size: var(--text-2);
      --tall: clamp(26rem, var(--room) - 13rem, 38rem);
      gap: var(--s-3);
      min-height: 0;
      padding-top: var(--s-4);
    }
    .screen,
    .playing .say {
      font-size: var(--text-3);
    }
    .wide {
      max-width: 64rem;
    }
    .planned,
    .playing {
      display: grid;
      grid-template: auto 1fr auto / minmax(0, 2fr) minmax(0, 3fr);
      column-gap: var(--s-6);
      max-width: 74rem;
      padding-inline: var(--s-5);
    }
    .planned > .code.code {
      grid-area: 1 / 1 / -1;
      height: auto;
    }
    .actions {
      margin-block: 0 auto;
    }
    .playing .heading {
      font-size: var(--text-4);
    }
    .playing .say {
      min-height: 6.5rem;
    }
    .board {
      min-height: var(--tall);
      margin-inline: 0;
    }
    .fitted {
      grid-template-rows: minmax(min-content, var(--tall)) min-content 1fr;
      height: var(--room);
    }
    .fitted .board {
      max-height: none;
    }
    /* Without a plan, the text stands beside the board. */
    .playing:not(.planned) {
      grid-template: 1fr 1fr / minmax(0, 3fr) minmax(0, 2fr);
      height: auto;
      padding-top: var(--s-6);
    }
    .playing:not(.planned) .board {
      grid-area: 1 / 1 / -1;
      min-height: calc(var(--tall) + 4rem);
    }
    .playing:not(.planned) .say {
      align-self: end;
    }
  }
  @media (max-height: 500px) {
    .actions {
      position: static;
    }
  }
</style>
