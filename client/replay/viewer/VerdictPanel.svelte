<script lang="ts">
  import { saveText } from '../../platform/browser/save-file.ts';
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { sentences } from '../../ui/words/text.ts';
  import ChargeList from './ChargeList.svelte';
  import FactList from './FactList.svelte';
  import type { ReplayedGame } from './game.svelte.ts';
  import { countMistakes } from './summary.ts';

  let { game }: { game: ReplayedGame } = $props();

  const cast = useCast();
  const { verdict, followsPlan } = $derived(game);
  const summary = $derived(game.summary(cast));
</script>

{#if summary !== null && verdict !== null}
  <p class="breaks">
    {#if game.isOpen && summary.upset !== 'broken'}
      {m.line_verdict_open()}
    {:else}
      {sentences([followsPlan && m.replay_plan_followed(), ...summary.cause.map(cast.sentence)])}
    {/if}
  </p>
  {#if followsPlan || !game.isPlain(cast)}<FactList facts={summary.facts} />{/if}
  {#if !followsPlan && !game.isPlain(cast)}
    <section class="stack-3 ruled">
      <h3 class="heading-3-tight">{m.verdict_mistakes({ count: countMistakes(summary.charges) })}</h3>
      <ChargeList charges={summary.charges} />
    </section>
    <p>
      <button class="button" onclick={() => saveText(`${verdict.record}.verdict.json`, JSON.stringify(verdict))}>
        <Icon name="save" />{m.save_verdict()}
      </button>
    </p>
  {/if}
{/if}
