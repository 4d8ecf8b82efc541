<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { goToOffered } from '../parts/event-target.ts';
  import EventLink from '../parts/EventLink.svelte';
  import { eventsWords, SHOWN } from '../words/events.ts';
  import type { RepeatedViolation } from './violations-by-player.ts';
  import Icon from '../parts/Icon.svelte';
  import RuleMark from '../parts/RuleMark.svelte';
  import { ruleWords } from '../words/by-id.ts';

  interface Props {
    charge: RepeatedViolation;
    /** The rain caused it, so there is no move to describe or correct. */
    rain?: boolean;
    /** A player's own verdict has no rule ids or event numbers. */
    showsId?: boolean;
  }
  let { charge, rain = false, showsId = true }: Props = $props();

  const goTo = goToOffered();
  const { seqs } = $derived(charge);
  const SEVERITIES = {
    unsafe: { word: m.severity_unsafe, means: m.severity_unsafe_means },
    belief: { word: m.severity_belief, means: m.severity_belief_means },
    slow: { word: m.severity_slow, means: m.severity_slow_means },
    odd: { word: m.severity_odd, means: m.severity_odd_means },
  };
  const severity = $derived(SEVERITIES[charge.severity]);
</script>

<div class="charge stack-3">
  {#if showsId}<RuleMark rule={charge.rule} severity={charge.severity} />{:else}<Icon name="warn" />{/if}
  <div class="stack-1">
    <p class="line">
      <b>{m.rule_broken({ name: ruleWords(charge.rule) })}</b>
      {#if showsId && goTo === null}
        <span>{eventsWords(seqs)}</span>
      {:else if showsId}
        {#each seqs.slice(0, SHOWN) as seq (seq)}<EventLink {seq} words={m.at_event({ seq })} />{/each}
        {#if seqs.length > SHOWN}<span>{m.and_more({ count: seqs.length - SHOWN })}</span>{/if}
      {/if}
    </p>
    <p class="line small">
      <b class:unsafe={charge.severity === 'unsafe'}>{severity.word()}</b>
      <span>{severity.means()}</span>
      {#if rain}<span>{charge.root ? m.rain_hint() : m.rain_consequence_hint()}</span>
      {:else}<span>{charge.root ? m.root_hint() : m.consequence_hint()}</span>{/if}
    </p>
    <dl>
      {#if !rain}
        <dt class="muted">{m.label_done()}</dt>
        <dd>{ruleWords(charge.rule, 'done')}</dd>
        <dt class="muted">{m.label_right()}</dt>
        <dd>{ruleWords(charge.rule, 'right')}</dd>
      {/if}
      <dt class="muted">{m.label_why()}</dt>
      <dd>{ruleWords(charge.rule, 'why')}</dd>
    </dl>
  </div>
</div>

<style>
  .charge {
    grid-template-columns: auto minmax(0, 1fr);
  }
  /* Gaps instead of commas: each language has its own punctuation. */
  .line {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.75rem;
    align-items: baseline;
  }
  .small {
    color: var(--ink-2);
  }
  .unsafe {
    color: var(--violation);
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s-1) var(--s-3);
  }
  dt {
    font: var(--slanted) var(--text-2) / 1.45 var(--font-display);
  }
  @media (max-width: 600px) {
    dl {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
    dd {
      margin-bottom: var(--s-1);
    }
  }
</style>
