<script lang="ts">
  import type { RuleId } from '../../shared/paxos/rules.ts';
  import { m } from '../i18n/generated/messages.js';
  import { seatLabel } from '../words/judge.ts';
  import Dialog from '../parts/Dialog.svelte';
  import Fold from '../parts/Fold.svelte';
  import Icon from '../parts/Icon.svelte';
  import type { PlayerGame } from '../play/player-game.svelte.ts';
  import GlossaryTable from './GlossaryTable.svelte';
  import { progress } from './progress.svelte.ts';
  import { neededRules, rulesOf } from './rule-cards.ts';
  import RuleLines from './RuleLines.svelte';

  /** The rule card of this seat. It shows the rules needed so far, and the rest on request. */
  let { play }: { play: PlayerGame } = $props();

  const needed = $derived(neededRules(play.view));
  const fresh = $derived(needed.filter((rule) => !progress.hasShown(rule)));
  const later = $derived(rulesOf(play.view).filter((rule) => !needed.includes(rule)));

  /** The rules that had been shown before the card was opened; null while it is closed. */
  let before = $state.raw<readonly RuleId[] | null>(null);

  function show(): void {
    before = progress.kept.rules;
  }

  function close(): void {
    before = null;
    progress.showed(needed);
  }
</script>

<button
  class="button"
  class:fresh={fresh.length > 0}
  aria-label={fresh.length > 0 ? m.lesson_rules_new({ count: fresh.length }) : undefined}
  onclick={show}
>
  <Icon name="rules" />{m.lesson_rules()}{#if fresh.length > 0}<b></b>{/if}
</button>
<p class="hidden" role="status">
  {#if fresh.length > 0}{m.lesson_rules_news({
      rules: fresh.map((rule) => m[`rule_${rule}_name` as const]()).join(m.list_comma()),
    })}{/if}
</p>
{#if before !== null}
  <Dialog title={m.lesson_rules_of({ who: seatLabel(play.seat) })} close={m.lesson_close()} onclose={close}>
    {#if needed.length === 0}<p>{m.lesson_rules_none()}</p>{/if}
    <RuleLines
      rules={needed}
      fresh={needed.filter((rule) => !before?.includes(rule))}
      officer={{ seat: play.seat, armies: play.header.armies }}
    />
    {#if later.length > 0}
      <Fold heading={m.lesson_rules_later({ count: later.length })}><RuleLines rules={later} /></Fold>
    {/if}
    <Fold heading={m.glossary_title()}><GlossaryTable /></Fold>
  </Dialog>
{/if}

<style>
  .fresh {
    border-color: var(--army-3);
    background: var(--army-3-soft);
  }
  /* A dot marks new rules. A count would only add pressure. */
  b {
    width: 0.6rem;
    height: 0.6rem;
    border-radius: var(--r-round);
    background: var(--army-3);
  }
</style>
