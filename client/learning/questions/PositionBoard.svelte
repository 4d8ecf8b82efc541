<script lang="ts">
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import type { PosedQuestion } from '../../../shared/learning/questions/question.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import Card from '../../ui/board/Card.svelte';
  import FogBoard from '../../ui/board/FogBoard.svelte';
  import type { PinnedCard } from '../../ui/board/pieces.ts';
  import Notebook from '../../ui/board/Notebook.svelte';
  import Slip from '../../ui/board/Slip.svelte';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import { listed, sentences } from '../../ui/words/text.ts';
  import type { PictureEvent, QuestionPicture } from './presenter.ts';
  import { presenterOf } from './words.ts';

  /**
   * What a seat has seen. The letters of a `question` are drawn on its protocol's table, if it has one. Otherwise the
   * board shows each sender's latest, and a list has them all in order.
   */
  let { picture, question }: { picture: QuestionPicture; question?: PosedQuestion | undefined } = $props();

  const cast = useCast();
  const protocols = offeredProtocols();

  const { seat, far, down = [], setting, story, partial = false, aside = [], open, notebook } = $derived(picture);
  const Table = $derived(question && presenterOf(protocols, question.concept)?.Table);
  const isListed = $derived(!Table && (story.length > 1 || story.some(({ from }) => from === undefined)));
  const loose = $derived(Table ? story.filter(({ isLoose }) => isLoose) : []);

  function wayOf({ from, to }: PictureEvent): string {
    if (from !== undefined) return m.question_from({ who: cast.label(from) });
    if (to === undefined) return '';
    const isToAll = to.length > 1 && far.every((one) => to.includes(one));
    return isToAll ? m.question_to_all() : m.question_to({ who: listed(to.map(cast.label)) });
  }

  function pins(sender: Seat): readonly PinnedCard[] {
    const latest = story.filter(({ from }) => from === sender).slice(-1);
    return latest.map(({ title, detail, burnt }) => ({ key: '', title, detail, look: burnt ? 'burnt' : 'letter' }));
  }
</script>

<div class="position stack-1 one-column">
  <p class="row-2 small">
    <Badge {seat} /><span>{sentences(setting)}</span>
  </p>
  <!-- Screen readers get the list, which says the same in order. -->
  <div aria-hidden="true">
    {#if Table && question}<Table {question} />{:else}<FogBoard {seat} {far} {down} {pins} {partial} />{/if}
  </div>
  {#if story.length > 0}
    <ol class:hidden={!isListed}>
      {#each story as entry, index (index)}
        <li>
          <span class="muted">{wayOf(entry)}</span> <b class:struck={entry.burnt}>{entry.title}</b>
          {entry.detail}
        </li>
      {/each}
    </ol>
  {/if}
  <div class="cards line-1">
    {#each loose as entry, index (index)}<Card
        title={entry.title}
        detail={entry.detail}
        caption={wayOf(entry)}
      />{/each}
    {#each aside as card, index (index)}<Card {...card} />{/each}
  </div>
  <div class="papers line-1">
    {#if open !== null}<Slip {...open} />{/if}
    {#if notebook !== null}<Notebook lines={notebook} />{/if}
  </div>
</div>

<style>
  .position {
    --valley-height: 3rem;
    position: relative;
    max-width: 44rem;
    font-size: var(--text-2);
    break-inside: avoid;
  }
  /* Five camps need more width, so the board extends into the page's margins. */
  @media (max-width: 36rem) {
    .position {
      margin-inline: -0.5rem;
    }
  }
  p {
    line-height: 1.25;
  }
  ol {
    padding-left: 2em;
    list-style: decimal;
    line-height: 1.35;
  }
  li > span {
    display: inline-block;
    min-width: 7.5em;
  }
  .cards,
  .papers {
    align-items: stretch;
    justify-content: center;
  }
  .papers > :global(*) {
    flex: 1 1 0;
  }
  .position > div:not(:has(*)) {
    display: none;
  }
</style>
