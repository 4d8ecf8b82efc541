<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import type { Offered } from './kit.ts';

  interface Props {
    offered: Offered;
    /** The first two are letters, of the first and the second phase. */
    look: 'ask' | 'tell' | 'start' | 'power';
    /** The full name of the move, for screen readers. */
    label: string;
    children: Snippet;
  }
  let { offered, look, label, children }: Props = $props();
</script>

<button
  class={[look, { hinted: offered.isHinted }]}
  data-move={offered.id}
  aria-label={offered.isHinted ? m.puzzle_hinted({ move: label }) : label}
  disabled={offered.press === undefined}
  onclick={offered.press}
>
  {@render children()}
</button>

<style>
  button {
    position: relative;
    display: grid;
    place-content: center;
    padding: 0;
    font-size: inherit;
    white-space: nowrap;
    touch-action: manipulation;
  }
  button:enabled {
    cursor: pointer;
  }
  /* A letter is bright in both themes. The gradients draw its flap. */
  .ask,
  .tell {
    --flap: #e3d6b8;
    width: 5.4em;
    height: max(var(--touch), 3.6em);
    border: 0;
    border-radius: var(--r-paper);
    background:
      linear-gradient(to top right, transparent 49%, var(--flap) 51%) 0 0 / 50% 45% no-repeat,
      linear-gradient(to top left, transparent 49%, var(--flap) 51%) 100% 0 / 50% 45% no-repeat #fffdf7;
    color: #241d14;
    box-shadow: 0 0 14px 2px rgb(244 207 124 / 0.28);
  }
  .ask {
    --flap: #c9d6ea;
  }
  :is(.ask, .tell):enabled:hover {
    translate: 0 -2px;
  }
  .start {
    width: 100%;
    min-height: var(--touch);
    border: 0;
    border-radius: var(--r-control);
    background: var(--action);
    color: var(--on-action);
  }
  .start:disabled {
    background: var(--sunk);
    color: var(--ink-2);
  }
  .power {
    min-width: 4em;
    min-height: 2rem;
    padding: 0 var(--s-2);
    border: 1px solid var(--red-on-valley);
    border-radius: var(--r-round);
    background: var(--valley-deep);
    color: var(--red-on-valley);
    font-weight: 600;
  }
  /* Enlarges the touch target. */
  .power::after {
    content: '';
    position: absolute;
    inset: -0.4rem 0;
  }
  .hinted {
    box-shadow:
      0 0 0 2px var(--valley-deep),
      0 0 0 6px var(--red-on-valley);
  }
  :not(.start):focus-visible {
    outline-color: var(--on-valley);
  }
  @media (forced-colors: active) {
    .ask,
    .tell,
    .start {
      border: 1px solid;
    }
    .hinted {
      border: 4px double;
    }
  }
</style>
