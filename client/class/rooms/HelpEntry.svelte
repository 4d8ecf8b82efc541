<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { offeredProtocols } from '../../protocol.ts';
  import { formatGameTime } from '../../ui/words/events.ts';
  import { capitalised } from '../../ui/words/text.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import { hidden } from '../model/hidden.svelte.ts';
  import HelpActions from './HelpActions.svelte';
  import NeedChip from './NeedChip.svelte';
  import { coverIn, needOf, type Person } from './people.ts';
  import {
    doingWords,
    missedWords,
    mistakeWords,
    questionWords,
    shownName,
    troubleWords,
    weakSpotWords,
  } from './people-words.ts';
  import type { RoomCardModel } from './room-card-model.svelte.ts';

  /** A student in "Go and see". Closed, it says what is wrong. Open, it also shows what they see, and how to help. */
  interface Props {
    model: ClassModel;
    one: Person;
    /** Their room, while it plays. */
    card: RoomCardModel | undefined;
    board: Snippet<[Person]> | undefined;
    isOpen: boolean;
    ontoggle: () => void;
    onact: () => void;
    onroom: (code: string) => void;
  }
  let { model, one, card, board, isOpen, ontoggle, onact, onroom }: Props = $props();

  const uid = $props.id();
  const protocols = offeredProtocols();

  const { seat, trouble, struggle } = $derived(one);
  const name = $derived(shownName(one));
  const need = $derived(needOf(one));
  const mistake = $derived(mistakeWords(one));
  const weakSpot = $derived(struggle === null ? '' : weakSpotWords(protocols, struggle));
  const cover = $derived(card ? coverIn(one, card) : null);
  const lead = $derived.by(() => {
    if (trouble !== null) return troubleWords(card?.protocol, trouble);
    if (need === 'mistaken') return mistake;
    if (struggle !== null) return weakSpot || missedWords(struggle);
    return (card && capitalised(doingWords(card.protocol, one))) || m.people_fine();
  });

  function nameAt(other: Seat): string {
    return card?.view?.seats.find((at) => at.seat === other)?.name ?? card?.protocol.cast.label(other) ?? '';
  }
  const sights = $derived(card && seat !== null && !hidden.outcomes ? card.sights(seat, nameAt) : []);
  const question = $derived.by(() => {
    if (hidden.outcomes || trouble?.kind === 'away') return '';
    if (trouble?.kind === 'puzzle') return m.people_ask_puzzle();
    return card ? questionWords(card.protocol, one, card.summary?.tasks.find((at) => at.seat === seat)?.todo) : '';
  });
</script>

<li class="stack-2" class:open={isOpen} aria-labelledby={uid}>
  <div class="head">
    <button class="bare-button" aria-expanded={isOpen} onclick={ontoggle}>
      <bdi class="heading-3 breaks" id={uid}>{name}</bdi>
      {#if card !== undefined}
        {@const { number, protocol } = card}
        <span class="small muted">
          {seat === null ? m.board_room({ number }) : m.people_where({ number, who: protocol.cast.label(seat) })}
        </span>
      {/if}
    </button>
    {#if need !== null}<NeedChip {need} {trouble} />{/if}
    <p class="small full-row">
      {lead}
      {#if one.hasHadHint}<b class="cover">{m.people_hinted()}</b>{/if}
      {#if cover !== null}<span class="cover muted">{m.people_cover_in({ time: formatGameTime(cover) })}</span>{/if}
    </p>
  </div>
  {#if isOpen}
    {#if mistake !== '' && mistake !== lead}
      <p class="small">
        {#if one.broken.length > 0}<b>{m.people_last_mistake()}</b>{/if}
        {mistake}
        {#if one.hasRecovered}{m.people_recovered()}{/if}
      </p>
    {/if}
    {#if struggle !== null}
      {#each [weakSpot, missedWords(struggle)].filter((words) => words !== '' && words !== lead) as words (words)}
        <p class="small muted">{words}</p>
      {/each}
    {/if}
    {#if sights.length > 0 || (board && !hidden.outcomes)}
      <div class="sees stack-1" role="group" aria-labelledby="{uid}-sees">
        <p class="small muted breaks" id="{uid}-sees">{m.people_sees({ name })}</p>
        {#if board}{@render board(one)}{:else}
          <dl>
            {#each sights as { label, lines } (label)}
              <div class="slip breaks">
                <dt class="small muted">{label}</dt>
                {#each lines as line, i (i)}<dd>{line}</dd>{/each}
              </div>
            {/each}
          </dl>
        {/if}
      </div>
    {/if}
    {#if card !== undefined || (board !== undefined && !one.hasSolved)}
      <HelpActions {model} {one} {name} {question} {card} {onact} {onroom} />
    {/if}
  {/if}
</li>

<style>
  li {
    padding: var(--s-2) var(--s-3);
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--raised);
  }
  li:not(.open):hover {
    background: var(--sunk);
  }
  .open {
    padding-bottom: var(--s-3);
    border-color: var(--action);
    box-shadow: 0 0 0 1px var(--action);
  }
  .head {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    gap: 2px var(--s-1);
  }
  button {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--s-2);
    min-height: 1.6rem;
    padding: 0;
    text-align: start;
  }
  /* The whole head opens the entry. */
  button::after {
    content: '';
    position: absolute;
    inset: calc(-1 * var(--s-2)) calc(-1 * var(--s-3));
  }
  .cover {
    white-space: nowrap;
  }
  .sees {
    padding: var(--s-1) var(--s-2) var(--s-2);
    border-radius: var(--r-control);
    background: var(--sunk);
  }
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-1);
  }
  .slip {
    flex: 1 1 auto;
    padding: var(--s-1) var(--s-2);
    box-shadow: var(--lift-1);
  }
  dd {
    font: 700 var(--text-2) / 1.25 var(--font-display);
  }
</style>
