<script lang="ts">
  import { onMount, tick, type Snippet } from 'svelte';
  import { focusContent } from '../../platform/browser/keep-focus.ts';
  import { pressedKey } from '../../platform/browser/keyboard.ts';
  import { m } from '#messages';
  import Icon from './Icon.svelte';

  /** A sheet with a question and its position. It lies over the live board and dims it, and can be folded away. */
  interface Props {
    heading: string;
    eyebrow?: string;
    children: Snippet;
  }
  let { heading, eyebrow, children }: Props = $props();

  const uid = $props.id();

  let sheet = $state<HTMLElement>();
  let folded = $state(false);

  onMount(() => {
    const back = document.activeElement;
    sheet?.focus({ preventScroll: true });
    return () => {
      void tick().then(() => {
        if (document.activeElement !== document.body) return;
        if (back instanceof HTMLElement && back.matches('#content *')) back.focus({ preventScroll: true });
        if (document.activeElement === document.body) focusContent();
      });
    };
  });
</script>

<div
  class={['sheet', { folded }]}
  role="dialog"
  aria-labelledby="{uid}-heading"
  aria-describedby={eyebrow === undefined ? undefined : `${uid}-about`}
  tabindex="-1"
  bind:this={sheet}
  onkeydown={(event) => {
    if (pressedKey(event) === 'Escape') folded = true;
  }}
>
  {#if eyebrow !== undefined}<p class="about" id="{uid}-about">{eyebrow}</p>{/if}
  <h2>
    <button
      class="bare-button row-2"
      aria-expanded={!folded}
      aria-controls="{uid}-body"
      onclick={() => (folded = !folded)}
    >
      <span class="heading-3-tight" id="{uid}-heading">{heading}</span>
      <span class="fold row-2">
        {folded ? m.class_ask_unfold() : m.class_ask_fold()}<Icon name={folded ? 'up' : 'down'} />
      </span>
    </button>
  </h2>
  <!-- The folded sheet keeps its answers. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls, and may hold nothing that takes the focus) -->
  <div class="body stack-3" id="{uid}-body" hidden={folded} tabindex="0" role="region" aria-labelledby="{uid}-heading">
    {@render children()}
  </div>
</div>

<style>
  .sheet {
    position: fixed;
    inset: auto 0 0;
    z-index: 3;
    display: flex;
    flex-direction: column;
    width: min(46rem, 100%);
    max-height: 100dvh;
    margin: 0 auto;
    border: 1px solid var(--line);
    border-bottom: 0;
    border-radius: var(--r-control) var(--r-control) 0 0;
    background: var(--raised);
    color: var(--ink);
    box-shadow: var(--lift-2);
  }
  .sheet:not(.folded) {
    box-shadow: 0 0 0 100vmax color-mix(in srgb, var(--valley) 85%, transparent);
  }
  .about {
    padding: var(--s-1) var(--s-3);
    border-radius: var(--r-control) var(--r-control) 0 0;
    background: var(--sunk);
    font-weight: 700;
  }
  h2 button {
    width: 100%;
    min-height: var(--touch);
    padding: var(--s-1) var(--s-3);
    text-align: start;
  }
  h2 button:hover {
    background: var(--sunk);
  }
  .fold {
    margin-inline-start: auto;
    font: 600 var(--text-2) / 1.2 var(--font-body);
    white-space: nowrap;
  }
  .body {
    min-height: 0;
    padding: 0 var(--s-3) var(--s-2);
    overflow: auto;
    /* Keeps the send button from covering the focused element. */
    scroll-padding-bottom: 5rem;
  }
  .body[hidden] {
    display: none;
  }
  @media (max-height: 500px) {
    /* The heading scrolls away with the rest, so that the answers get all the height. */
    .sheet {
      overflow: auto;
    }
    .sheet > * {
      flex: none;
    }
  }
</style>
