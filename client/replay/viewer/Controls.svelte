<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import { lineIndexAt } from './moves.ts';
  import type { Position } from './position.svelte.ts';

  /** Back, play and next, and a slider over the game's moves. `led`: the slider doesn't mark the turning points. */
  let { position, led, children }: { position: Position; led: boolean; children?: Snippet } = $props();

  const { head, lines, move, moves, halts, caption } = $derived(position);
  const marks = $derived(led || moves === 0 ? [] : position.stops);

  $effect(() => () => head.pause());
</script>

<div class="controls screen-only" role="group" aria-label={m.replay_transport()}>
  <button
    class="button square"
    aria-disabled={move === 0}
    aria-label={m.replay_back_move()}
    onclick={() => position.step(-1)}
  >
    <Icon name="back" />
  </button>
  <button
    class="button square"
    aria-label={head.playing ? m.replay_pause() : m.replay_play()}
    onclick={() => head.toggle(halts)}
  >
    <Icon name={head.playing ? 'pause' : 'play'} />
  </button>
  <button
    class="button square primary"
    aria-disabled={move === moves}
    aria-label={m.replay_on_move()}
    onclick={() => position.step(1)}
  >
    <Icon name="forward" />
  </button>
  <div class="slider">
    <input
      type="range"
      max={moves}
      value={move}
      aria-label={m.replay_scrubber()}
      aria-valuetext={m.replay_value({ at: move, of: moves, words: caption })}
      oninput={({ currentTarget }) => head.slide(position.seqOf(currentTarget.valueAsNumber))}
      onpointerdown={() => (head.dragged = true)}
    />
    <div aria-hidden="true">
      {#each marks as { seq, icon }, i (i)}
        <i class={icon} style:left="{(100 * lineIndexAt(lines, seq)) / moves}%"></i>
      {/each}
    </div>
  </div>
  {@render children?.()}
</div>

<svelte:window onpointerup={() => (head.dragged = false)} onpointercancel={() => (head.dragged = false)} />

<style>
  .controls {
    display: flex;
    gap: var(--s-1);
    padding: var(--s-1) var(--s-2);
  }
  button {
    flex: none;
  }
  [aria-disabled='true'] {
    opacity: 0.4;
  }
  .slider {
    position: relative;
    flex: 1;
    min-width: 0;
    margin-left: var(--s-1);
  }
  input {
    display: block;
    width: 100%;
    height: var(--touch);
    margin: 0;
    accent-color: var(--action);
  }
  /* The thumb's centre stops short of the slider's ends. */
  .slider div {
    position: absolute;
    inset: calc(50% - 17px) 8px auto;
    pointer-events: none;
  }
  i {
    position: absolute;
    width: 2px;
    height: 8px;
    background: var(--line);
    translate: -50%;
  }
  .diamond {
    z-index: 1;
    width: 8px;
    outline: 1px solid var(--ink);
    background: var(--chosen);
    rotate: 45deg;
  }
  .eye {
    width: 8px;
    border-radius: 50%;
    background: var(--known);
  }
  .warn {
    width: 10px;
    background: var(--violation);
    clip-path: polygon(50% 0, 100% 100%, 0 100%);
  }
</style>
