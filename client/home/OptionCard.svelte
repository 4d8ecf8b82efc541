<script lang="ts">
  import type { Snippet } from 'svelte';
  import Flag from './Flag.svelte';

  interface Props {
    title: string;
    words: string;
    picture: 'play' | 'open' | 'judge';
    /** The card's buttons and links. */
    children: Snippet;
  }
  let { title, words, picture, children }: Props = $props();

  /** Three flags on their hills. */
  const FLAGS = [
    { army: 1, x: 9, y: 70 },
    { army: 2, x: 38, y: 56 },
    { army: 3, x: 66, y: 66 },
  ];
  /** Letters of a game as a diagram shows them: out, and back. */
  const LETTERS = [
    { army: 1, d: 'M8 12L17 30' },
    { army: 1, d: 'M8 12L26 50' },
    { army: 1, d: 'M22 30L30 12' },
    { army: 1, d: 'M32 50L42 12' },
    { army: 1, d: 'M46 12L55 30', late: true },
    { army: 1, d: 'M46 12L64 50', late: true },
    { army: 2, d: 'M30 70L36 50' },
    { army: 2, d: 'M30 70L40 30' },
    { army: 2, d: 'M44 50L50 70' },
    { army: 3, d: 'M74 50L80 12' },
  ];
</script>

<li>
  <svg viewBox="0 0 100 84" aria-hidden="true">
    {#if picture === 'play'}
      <rect class="paper" x="8" y="14" width="84" height="56" rx="1.5" />
      <path class="fold" d="M8 14l42 33 42-33M8 70l31-31M92 70L61 39" />
      <circle class="a1 wax" cx="50" cy="44" r="17" />
      <svg class="a1 device" x="39" y="33" width="22" height="22"><use href="#emblem-1" /></svg>
    {:else if picture === 'open'}
      <path class="sketch" d="M2 76q14-14 26-10t22-10 24 8 24 10" />
      {#each FLAGS as flag (flag.army)}<Flag {...flag} />{/each}
    {:else}
      <path class="lane" d="M2 12H98M2 30H98M2 50H98M2 70H98" />
      {#each LETTERS as { army, d, late } (d)}<path class="a{army} letter" class:late {d} />{/each}
      <path class="cross" d="M19 55l6 6M25 55l-6 6" />
      <path class="a1 letter" d="M8 12L22 58" />
      <rect class="vote" x="55" y="26" width="8" height="8" />
      <rect class="vote" x="64" y="46" width="8" height="8" />
      <path class="chosen" d="M68 4V80" />
      <path class="lozenge" d="M68 42l5 8-5 8-5-8z" />
    {/if}
  </svg>
  <h2 class="heading-4">{title}</h2>
  <p class="muted">{words}</p>
  <div class="ways wrap-2">{@render children()}</div>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: 4.75rem minmax(0, 1fr);
    gap: 0.15rem 1.1rem;
    align-content: start;
    padding: 1.1rem 0;
    border-top: 1px solid var(--edge);
  }
  li > svg {
    grid-row: span 3;
    width: 4.75rem;
    height: 4rem;
  }
  .ways {
    margin-top: var(--s-2);
  }
  .ways :global(.button) {
    padding: 0 0.7rem;
  }
  .paper {
    fill: var(--slip);
    stroke: var(--ink);
    stroke-width: 1.3;
  }
  .fold,
  .lane {
    fill: none;
    stroke: var(--line);
    stroke-width: 1;
  }
  .wax {
    fill: currentColor;
  }
  .device {
    color: var(--on-army);
    --emblem-ink: var(--army-1);
  }
  .sketch {
    fill: none;
    stroke: var(--ink-2);
    stroke-width: 1.3;
  }
  .letter {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.4;
  }
  .letter.late {
    stroke-width: 2.4;
  }
  .cross {
    stroke: var(--captured);
    stroke-width: 2;
  }
  .vote {
    fill: var(--raised);
    stroke: var(--vote);
    stroke-width: 1.6;
  }
  .chosen {
    stroke: var(--chosen);
    stroke-width: 2;
  }
  .lozenge {
    stroke-width: 1.2;
  }
</style>
