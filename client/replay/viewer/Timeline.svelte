<script lang="ts">
  import { m } from '#messages';
  import { lineIndexAt } from './moves.ts';
  import type { ReplayPosition } from './position.svelte.ts';

  /** A slider over the game's moves, coloured by how the game stood. A triangle marks each mistake. */
  let { position, veiled }: { position: ReplayPosition; veiled: boolean } = $props();

  const { game, head, as, lines, move, moves, caption } = $derived(position);
  const end = $derived(veiled ? move : moves);
  const spans = $derived.by(() => {
    const phases = game.phases(as).map((phase) => ({ ...phase, from: lineIndexAt(lines, phase.seq) }));
    // A phase may begin with a letter's arrival, which is no move. It shows from the next move on.
    const shown = phases.map((one) => ({ ...one, from: one.from + Number(one.seq > (lines[one.from]?.last ?? 0)) }));
    return shown
      .map((one, i) => ({ ...one, to: Math.min(end + 1, shown[i + 1]?.from ?? Infinity) }))
      .filter(({ from, to }) => from < to);
  });
  const mistakes = $derived(lines.flatMap(({ fault }, i) => (fault && i <= end ? i : [])));
  const percent = (count: number): string => `${(100 * count) / (moves + 1)}%`;

  /** In a drag, the picture may lag behind the pointer. */
  let pointed = $derived(move);

  function slide(to: number): void {
    pointed = to;
    head.slide(position.seqOf(to));
  }
</script>

<div class="timeline" style:--move={percent(1)}>
  <ol aria-label={m.replay_timeline()}>
    {#each spans as { seq, look, words, from, to } (seq + look)}
      <li class={look} style:left={percent(from)} style:width={percent(to - from)} title={words()} data-cuts>
        {words()}<span class="hidden">{m.phase_from({ move: from })}</span>
      </li>
    {/each}
  </ol>
  {#each mistakes as at (at)}<i class="mistake" style:left={percent(at + 0.5)}></i>{/each}
  <input
    type="range"
    max={moves}
    bind:value={() => pointed, slide}
    aria-label={m.replay_scrubber()}
    aria-valuetext={m.replay_value({ at: move, of: moves, words: caption })}
    onpointerdown={() => (head.dragged = true)}
  />
  <i class="playhead" style:translate={percent(pointed + 0.5)}></i>
</div>

<svelte:window onpointerup={() => (head.dragged = false)} onpointercancel={() => (head.dragged = false)} />

<style>
  .timeline {
    position: relative;
    height: var(--touch);
    overflow-x: clip;
  }
  ol {
    position: absolute;
    inset: var(--inset, 0.5rem) 0;
    border-radius: var(--r-paper);
    background: var(--sunk);
  }
  li {
    position: absolute;
    height: 100%;
    padding-inline: 3px;
    overflow: hidden;
    font-size: var(--text-1);
    line-height: calc(var(--touch) - 2 * var(--inset, 0.5rem));
    text-align: center;
    word-break: keep-all;
  }
  /* An empty first item, so that even a first word that doesn't fit wraps out of sight. */
  li::before {
    content: '';
    display: inline-block;
  }
  .chosen,
  .known {
    background: var(--chosen);
    color: #241d14;
  }
  .known {
    padding-left: 7px;
    box-shadow:
      inset 4px 0 var(--known),
      0 -4px var(--known);
  }
  .broken {
    color: var(--raised);
    background: var(--violation);
  }
  .mistake {
    position: absolute;
    bottom: 0;
    width: 0.75rem;
    height: 0.5rem;
    background: var(--violation);
    clip-path: polygon(50% 0, 100% 100%, 0 100%);
    translate: -50%;
  }
  /* The thumb is invisible and one move wide, so that a press on a phase seeks to a move within that phase. */
  input {
    position: absolute;
    width: 100%;
    height: 100%;
    margin: 0;
    opacity: 0;
    appearance: none;
    cursor: pointer;
  }
  input::-webkit-slider-thumb {
    width: max(1px, var(--move));
    height: var(--touch);
    appearance: none;
  }
  input::-moz-range-thumb {
    width: max(1px, var(--move));
  }
  .playhead {
    position: absolute;
    inset: 2px 0 2px -1px;
    border-left: 3px solid var(--ink);
    pointer-events: none;
    will-change: translate;
  }
  input:focus-visible + .playhead {
    border-left: 8px double var(--focus);
  }
  @media (forced-colors: active) {
    li {
      border: 1px solid;
    }
    .mistake {
      forced-color-adjust: none;
    }
  }
</style>
