<script lang="ts">
  import { countUpTo } from '../../../shared/engine/replay/value-timeline.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { Position } from './position.svelte.ts';

  /** Back, play and next, and a slider over the whole game. `led`: the slider doesn't mark the turning points. */
  let { position, led }: { position: Position; led: boolean } = $props();

  const { head, track, halts, caption } = $derived(position);
  const marks = $derived(led ? [] : position.stops);
  const { seqs } = $derived(track);
  const count = $derived(countUpTo(seqs, head.seq));
  const steps = $derived.by(() => {
    const events = head.byEvent ? [...track.steps.acts, ...track.steps.letters] : [];
    return [0, ...halts, ...events, seqs.at(-1) ?? 0].sort((a, b) => a - b);
  });

  $effect(() => () => head.pause());
</script>

<div class="controls screen-only" role="group" aria-label={m.replay_transport()}>
  <button
    class="button square"
    aria-disabled={count === 0}
    aria-label={head.byEvent ? m.replay_back_event() : m.replay_back_stop()}
    onclick={() => head.step(steps, -1)}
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
    aria-disabled={count === seqs.length}
    aria-label={head.byEvent ? m.replay_on_event() : m.replay_on_stop()}
    onclick={() => head.step(steps, 1)}
  >
    <Icon name="forward" />
  </button>
  <div class="slider">
    <input
      type="range"
      max={seqs.length}
      value={count}
      aria-label={m.replay_scrubber()}
      aria-valuetext={m.replay_value({ at: seqs[count - 1] ?? 0, of: seqs.at(-1) ?? 0, words: caption })}
      oninput={({ currentTarget }) => head.slide(seqs[currentTarget.valueAsNumber - 1] ?? 0)}
      onpointerdown={() => (head.dragged = true)}
    />
    <div aria-hidden="true">
      {#each marks as { seq, icon }, i (i)}
        <i class={icon} style:left="{(100 * countUpTo(seqs, seq)) / seqs.length}%"></i>
      {/each}
    </div>
  </div>
  <button
    class="button square plain"
    aria-label={m.replay_finely()}
    title={m.replay_finely()}
    aria-pressed={head.byEvent}
    onclick={() => (head.byEvent = !head.byEvent)}
  >
    <Icon name="slip" />
  </button>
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
  [aria-pressed='true'] {
    border-color: var(--action);
    background: var(--sunk);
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
