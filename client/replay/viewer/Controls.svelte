<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { ReplayPosition } from './position.svelte.ts';
  import Timeline from './Timeline.svelte';

  interface Props {
    position: ReplayPosition;
    /** Nothing after the playhead is shown. */
    veiled: boolean;
    /** More controls. Without them, a phone has room for the timeline between the buttons. */
    children?: Snippet | undefined;
  }
  let { position, veiled, children }: Props = $props();

  const { head, move, moves, halts } = $derived(position);

  $effect(() => () => head.pause());
</script>

<div class={['controls line-0 screen-only', { alone: !children }]} role="group" aria-label={m.replay_transport()}>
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
  <p class="small muted">
    <span aria-hidden="true">{move}/{moves}</span><span class="hidden">{m.replay_at({ at: move, of: moves })}</span>
  </p>
  <div class="line"><Timeline {position} {veiled} /></div>
  {@render children?.()}
</div>

<style>
  .controls {
    gap: 0 var(--s-1);
    padding: var(--s-1) var(--s-3);
  }
  button {
    flex: none;
  }
  [aria-disabled='true'] {
    opacity: 0.4;
  }
  p {
    min-width: 2.5rem;
    text-align: center;
  }
  .line {
    flex: 1;
    min-width: 0;
    margin-right: var(--s-2);
  }
  @media (max-width: 36rem), (max-height: 500px) {
    .controls {
      padding-top: 0;
    }
    .line {
      --touch: 2.25rem;
      flex-basis: 100%;
      order: -1;
      margin: 0;
    }
    .alone {
      padding: var(--s-1) var(--s-2);
    }
    .alone .line {
      --touch: 2.75rem;
      flex-basis: 0;
      order: 1;
    }
    .alone button + button {
      order: 2;
    }
  }
</style>
