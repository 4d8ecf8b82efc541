<script lang="ts">
  import { untrack } from 'svelte';
  import { m } from '#messages';
  import Term from '#client/ui/parts/Term.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import { encounteredRules } from './rule-cards.ts';
  import type { PlayerGame } from '../player-game.ts';
  import { ruleExplanation } from '#client/ui/words/explanations.ts';

  /** The rule card of a lesson. It shows only the rules that the player has met so far. */
  let { play }: { play: PlayerGame } = $props();

  const met = $derived(encounteredRules(play.view));
  /** The rules that had been shown before the card was opened. */
  const before = progress.kept.rules;

  $effect(() => {
    const ids = met.flatMap((rule) => rule.ids);
    untrack(() => progress.showed(ids));
  });
</script>

{#if met.length === 0}<p>{m.lesson_rules_none()}</p>{/if}
<ul class="stack-2">
  {#each met as { ids, name, term, words } (ids[0])}
    <li>
      <h3 class="heading-3">
        {name()}{#if term !== undefined}<Term of={term()} />{/if}
        {#if !before.includes(ids[0])}<span class="chip">{m.lesson_new()}</span>{/if}
      </h3>
      <p>{words(play.view)}</p>
      <details class="muted small">
        <summary class="tap-line">{m.letter_why()}</summary>
        <p>{ruleExplanation(ids[0], 'why')}</p>
      </details>
    </li>
  {/each}
</ul>

<style>
  li p {
    line-height: 1.4;
  }
  summary {
    text-decoration: underline;
    text-underline-offset: 3px;
    cursor: pointer;
  }
</style>
