<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { pressedKey } from '../../platform/browser/keyboard.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';

  /** The frame of every dawn film: a progress bar, a stage from which the fog lifts, and a caption. */
  interface Props {
    steps: number;
    /** The current step, counted from 0. The fog lifts at -1. */
    step: number;
    /** Colours the caption, as a turning point's tone does. */
    tone?: string | undefined;
    /** The caption is changing faster than a screen reader speaks. */
    hurried?: boolean;
    /** Set on a player's own screen, where the film covers the page until it ends or is skipped. */
    onend?: (() => void) | undefined;
    caption: Snippet;
    children: Snippet;
  }
  let { steps, step, tone, hurried = false, onend, caption, children }: Props = $props();

  let frame: HTMLElement;
  // The film has the focus, and not its button, so that a key meant for the desk doesn't skip it.
  onMount(() => onend && frame.focus({ preventScroll: true }));

  /** Ends the film if a control behind it gets the focus, so that the focus is never hidden. */
  function reveal({ target }: FocusEvent): void {
    if (target instanceof Node && !frame.contains(target) && !target.contains(frame)) onend?.();
  }
</script>

<svelte:window onkeydown={(event: KeyboardEvent) => pressedKey(event) === 'Escape' && onend?.()} onfocusin={reveal} />

<section
  class={['film no-outline', onend && 'cover screen-only']}
  aria-label={m.dawn_film()}
  tabindex="-1"
  bind:this={frame}
>
  <div class="bar">
    <p class="row-2 heading-4"><Icon name="dawn" />{m.dawn_film()}</p>
    <span class="pips" aria-hidden="true">
      {#each { length: steps }, i (i)}<i class={{ lit: i <= step }}></i>{/each}
    </span>
    {#if onend}<button class="button plain" onclick={onend}>{m.puzzle_film_skip()}</button>{/if}
  </div>
  <div class="stage">
    {@render children()}
    {#if step < 0}
      <div class="fog" aria-hidden="true"><i></i><i></i></div>
    {/if}
  </div>
  <div class={['caption', tone]} aria-live={hurried ? 'off' : 'polite'}>
    {#key step}<p class="stack-1">{@render caption()}</p>{/key}
  </div>
</section>

<style>
  .film {
    display: grid;
    grid-template: 'bar' auto 'stage' minmax(0, 1fr) 'caption' auto / minmax(0, 1fr);
    height: 100%;
    background: var(--paper);
  }
  .cover {
    position: fixed;
    z-index: 10;
    inset: 0;
    padding-inline: max(0px, 50% - 32rem);
    background:
      linear-gradient(var(--paper), var(--paper)) content-box,
      var(--valley-deep);
  }
  .bar {
    display: flex;
    grid-area: bar;
    align-items: center;
    gap: var(--s-3);
    padding: 2px var(--s-2) 2px var(--s-3);
    border-bottom: 1px solid var(--edge);
  }
  .pips {
    display: flex;
    flex: 1;
    gap: var(--s-1);
  }
  .pips i {
    flex: 1;
    height: 4px;
    border-radius: var(--r-round);
    background: var(--edge);
  }
  .pips .lit {
    background: var(--ink);
  }
  .stage {
    position: relative;
    grid-area: stage;
    overflow: hidden;
  }
  .fog,
  .fog i {
    position: absolute;
    inset: 0;
    overflow: hidden;
    pointer-events: none;
  }
  .fog i {
    --side: -1;
    --mist: #8996b3;
    inset: -10% 0 -10% -30%;
    background:
      radial-gradient(ellipse 42% 24% at 56% 18%, var(--mist) 55%, transparent),
      radial-gradient(ellipse 46% 26% at 52% 48%, #a9b4cc 55%, transparent),
      radial-gradient(ellipse 42% 26% at 57% 80%, var(--mist) 55%, transparent),
      linear-gradient(90deg, #6b7999 50%, transparent 80%);
    animation: lift 1.7s 0.3s cubic-bezier(0.5, 0, 0.7, 1) both;
  }
  .fog i + i {
    inset: -10% -30% -10% 0;
    animation-name: lift-right;
  }
  @keyframes lift {
    to {
      opacity: 0;
      transform: translate(-70%, -8%);
    }
  }
  @keyframes lift-right {
    from {
      transform: scale(-1);
    }
    to {
      opacity: 0;
      transform: translate(70%, -8%) scale(-1);
    }
  }
  /* Four lines fit, so the board keeps its size. */
  .caption {
    display: grid;
    grid-area: caption;
    place-content: center;
    min-height: 8.25rem;
    padding: var(--s-2) var(--s-4);
    border-top: 4px solid var(--edge);
    background: var(--raised);
    font: 700 var(--text-4) / 1.2 var(--font-display);
    font-variant-numeric: lining-nums;
    text-align: center;
  }
  .caption p {
    animation: rise var(--t-seal) var(--ease);
  }
  .chosen {
    border-color: var(--chosen);
    background: var(--chosen-soft);
  }
  .known {
    border-color: var(--known);
    background: var(--known-soft);
  }
  .warning,
  .captured {
    border-color: var(--violation);
    background: var(--violation-soft);
  }
  @keyframes rise {
    from {
      opacity: 0;
      transform: translateY(0.6rem);
    }
  }
  @media (min-width: 62rem) {
    .caption {
      font-size: var(--text-5);
    }
  }
  @media (max-height: 500px) {
    @media not all and (max-width: 36rem) {
      .film {
        grid-template: 'stage bar' auto 'stage caption' minmax(0, 1fr) / minmax(0, 1fr) 17rem;
      }
    }
  }
</style>
