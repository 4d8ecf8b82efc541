<script lang="ts">
  import { m } from '#messages';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import type { BoardCamp, CampLabel } from './board-position.ts';

  /** What a seat has written down or keeps in mind, under its name. */
  let { camp, active }: { camp: BoardCamp; active: boolean } = $props();

  const PRINTED = new Set<CampLabel['look']>(['note', 'alarm', 'known']);

  const cast = useCast();
</script>

<div class={['lines', camp.kept, { active }]}>
  {#each camp.lines as { spoken, label, badges = [], entry, look }, index (index)}
    <p class="line-0">
      {#if spoken !== undefined}<span class="hidden">{spoken}</span>{/if}
      {#if label !== undefined}<span class="label muted">{label}</span>{/if}
      {#each badges as seat, nth (nth)}<Badge {seat} /><span class="hidden">{cast.label(seat)}</span>{/each}
      {#if entry !== undefined}<span class={[look, { hand: !PRINTED.has(look) }]}>{entry}</span>{/if}
      {#if look?.includes('chosen')}<span class="hidden">{m.puzzle_vote_chosen()}</span>{/if}
    </p>
  {/each}
</div>

<style>
  .lines {
    flex: 1;
    min-width: 0;
    border: 1px solid transparent;
  }
  /* Beside a badge, the lines need a border to show which seat they belong to. */
  :global(.compact) .lines:not(.memory),
  .notebook {
    border-color: var(--edge);
    border-radius: var(--r-paper);
    background: var(--notebook);
    box-shadow: var(--lift-1);
  }
  .memory {
    border: 1px dashed var(--line);
    border-radius: var(--r-control);
  }
  .active {
    outline: 2px solid var(--action);
  }
  p {
    justify-content: center;
    gap: 0 0.3em;
    min-height: var(--line-height);
    text-align: center;
  }
  p > span {
    line-height: 1.1;
  }
  :is(.notebook, .memory) p + p {
    border-top: 1px solid var(--ruling);
  }
  p > :global(.badge) {
    width: 1.3em;
    height: 1.3em;
  }
  .hand {
    padding: 0 0.2em;
    border-radius: var(--r-paper);
    font-size: 1.15em;
    white-space: nowrap;
  }
  /* “accepted #1 06:00” has to fit a third of a phone's width. */
  :global(.narrow) p {
    column-gap: 0.2em;
  }
  :global(.narrow) .label:not(:last-child) {
    letter-spacing: -0.04em;
  }
  :global(.narrow) .label + .hand {
    padding: 0 1px;
    font-size: 1em;
  }
  .note {
    color: var(--ink-2);
  }
  .alarm {
    color: var(--violation);
    font-weight: 700;
  }
  .known {
    padding: 0.1em 0.4em;
    border-radius: var(--r-round);
    background: var(--known);
    color: var(--paper);
    font-weight: 700;
  }
  .struck {
    font-size: 1em;
  }
  .chosen {
    background: var(--chosen-soft);
    box-shadow: 0 0 0 1.5px var(--chosen);
  }
  .unmatched {
    outline: 1.5px dashed var(--ink);
  }
  /* Five camps on a phone. The hidden words are still read aloud. */
  :global(.many) .label {
    position: absolute;
    width: 1px;
    overflow: hidden;
    clip-path: inset(50%);
    white-space: nowrap;
  }
  :global(.many) .hand {
    padding: 0;
    font-size: 1em;
  }
  @media (forced-colors: active) {
    .chosen {
      outline: 3px double;
    }
  }
</style>
