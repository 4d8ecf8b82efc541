<script lang="ts">
  import { m } from '#messages';
  import { PUZZLE_STARS, type EarnedStars } from '../progress/stored-progress.ts';
  import Star from '../../ui/parts/Star.svelte';

  /** A puzzle's stars. A win shows only those that it has earned, and the course's list shows all three. */
  interface Props {
    earned: EarnedStars;
    /** Replacement labels, for a challenge whose stars mean something else. */
    labels?: Partial<Record<keyof EarnedStars, string>>;
    /** For a list: small and still, without labels. */
    small?: boolean;
  }
  let { earned, labels = {}, small = false }: Props = $props();

  const LABELS = { solved: m.puzzle_star_solved, par: m.puzzle_star_par, unaided: m.puzzle_star_unaided };

  const won = $derived(PUZZLE_STARS.filter((star) => earned[star]));
  const total = $derived(m.library_stars({ stars: won.length, most: PUZZLE_STARS.length }));
</script>

{#if small}
  <span role="img" aria-label={total}>
    {#each PUZZLE_STARS as star (star)}<Star earned={earned[star]} />{/each}
  </span>
{:else}
  <ul aria-label={total}>
    {#each won as star, order (star)}
      <li><Star earned {order} />{labels[star] ?? LABELS[star]()}</li>
    {/each}
  </ul>
{/if}

<style>
  span {
    --star: 1rem;
    display: inline-flex;
    align-self: center;
  }
  ul {
    --star: 2em;
    --t-star: var(--t-move);
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0 0.75em;
    font-size: var(--size, var(--text-2));
    font-weight: 600;
  }
  li {
    display: flex;
    align-items: center;
    gap: 0.2em;
  }
</style>
