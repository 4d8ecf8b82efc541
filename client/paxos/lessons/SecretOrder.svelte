<script lang="ts">
  import type { PlayerView } from '../../../shared/paxos/play/view.ts';
  import type { RuleId } from '../../../shared/paxos/rules.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import { secretWords } from './secret-words.ts';

  /** Shows a secret order, which only one seat receives. */
  let { rule, view, isOpened }: { rule: RuleId; view: PlayerView; isOpened: (id: string) => boolean } = $props();
</script>

<div role="note" aria-label={m.lesson_secret()}>
  <details>
    <summary class="tap-line">
      <Icon name="eye" />{secretWords(rule, view, isOpened)}
    </summary>
    <p>{m[`rule_${rule}_done` as const]()}</p>
    <p>{m.lesson_secret_rule({ name: m[`rule_${rule}_name` as const]() })}</p>
    <p>{m.lesson_secret_words()}</p>
  </details>
</div>

<style>
  div {
    padding: 0 var(--s-3);
    border-left: 4px solid var(--violation);
    border-radius: 0 var(--r-paper) var(--r-paper) 0;
    background: var(--violation-soft);
    font-size: 1rem;
    line-height: 1.3;
  }
  summary {
    gap: var(--s-2);
    width: 100%;
    cursor: pointer;
  }
  summary > :global(.icon) {
    color: var(--violation);
  }
  p {
    padding-bottom: var(--s-2);
  }
</style>
