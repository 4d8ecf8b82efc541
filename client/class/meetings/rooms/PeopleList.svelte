<script lang="ts">
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import Badge from '#client/ui/parts/Badge.svelte';
  import NeedChip from './NeedChip.svelte';
  import { helpNeedOf, type PersonInRoom } from './people.ts';
  import { hintWords, statusWords } from './people-words.ts';
  import { shownName } from '../../people/student-names.ts';
  import type { RoomCardModel } from './room-card-model.svelte.ts';

  interface Props {
    people: readonly PersonInRoom[];
    /** Their rooms, while those play. */
    cards: readonly RoomCardModel[];
    /** True if the students are all in one room, so their seats are shown instead of its number. */
    isRoom?: boolean;
    onpick: (student: string) => void;
  }
  let { people, cards, isRoom = false, onpick }: Props = $props();

  const uid = $props.id();
  const protocols = offeredProtocols();
</script>

<ul>
  {#each people as one, i (one.student)}
    {const card = $derived(cards.find(({ code }) => code === one.room?.code))}
    {const need = $derived(helpNeedOf(one))}
    <li aria-labelledby="{uid}-{i}">
      <button class="bare-button" aria-haspopup="dialog" onclick={() => onpick(one.student)}>
        <span class="name breaks">
          {#if isRoom && one.seat !== null}<Badge seat={one.seat} />{/if}
          <bdi class="bold" id="{uid}-{i}">{shownName(one)}</bdi>
          {#if card && !isRoom}<span class="where small muted">{m.board_room({ number: card.number })}</span>{/if}
        </span>
        {#if need !== null}<NeedChip {need} trouble={one.trouble} />{/if}
        <span class="small full-row">{statusWords(protocols, card?.protocol, one)}</span>
        {#if one.sinceHint !== null}<b class="small full-row">{hintWords(one)}</b>{/if}
      </button>
    </li>
  {/each}
</ul>

<style>
  ul {
    border: 1px solid var(--edge);
    border-radius: var(--r-control);
    background: var(--raised);
  }
  li + li {
    border-top: 1px solid var(--edge);
  }
  button {
    --chip: 1.375rem;
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    column-gap: var(--s-1);
    width: 100%;
    padding: var(--s-1) var(--s-2);
    outline-offset: -3px;
    text-align: start;
  }
  button:hover {
    background: var(--sunk);
  }
  button :is(span, b) {
    line-height: 1.25;
  }
  .name :global(.badge) {
    width: 1.25rem;
    height: 1.25rem;
    vertical-align: -0.25rem;
  }
  .where {
    white-space: nowrap;
  }
</style>
