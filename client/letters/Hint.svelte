<script lang="ts">
  import type { Hint } from './submission.svelte.ts';
  import { hintWords } from '../words/hints.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import { uncapitalised } from '../words/text.ts';

  /** Shows a referee's hint. `blocks`: this level of help forbids the command, so the hint names the correct one. */
  let { hint, blocks = false }: { hint: Hint; blocks?: boolean } = $props();

  const { rule, severity } = $derived(hint);
  const name = $derived(m[`rule_${rule}_name` as const]());
</script>

<div class="remark" class:unsafe={severity === 'unsafe'}>
  <Icon name={severity === 'unsafe' ? 'warn' : 'narrow'} />
  <p class="muted">{blocks ? m.letter_referee_blocks({ name }) : m.letter_referee_warns({ name })}</p>
  <p class="heading-3">{hintWords(hint)}</p>
  {#if blocks}<p>{m.letter_right({ right: uncapitalised(m[`rule_${rule}_right` as const]()) })}</p>{/if}
  <details>
    <summary class="tap-line">{m.letter_why()}</summary>
    <p>{m[`rule_${rule}_why` as const]()}</p>
  </details>
</div>

<style>
  .remark {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0.1rem 0.75rem;
    padding: 0.6rem 0.9rem 0;
    border-left: 4px solid var(--line);
    border-radius: 0 var(--r-paper) var(--r-paper) 0;
    background: var(--sunk);
  }
  .unsafe {
    border-left-color: var(--violation);
    background: var(--violation-soft);
  }
  .remark :global(.icon) {
    grid-row: span 2;
    width: 1.6rem;
    height: 1.6rem;
    color: var(--violation);
  }
  p,
  details {
    grid-column: 2;
    line-height: 1.35;
  }
  summary {
    color: var(--ink-2);
    cursor: pointer;
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>
