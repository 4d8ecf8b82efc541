<script lang="ts">
  import type { Verdict } from '../../../shared/two-phase-commit/judge.ts';
  import VerdictLayout from '../../judge/VerdictLayout.svelte';
  import { namedCast } from '../../words/named-cast.ts';
  import { castHere } from '../../parts/cast.ts';
  import { cast as ownCast } from '../cast.ts';
  import words from '../words.ts';
  import Decisions from './Decisions.svelte';
  import { storyOf } from './story.ts';
  import type { VerdictProps } from '../../judge/verdict-props.ts';

  let { verdict, under, own = null }: VerdictProps<Verdict> = $props();

  const here = castHere();
  const cast = $derived(namedCast(ownCast, here.names));
  const { headline, cause } = $derived(storyOf(verdict, null, { cast, seat: null, red: null }));
</script>

<VerdictLayout {verdict} meaning={words.meaning(verdict)} {under} {own}>
  <div class="sheet stack-2 readable">
    <p class="heading-4" class:fault-text={verdict.outcome === 'broken'}>{headline.words}</p>
    {#each cause as sentence (sentence)}<p>{cast.sentence(sentence)}</p>{/each}
    <Decisions {verdict} />
  </div>
</VerdictLayout>

<style>
  .sheet {
    padding: var(--s-3) 0;
  }
</style>
