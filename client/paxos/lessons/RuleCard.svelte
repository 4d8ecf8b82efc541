<script lang="ts">
  import type { RuleId } from '../../../shared/protocols.ts';
  import { pseudocode } from '../../browser/pseudocode.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Term from '../../parts/Term.svelte';
  import { seatLabel } from '../../words/judge.ts';
  import Dialog from '../../parts/Dialog.svelte';
  import Fold from '../../parts/Fold.svelte';
  import Icon from '../../parts/Icon.svelte';
  import GlossaryTable from '../../lessons/GlossaryTable.svelte';
  import { progress } from '../../lessons/progress.svelte.ts';
  import { rulesOf } from './rule-cards.ts';
  import type { PlayerGame } from '../player-game.ts';

  /** The rule card of this seat. It shows only the rules that the player has met so far. */
  let { play }: { play: PlayerGame } = $props();

  const met = $derived(rulesOf(play).filter(({ isMet }) => isMet(play.view)));
  const fresh = $derived(met.filter(({ ids }) => !progress.hasShown(ids[0])));

  /** The rules that had been shown before the card was opened; null while it is closed. */
  let before = $state.raw<readonly RuleId[] | null>(null);

  function show(): void {
    before = progress.kept.rules;
  }

  function close(): void {
    before = null;
    progress.showed(met.flatMap(({ ids }) => ids));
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
      names: fresh.map(({ name }) => name()).join(m.list_comma()),
    })}{/if}
</p>
{#if before !== null}
  <Dialog title={m.lesson_rules_of({ who: seatLabel(play.seat) })} close={m.lesson_close()} onclose={close} low>
    {#if met.length === 0}<p>{m.lesson_rules_none()}</p>{/if}
    <ul class="stack-2">
      {#each met as { ids, name, term, words } (ids[0])}
        <li>
          <h3>
            {name()}{#if term !== undefined}<Term of={term} />{/if}
            {#if !before.includes(ids[0])}<span class="chip">{m.lesson_new()}</span>{/if}
          </h3>
          <p>{words(play.view)}</p>
          <details class="muted">
            <summary class="tap-line">{m.letter_why()}</summary>
            <p>{m[`rule_${ids[0]}_why` as const]()}</p>
          </details>
        </li>
      {/each}
    </ul>
    {#if play.header.level !== 'exam' && play.header.letters !== 'announcements'}
      <label class="option tap-line">
        <input class="small-tick-box" type="checkbox" bind:checked={pseudocode.shown} />{m.line_show()}
      </label>
    {/if}
    <Fold heading={m.glossary_title()}><GlossaryTable /></Fold>
  </Dialog>
{/if}

<style>
  h3 {
    font: 700 var(--text-3) / 1.3 var(--font-display);
  }
  li p {
    line-height: 1.4;
  }
  details {
    font-size: var(--text-1);
  }
  summary {
    text-decoration: underline;
    text-underline-offset: 3px;
    cursor: pointer;
  }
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
