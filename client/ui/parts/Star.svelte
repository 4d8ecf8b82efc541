<script lang="ts">
  import { m } from '#messages';
  import { STAR_PATH } from './drawings.ts';

  /** One star, `--star` wide. With an `order`, an earned star flies in after those before it. */
  let { earned, order }: { earned: boolean; order?: number | undefined } = $props();
</script>

<svg
  class={{ earned, awarded: earned && order !== undefined }}
  style:--order={order}
  viewBox="0 0 24 24"
  role="img"
  aria-label={earned ? m.dawn_star_earned() : m.dawn_star_missed()}
>
  <path d={STAR_PATH} />
</svg>

<style>
  svg {
    flex: none;
    width: var(--star);
    height: var(--star);
    fill: none;
    stroke: var(--line);
    stroke-width: 1.2;
    stroke-linejoin: round;
  }
  /* Gold means "chosen", so a star has the colour of success. */
  .earned {
    fill: var(--army-3);
    stroke: var(--army-3);
  }
  .awarded {
    animation: award var(--t-seal) calc((var(--order) + 1) * var(--t-star, var(--t-seal))) backwards;
  }
  @keyframes award {
    from {
      opacity: 0;
      transform: scale(2.6) rotate(-50deg);
    }
  }
</style>
