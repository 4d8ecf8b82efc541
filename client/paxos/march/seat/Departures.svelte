<script lang="ts">
  import { armyOf } from '../../../../shared/game/seats.ts';
  import { HORSE_REST_MS } from '../../../../shared/paxos/march/header.ts';
  import Icon from '../../../parts/Icon.svelte';
  import type { AtDesk } from './at-desk.ts';

  /** The player's own letters cross the valley and fade into the fog, whatever becomes of them there. */
  let { play }: Pick<AtDesk, 'play'> = $props();

  /** Those sent before the page opened aren't shown. */
  let seen: number | undefined;
  let leaving: readonly { id: string; army: number; gallops: boolean }[] = [];
  const shown = $derived.by(() => {
    const { sent, lastSentAt, horseAt } = play.view;
    const gallops = horseAt - HORSE_REST_MS === lastSentAt;
    const fresh = lastSentAt === 0 ? [] : sent.slice(seen ?? sent.length).filter((letter) => 'n' in letter);
    seen = sent.length;
    return (leaving = [...leaving, ...fresh.map(({ id, to }) => ({ id, army: armyOf(to), gallops }))].slice(-7));
  });
</script>

<div aria-hidden="true">
  {#each shown as { id, army, gallops } (id)}
    <span class="a{army}" class:gallops style:left="{(100 * (army - 0.5)) / play.header.armies}%">
      <Icon name={gallops ? 'horse' : 'slip'} />
    </span>
  {/each}
</div>

<style>
  div {
    position: absolute;
    inset: 0;
    overflow: hidden;
    pointer-events: none;
  }
  span {
    position: absolute;
    bottom: 35%;
    display: grid;
    margin-left: -0.875rem;
    padding: 3px;
    border-radius: 50%;
    background: var(--raised);
    opacity: 0;
  }
  @media (prefers-reduced-motion: no-preference) {
    span {
      animation: leave 3s linear;
    }
    .gallops {
      animation-duration: 0.7s;
    }
  }
  @keyframes leave {
    from {
      bottom: -0.5rem;
      opacity: 1;
    }
  }
</style>
