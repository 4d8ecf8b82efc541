<script lang="ts">
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import Card from '../../ui/board/Card.svelte';
  import FogBoard from '../../ui/board/FogBoard.svelte';
  import type { Pin } from '../../ui/board/pieces.ts';
  import Notebook from '../../ui/board/Notebook.svelte';
  import Slip from '../../ui/board/Slip.svelte';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Badge from '../../ui/parts/Badge.svelte';
  import { castHere } from '../../ui/parts/cast.ts';
  import { listed, sentences } from '../../ui/words/text.ts';
  import type { Entry, Picture } from './presenter.ts';
  import { faceWords } from './words.ts';

  /** A position on the board. Received letters hang under their senders, and the seat's own lie on its desk. */
  let { picture }: { picture: Picture } = $props();

  const cast = castHere();

  const { seat, far, down = [], setting, story, partial = false, aside = [], open, notebook } = $derived(picture);

  const isPinned = ({ from }: Entry): boolean => from !== undefined && far.includes(from);

  function wayOf({ from, to }: Entry): string {
    if (from !== undefined) return m.question_from({ who: cast.label(from) });
    if (to === undefined) return '';
    const isToAll = to.length > 1 && far.every((one) => to.includes(one));
    return isToAll ? m.question_to_all() : m.question_to({ who: listed(to.map(cast.label)) });
  }

  /** Cards are spread over the board, so each says where it comes in the story. */
  function cardOf(entry: Entry): Pin {
    const order = story.indexOf(entry) + 1;
    const caption = [story.length > 1 ? m.question_order({ order }) : '', isPinned(entry) ? '' : wayOf(entry)];
    const { title, detail, burnt = false } = entry;
    return {
      key: `${order}`,
      title,
      detail,
      caption: caption.filter(Boolean).join(' · '),
      look: burnt ? 'burnt' : 'letter',
    };
  }

  const pins = (from: Seat): readonly Pin[] =>
    story
      .filter((entry) => entry.from === from)
      .map(cardOf)
      .toReversed();
</script>

<div class="position">
  <!-- Screen readers get the story in order, instead of camp by camp. -->
  <div class="hidden">
    <p>{sentences(setting)}</p>
    {#if story.length > 0}
      <ol>
        {#each story as entry, index (index)}<li>{wayOf(entry)} {faceWords(entry)}</li>{/each}
      </ol>
    {/if}
    {#each aside as card, index (index)}<p>{card.caption} {faceWords(card)}</p>{/each}
    {#if open !== null}<p>{open.words}</p>{/if}
    {#if notebook !== null}<p>{faceWords({ title: '', notebook })}</p>{/if}
  </div>
  <div aria-hidden="true">
    <div><FogBoard {seat} {far} {down} {pins} {partial} /></div>
    <div class="near stack-1">
      <p class="row-2 small">
        <Badge {seat} />
        <span>
          {#each setting as sentence (sentence)}<span class="sentence">{sentence}</span>{/each}
        </span>
      </p>
      <div class="cards">
        {#each story.filter((entry) => !isPinned(entry)).map(cardOf) as { key, ...card } (key)}<Card {...card} />{/each}
        {#each aside as card, index (index)}<Card {...card} />{/each}
      </div>
      <div class="papers">
        {#if open !== null}<Slip {...open} />{/if}
        {#if notebook !== null}<Notebook lines={notebook} />{/if}
      </div>
    </div>
  </div>
</div>

<style>
  .position {
    --valley-height: 3rem;
    position: relative;
    min-width: 0;
    max-width: 44rem;
    border: 1px solid var(--edge);
    border-radius: var(--r-paper);
    background: var(--paper);
    font-size: var(--text-2);
    break-inside: avoid;
  }
  /* Five camps need the page's margins too. */
  @media (max-width: 26rem) {
    .position {
      margin-inline: -0.5rem;
    }
  }
  .near {
    padding: var(--s-1);
  }
  .near > p {
    padding-right: var(--s-1);
  }
  p,
  .sentence {
    line-height: 1.25;
  }
  .sentence:not(:last-child, :lang(zh))::after {
    content: ' ';
  }
  .cards,
  .papers {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: var(--s-1);
  }
  .papers > :global(*) {
    flex: 1 1 0;
  }
  .near > div:not(:has(*)) {
    display: none;
  }
</style>
