<script lang="ts">
  import { countStars, type Stars } from '../../shared/game/verdict.ts';
  import { m } from '../i18n/generated/messages.js';
  import { castHere } from '../parts/cast.ts';
  import type { Story } from '../replay/story.ts';

  /** The team's three stars, and why any was missed. */
  let { stars, misses }: { stars: Stars; misses: Story['misses'] } = $props();

  const LABELS = [
    ['agreed', m.dawn_star_agreed],
    ['together', m.dawn_star_together],
    ['clean', m.dawn_star_clean],
  ] as const;

  const cast = castHere();
</script>

<ul
  class:perfect={countStars(stars) === LABELS.length}
  aria-label={m.dawn_stars({ count: countStars(stars), most: LABELS.length })}
>
  {#each LABELS as [star, label], i (star)}
    <li class:earned={stars[star]} style:--order={i}>
      <svg viewBox="0 0 24 24" role="img" aria-label={stars[star] ? m.dawn_star_earned() : m.dawn_star_missed()}>
        <path d="M12 1.8l3 6.7 7.3.8-5.4 4.9 1.5 7.2L12 17.7l-6.4 3.7 1.5-7.2-5.4-4.9L9 8.5z" />
      </svg>
      <p class="breaks">
        <b class:missed={!stars[star]}>{label()}</b>
        {#if !stars[star]}<span class="muted">{cast.sentence(misses[star])}</span>{/if}
      </p>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: var(--s-1);
    /* A star that flies in must not widen the page. */
    overflow-x: clip;
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    line-height: 1.25;
  }
  b {
    margin-right: var(--s-1);
    font: 700 var(--text-3) / 1.2 var(--font-display);
  }
  .missed {
    color: var(--ink-2);
    text-decoration: line-through;
  }
  svg {
    flex: none;
    width: 2.125rem;
    height: 2.125rem;
    fill: none;
    stroke: var(--line);
    stroke-width: 1.2;
    stroke-linejoin: round;
  }
  /* Gold means "chosen", so a star has the colour of success. */
  .earned svg {
    fill: var(--army-3);
    stroke: var(--army-3);
    animation: award var(--t-seal) calc((var(--order) + 1) * var(--t-seal)) backwards;
  }
  /* With nothing to explain, the stars stand side by side, and larger. */
  .perfect {
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    text-align: center;
  }
  .perfect li {
    flex-direction: column;
    gap: 0;
  }
  .perfect b {
    margin: 0;
    font-size: var(--text-2);
  }
  .perfect svg {
    width: 3.5rem;
    height: 3.5rem;
  }
  @keyframes award {
    from {
      opacity: 0;
      transform: scale(2.6) rotate(-50deg);
    }
  }
</style>
