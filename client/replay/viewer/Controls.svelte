<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';
  import type { IconName } from '../../ui/parts/drawings.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { repeatWhileHeld } from './hold.ts';
  import type { ReplayPosition } from './position.svelte.ts';
  import Timeline from './Timeline.svelte';

  interface Props {
    position: ReplayPosition;
    /** Nothing after the playhead is shown. */
    veiled: boolean;
    /** More controls. Without them, a phone has room for the timeline beside the buttons. */
    children?: Snippet | undefined;
  }
  let { position, veiled, children }: Props = $props();

  const { head, move, moves, halts } = $derived(position);
  const playLabel = $derived(head.playing ? m.replay_pause() : m.replay_play());

  $effect(() => () => head.pause());
</script>

{#snippet step(icon: IconName, label: string, by: number)}
  <button
    class={['button square', { primary: by === 1 }]}
    aria-disabled={move === (by < 0 ? 0 : moves)}
    aria-label={label}
    title={label}
    onclick={() => position.step(by)}
    {@attach Number.isFinite(by) && repeatWhileHeld(() => position.step(by))}
  >
    <Icon name={icon} />
  </button>
{/snippet}

<div class={['controls line-0 screen-only', { alone: !children }]} role="group" aria-label={m.replay_transport()}>
  {@render step('first', m.replay_first_move(), -Infinity)}
  {@render step('back', m.replay_back_move(), -1)}
  <button class="button square" aria-label={playLabel} title={playLabel} onclick={() => head.toggle(halts)}>
    <Icon name={head.playing ? 'pause' : 'play'} />
  </button>
  {@render step('forward', m.replay_on_move(), 1)}
  {@render step('last', m.replay_last_move(), Infinity)}
  <div class="line">
    <p class="small muted">
      <span aria-hidden="true">{move}/{moves}</span><span class="hidden">{m.replay_at({ at: move, of: moves })}</span>
    </p>
    <Timeline {position} {veiled} />
  </div>
  {@render children?.()}
</div>

<style>
  .controls {
    gap: 0 var(--s-1);
    padding: var(--s-1) var(--s-3);
  }
  button {
    flex: none;
    user-select: none;
  }
  [aria-disabled='true'] {
    opacity: 0.4;
  }
  p {
    text-align: center;
  }
  .line {
    display: grid;
    flex: 1 1 10rem;
    grid-template-columns: minmax(3rem, auto) minmax(0, 1fr);
    align-items: center;
    min-width: 0;
    margin-right: var(--s-2);
  }
  @media (max-width: 36rem), (max-height: 500px) {
    .controls {
      gap: 0;
      padding: 0 var(--s-1) 2px var(--s-2);
    }
    .controls:not(.alone) {
      --touch: 2.5rem;
    }
    button:not(.primary) {
      border-color: transparent;
      background: none;
    }
    .line {
      --touch: 2.25rem;
      flex-basis: 100%;
      order: -1;
      margin-right: var(--s-1);
    }
    .alone .line {
      --touch: 1.875rem;
      --inset: 0.375rem;
      flex-basis: 0;
      grid-template-columns: minmax(0, 1fr);
    }
    .alone p {
      font-size: var(--text-1);
      line-height: 1;
    }
  }
</style>
