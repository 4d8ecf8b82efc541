<script lang="ts">
  import { m } from '#messages';
  import type { ConceptWeek } from './concept-trends.ts';

  /** A class split by where it stands on a concept. Its parent sets the colours `--understood` and `--unknown`. */
  interface Props {
    week: ConceptWeek;
    /** `now` has its figures inside. A `column` stands upright, so that a term's weeks fit side by side. */
    shape: 'now' | 'past' | 'column';
    /** What its words begin with. */
    label?: string;
  }
  let { week, shape, label }: Props = $props();

  const { understood, unknown, needWork } = $derived(week);
  const students = $derived(understood + unknown + needWork);
  const words = $derived([label, m.trend_counts(week)].filter(Boolean).join(' · '));
  /** A part that is a smaller share of the bar than this has no room for its figure. */
  const LEAST_SHARE = 0.12;
</script>

{#snippet part(kind: string, count: number, hasFigure: boolean)}
  {#if count > 0}
    <span class={kind} style:flex-grow={count}>{hasFigure && count >= LEAST_SHARE * students ? count : ''}</span>
  {/if}
{/snippet}

<span class={['bar', shape]} role="img" aria-label={words} title={words}>
  {@render part('understood', understood, shape === 'now')}
  {@render part('unknown', unknown, shape === 'now')}
  {@render part('needs-work', needWork, false)}
</span>

<style>
  .bar {
    display: flex;
    flex: 1;
    height: 1.25rem;
    overflow: hidden;
    border-radius: 3px;
    forced-color-adjust: none;
  }
  .bar > span {
    display: grid;
    flex-basis: 0;
    place-content: center;
    min-width: 0;
    font: 600 var(--text-1) / 1 var(--font-body);
  }
  .understood {
    background: var(--understood);
  }
  .unknown {
    background: var(--unknown);
    color: var(--ink-2);
  }
  .bar > .needs-work {
    min-width: 2px;
    min-height: 2px;
    background: var(--away);
  }
  .past {
    height: 0.625rem;
  }
  .column {
    flex-direction: column;
    max-width: 1.5rem;
    height: 1.5rem;
    border-radius: 2px;
  }
</style>
