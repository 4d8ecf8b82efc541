<script lang="ts">
  import Icon from '../../ui/parts/Icon.svelte';
  import type { DawnAnimation } from './dawn.svelte.ts';
  import type { EarnedStars } from '../progress/stored-progress.ts';
  import Stars from './Stars.svelte';

  /** Shows the time of each charge, and then the outcome. `isHigh` keeps it clear of armies that charge from below. */
  let { dawn, stars, isHigh }: { dawn: DawnAnimation; isHigh?: boolean | undefined; stars?: EarnedStars | undefined } =
    $props();

  const hour = $derived(dawn.waves.at(-1)?.hour);
</script>

{#if dawn.isOver}
  <div class={['outcome', { high: isHigh }]}>
    <p aria-hidden="true">{dawn.ending?.words}</p>
    {#if dawn.ending?.news}<p class="reason">{dawn.ending.news.reason}</p>{/if}
    {#if stars}<Stars earned={stars} />{/if}
  </div>
{:else if hour}
  {#key hour}
    <p class={['hour row-2', { high: isHigh }]} aria-hidden="true"><Icon name="dawn" />{hour}</p>
  {/key}
{/if}

<style>
  .outcome,
  .hour {
    margin-bottom: -0.6rem;
    padding: 0.2rem var(--s-2);
    border: 1px solid var(--edge);
    border-radius: var(--r-paper);
    background: var(--raised);
    box-shadow: var(--lift-1);
    font-variant-numeric: lining-nums;
    text-align: center;
    animation: rise var(--t-move) var(--ease);
  }
  .high {
    margin-block: calc(-1 * var(--gate-inset)) auto;
  }
  p {
    font: 700 calc(1.15 * var(--size)) / 1.2 var(--font-display);
  }
  .reason {
    font: var(--size) / 1.25 var(--font-body);
  }
  .hour {
    font-size: calc(2.6 * var(--size));
  }
  @keyframes rise {
    from {
      opacity: 0;
      transform: scale(1.3);
    }
  }
</style>
