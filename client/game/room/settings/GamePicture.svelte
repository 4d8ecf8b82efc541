<script lang="ts" module>
  export type GameKind = 'battle' | 'story' | 'campaign';
</script>

<script lang="ts">
  /** A strip of the valley that stands for a kind of game. A phone shows only its middle band. */
  let { kind }: { kind: GameKind } = $props();
</script>

{#snippet letter(x: number, y: number)}
  <path class="paper" d="M{x - 7} {y - 5}h14v10h-14zm14 0l-7 6 -7 -6" />
{/snippet}

<svg viewBox="0 0 120 64" preserveAspectRatio="xMidYMid slice" aria-hidden="true">
  <path class="hills" d="M0 64V50Q18 40 38 50T80 52T120 46V64ZM0 0V10Q24 20 50 10T120 12V0Z" />
  {#if kind === 'battle'}
    <path class="road" d="M0 44Q24 24 48 34M120 20Q96 42 72 34" />
    <path class="red" d="M49 43l11 -16 11 16zM59.4 28v-9l9 2.5 -7.8 2.5v4z" />
    {@render letter(24, 32)}{@render letter(96, 33)}
  {:else if kind === 'story'}
    <path class="paper" d="M60 23q-11 -6 -24 -3v22q13 -3 24 3q11 -6 24 -3v-22q-13 -3 -24 3v22" />
    <path class="paper" d="M41 26l14 2M41 31l14 2M41 36l14 2M65 28l14 -2M65 33l14 -2M65 38l14 -2" />
    <path class="road" d="M0 24Q16 40 32 32M88 32Q104 24 120 40" />
  {:else}
    <path class="road" d="M0 40Q30 32 60 38T120 32" />
    {#each
      [
        [16, 43],
        [51, 42],
        [86, 40],
      ] as [x, y] (x)
    }
      <path class="paper" d="M{x} {y}v-19h4v4h3v-4h4v4h3v-4h4v19h-6v-5a3 3 0 0 0 -6 0v5z" />
    {/each}
  {/if}
</svg>

<style>
  svg {
    display: block;
    width: 100%;
    height: 4.5rem;
    background: var(--valley);
    forced-color-adjust: none;
  }
  .hills {
    fill: var(--valley-deep);
  }
  .road {
    fill: none;
    stroke: var(--on-valley-2);
    stroke-dasharray: 0.1 4;
    stroke-linecap: round;
    stroke-width: 1.5;
  }
  .paper {
    fill: var(--on-valley);
    stroke: var(--valley);
    stroke-linejoin: round;
  }
  .red {
    fill: var(--red-on-valley);
  }
  @media (max-width: 36rem) {
    svg {
      height: 2.25rem;
    }
  }
</style>
