<script lang="ts">
  import { armyOf, isAcceptor } from '#shared/engine/game/seats.ts';
  import { messengersPerOfficer } from '#shared/protocols/paxos/march/header.ts';
  import { floodedGeneral, messengersHome } from '#shared/protocols/paxos/march/view.ts';
  import Weather from '#client/ui/board/Weather.svelte';
  import { m } from '#messages';
  import type { MarchDeskState } from './at-desk.svelte.ts';
  import type { NightNews } from './reading.ts';

  /** What a night adds to the valley: its weather, the messengers in camp, and the flare or star of good news. */
  let { at, news }: { at: MarchDeskState; news: NightNews | undefined } = $props();

  const { play, now } = $derived(at);
  const home = $derived(messengersHome(play.view, now));
  const flooded = $derived(floodedGeneral(play.view, now));
</script>

{#if play.header.march.night === 'storm'}<Weather kind="rain" />{/if}
{#if flooded === play.seat}
  <Weather kind="flood" />
{:else if flooded !== null && !isAcceptor(play.seat)}
  {const width = $derived(100 / play.header.armies)}
  <div class="lane" style:left="{(armyOf(flooded) - 1) * width}%" style:width="{width}%"><Weather kind="flood" /></div>
{/if}
{#if !isAcceptor(play.seat)}
  <div
    class="camp"
    role="img"
    aria-label={m.march_messengers({ count: home })}
    title={m.march_messengers({ count: home })}
  >
    {#each { length: messengersPerOfficer(play.header.armies) }, i (i)}
      <svg class={{ away: i >= home }} viewBox="0 0 12 20">
        <circle cx="6" cy="3.2" r="2.4" />
        <path d="M3 7h6l1 6h-2l1 6h-2l-1-5l-1 5h-2l1-6h-2z" />
      </svg>
    {/each}
  </div>
{/if}
{#key news?.words}
  {#if news?.cheer !== undefined}
    <div class={['cheer', `a${news.army ?? 0}`]} aria-hidden="true">
      <svg viewBox="-50 -50 100 100">
        {#each { length: 12 }, i (i)}
          <path class="ray" transform="rotate({30 * i})" d="M0 -{i % 2 ? 30 : 34}v-12" />
        {/each}
        {#if news.cheer === 'star'}
          <path class="star" d="M0 -27l8 17l18 2l-13 13l3 18l-16 -9l-16 9l3 -18l-13 -13l18 -2z" />
        {:else}
          <circle r="22" />
          <svg x="-15" y="-15" width="30" height="30">
            <use href="#emblem-{news.army}" />
          </svg>
        {/if}
      </svg>
    </div>
  {/if}
{/key}

<style>
  .lane {
    position: absolute;
    inset-block: 0;
    mask-image: linear-gradient(to right, transparent, #000 15% 85%, transparent);
    pointer-events: none;
  }
  .camp {
    position: absolute;
    bottom: 0;
    left: calc(50% + 1.5 * var(--ridge));
    display: flex;
    gap: 1px;
    padding: 3px var(--s-2) 0;
    border-radius: 1rem 1rem 0 0;
    background: var(--paper);
  }
  .camp svg {
    height: max(1.25rem, 0.55 * var(--ridge));
    fill: var(--ink);
  }
  .camp .away {
    fill: none;
    stroke: var(--line);
    stroke-width: 0.7;
  }
  .cheer {
    position: absolute;
    inset: 2% 0 35%;
    opacity: 0;
  }
  .cheer > svg {
    width: 100%;
    height: 100%;
  }
  .ray {
    stroke: var(--lantern);
    stroke-width: 2.5;
    stroke-linecap: round;
  }
  .star {
    fill: var(--on-valley);
  }
  .cheer circle {
    fill: var(--raised);
  }
  @media (prefers-reduced-motion: no-preference) {
    .cheer {
      animation: flare 2.2s var(--ease);
    }
  }
  @keyframes flare {
    from {
      transform: translateY(50%) scale(0.1);
    }
    20%,
    70% {
      opacity: 1;
      transform: none;
    }
  }
</style>
