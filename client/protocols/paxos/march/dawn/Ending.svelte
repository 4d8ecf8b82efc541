<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { atFort } from '#shared/protocols/paxos/march/header.ts';
  import CreditList from '#client/game/dawn/CreditList.svelte';
  import EndingColumns from '#client/game/dawn/EndingColumns.svelte';
  import OwnMistake from '#client/game/dawn/OwnMistake.svelte';
  import ResultHeader from '#client/game/dawn/ResultHeader.svelte';
  import TeamStars from '#client/game/dawn/TeamStars.svelte';
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Road from '../Road.svelte';
  import { withStars } from '../tiles.ts';
  import FortSheet from './FortSheet.svelte';
  import LongLetters from './LongLetters.svelte';
  import NearMiss from './NearMiss.svelte';
  import type { NightSummary } from './summary.ts';
  import { sentenceGap, sentences } from '#client/ui/words/text.ts';

  /** The result of a night: how far the army got, why it stopped, and who did what. */
  interface Props {
    summary: NightSummary;
    onopen?: ((fort: number) => void) | undefined;
    /** True if embedded in a page that has its own heading. */
    within?: boolean;
    /** True after the last night. The finale is then shown before the night's own result. */
    isLast?: boolean;
    children?: Snippet;
  }
  let { summary, onopen, within = false, isLast = false, children }: Props = $props();

  let selected = $state<number | null>(null);
  const { treason, longLetters, namesMultiPaxos, nearMiss } = $derived(summary);
  const mistakes = $derived(summary.charges.filter(({ kind }) => kind === 'mistake'));

  /** Closes the sheet and waits a tick, so that it first returns the focus to its fort. */
  async function open(fort: number): Promise<void> {
    selected = null;
    await tick();
    onopen?.(fort);
  }
</script>

{#if treason}
  <section class={['treason card stack-2 breaks', { won: treason.won }]}>
    <h2 class="heading-4 row-2"><Badge seat={treason.seat} />{treason.title}</h2>
    {#each treason.acts as { icon, words }, i (i)}
      <p class="row-2 small"><Icon name={icon} />{words}</p>
    {/each}
    <p class="small">{treason.trial}</p>
    <p><b>{treason.result}</b></p>
    <p class="muted small">{treason.lesson}</p>
  </section>
{/if}
<EndingColumns>
  {#if isLast}{@render children?.()}{/if}
  <div class="stack-3">
    {#if within}
      <h2 class="heading-5 breaks">{summary.headline.words}</h2>
    {:else}
      <ResultHeader headline={summary.headline} />
    {/if}
    <OwnMistake words={summary.ownMistake} />
    {#if summary.bots}
      <p class="row-2 bold"><Icon name="bot" />{summary.bots}</p>
    {/if}
    {#if namesMultiPaxos}<LongLetters summary={longLetters} explains />{/if}
    <div>
      <Road
        label={m.fort_all()}
        tiles={withStars(
          summary.forts.map(({ tile }) => tile),
          summary.goals,
          summary.taken,
        )}
        run={summary.taken}
        onselect={(fort: number) => (selected = fort)}
        opens
      />
      <p class="muted small screen-only">{m.march_dawn_tap()}</p>
    </div>
    <p class="cause breaks"><b>{summary.halt}</b>{sentenceGap()}{sentences(summary.why)}</p>
    {#each summary.footnotes as words (words)}<p class="muted small">{words}</p>{/each}
    {#if longLetters && !namesMultiPaxos}<LongLetters summary={longLetters} explains={false} />{/if}
    <TeamStars stars={summary.stars} />
    <!-- A single mistake needs no list, because the third star's text describes it. -->
    {#if mistakes.length > 1}
      <h3 class="heading-3">{m.march_dawn_mistakes()}</h3>
      <ul class="mistakes stack-1 small">
        {#each mistakes as { words, isOwn, seqs }, i (i)}
          <li class={['breaks', { bold: isOwn }]}>
            {words}{sentenceGap()}{seqs.length > 1 ? m.verdict_repeated({ count: seqs.length }) : ''}
          </li>
        {/each}
      </ul>
    {/if}
    {#if nearMiss}<NearMiss summary={nearMiss} />{/if}
    <CreditList credits={summary.credits} />
  </div>
  {#if !isLast}{@render children?.()}{/if}
</EndingColumns>
{#if selected !== null}
  {const fort = $derived(selected)}
  <FortSheet
    fort={atFort(summary.forts, fort)}
    onopen={onopen && (() => void open(fort))}
    onclose={() => (selected = null)}
  />
{/if}

<style>
  .treason {
    margin-bottom: var(--s-4);
    padding: var(--s-3);
    line-height: 1.3;
  }
  .won,
  .mistakes {
    padding-left: var(--s-3);
    border-left: 4px solid var(--violation);
  }
</style>
