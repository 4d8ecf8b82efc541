<script lang="ts">
  import type { GameEvent } from '../../../../../shared/engine/game/events.ts';
  import FactList from '../../../../replay/viewer/FactList.svelte';
  import { castHere } from '../../../../ui/parts/cast.ts';
  import { countMistakes } from '../../../../replay/viewer/story.ts';
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import type { FullSession } from '../../../../replay/viewer/open-session.ts';
  import { ReplayedGame } from '../../../../replay/viewer/game.svelte.ts';
  import { wordsOf } from '../../../../replay/viewer/track.ts';
  import words from '../../words/words.ts';
  import { indexOf } from '../../replayed-session.ts';
  import { firstDifference, type Side } from './first-difference.ts';

  /** Compares two games with the same beginning: the verdict on each, and their first difference. */
  let { parent, fork }: { parent: FullSession; fork: FullSession } = $props();

  const uid = $props.id();
  const cast = castHere();

  const sides = $derived([
    { key: 'before', name: m.fork_before(), judged: new ReplayedGame(parent) },
    { key: 'now', name: m.fork_now(), judged: new ReplayedGame(fork) },
  ]);
  const parting = $derived(firstDifference(indexOf(parent), indexOf(fork)));

  function sideWords(side: Side | null): string {
    if (side === null) return m.fork_parts_over();
    return m.fork_parts_at({ seq: side.event.seq, words: wordsOf(words, side.event as GameEvent, side.find) });
  }
</script>

<div class="two">
  {#each sides as { key, name, judged } (key)}
    {@const story = judged.story(cast)}
    <section class="stack-2" aria-labelledby="{uid}-{key}">
      <h3 class="heading-3" id="{uid}-{key}">{name}</h3>
      {#if story !== null}
        <p class="bold" class:fault-text={story.upset === 'broken'}>{story.headline.words}</p>
        <p>{m.verdict_mistakes({ count: countMistakes(story.charges) })}</p>
        <FactList facts={story.facts} />
      {:else if judged.failed}
        <p role="alert">{m.fork_failed()}</p>
      {:else}
        <p class="eyebrow" role="status">{m.judging_short()}</p>
      {/if}
    </section>
  {/each}
</div>
<h3 class="heading-3" id="{uid}-parts">{m.fork_parts()}</h3>
{#if parting === null}
  <p>{m.fork_parts_none()}</p>
{:else}
  <dl aria-labelledby="{uid}-parts">
    <dt class="bold">{m.fork_before()}</dt>
    <dd>{sideWords(parting[0])}</dd>
    <dt class="bold">{m.fork_now()}</dt>
    <dd>{sideWords(parting[1])}</dd>
  </dl>
{/if}

<style>
  .two {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr));
    gap: var(--s-4) var(--s-6);
    min-width: 0;
  }
  section {
    align-content: start;
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s-1) var(--s-4);
  }
</style>
