<script lang="ts">
  import Card from '../../ui/board/Card.svelte';
  import Notebook from '../../ui/board/Notebook.svelte';
  import OpenLetter from '../../ui/board/OpenLetter.svelte';
  import { m } from '#messages';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import { capitalised, listed, sentences } from '../../ui/words/text.ts';
  import type { PictureEvent, QuestionPicture } from './presenter.ts';

  /** What a seat has seen: its letters in order, the one that waits for an answer, and its notebook. */
  let { picture }: { picture: QuestionPicture } = $props();

  const cast = useCast();

  const { seat, far, setting, events, aside = [], open, notebook } = $derived(picture);
  const past = $derived(open === null ? events : events.slice(0, -1));

  function wayOf({ from, to }: PictureEvent): string {
    if (from !== undefined) return m.question_from({ who: cast.label(from) });
    if (to === undefined) return '';
    const isToAll = to.length > 1 && far.every((one) => to.includes(one));
    return isToAll ? m.question_to_all() : m.question_to({ who: listed(to.map(cast.label)) });
  }
</script>

<div class="position stack-2 one-column">
  <p class="row-2"><Badge {seat} /><span>{sentences(setting)}</span></p>
  {#if past.length > 0}
    <ol>
      {#each past as entry, index (index)}
        <li class={{ received: entry.from !== undefined }}>
          <span class="number muted" aria-hidden="true">{index + 1}</span>
          {#if wayOf(entry) !== ''}<span class="way">{capitalised(wayOf(entry))}</span>{/if}
          <span class="face">
            <b class={{ struck: entry.burnt }}>{entry.title}</b> <span class="detail">{entry.detail}</span>
          </span>
        </li>
      {/each}
    </ol>
  {/if}
  {#if open !== null || notebook !== null}
    <div class="papers line-1">
      {#if open !== null}<OpenLetter {...open} />{/if}
      {#if notebook !== null}<Notebook lines={notebook} />{/if}
    </div>
  {/if}
  {#if aside.length > 0}
    <div class="cards line-1">
      {#each aside as card, index (index)}<Card {...card} />{/each}
    </div>
  {/if}
</div>

<style>
  .position {
    position: relative;
    max-width: 44rem;
    font-size: var(--text-2);
    line-height: 1.25;
    break-inside: avoid;
  }
  ol {
    display: grid;
    gap: 2px;
  }
  li {
    display: flex;
    align-items: baseline;
    gap: var(--s-2);
    padding: 2px var(--s-2) 2px var(--s-1);
    border: 1px solid transparent;
    border-radius: var(--r-paper);
  }
  /* A letter that has arrived lies on the desk as paper. */
  .received {
    border-color: var(--edge);
    background: var(--slip);
  }
  .number {
    flex: none;
    width: 1.1em;
    font-size: var(--text-1);
    text-align: end;
  }
  .way {
    flex: none;
    width: 7.4em;
  }
  .face {
    min-width: 0;
  }
  .detail {
    display: inline-block;
  }
  .cards,
  .papers {
    align-items: stretch;
    justify-content: center;
  }
  .papers > :global(*) {
    flex: 1 1 0;
  }
</style>
