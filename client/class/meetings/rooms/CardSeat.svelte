<script lang="ts">
  import type { SeatView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { formatGameTime } from '#client/ui/words/events.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import NeedChip from './NeedChip.svelte';
  import { helpNeedOf, type PersonInRoom } from './people.ts';
  import { NEED_WORDS } from './people-words.ts';
  import type { CardSize, RoomCardModel } from './room-card-model.svelte.ts';
  import { seatWords } from './seat-options.ts';

  interface Props {
    card: RoomCardModel;
    place: SeatView;
    /** Undefined for a bot's seat, and for a student whom this teacher may not see. */
    person: PersonInRoom | undefined;
    size: CardSize;
    onpick: (student: string) => void;
  }
  let { card, place, person, size, onpick }: Props = $props();

  /** A seat shows a timer only after this long, which is more than most moves take. */
  const SLOW_MS = 25_000;

  const { seat, bot, member, here, program } = $derived(place);
  const isCompact = $derived(size === 'compact');
  const isLarge = $derived(size === 'large');
  const { cast } = $derived(card.protocol);
  const name = $derived(hidden.names ? cast.role(seat) : (place.name ?? m.room_nameless()));
  const isAway = $derived(member !== null && !here);
  const isBot = $derived(bot || (member === null && card.summary?.phase === 'lobby'));
  const need = $derived(person && (person.trouble ?? person.hand) !== null ? helpNeedOf(person) : null);
  const hasErred = $derived(!hidden.outcomes && card.summary?.slips.some((one) => one.seat === seat) === true);
  const holding = $derived(
    isCompact || hidden.outcomes || card.summary?.phase === 'lobby' ? undefined : card.holding(seat),
  );
  const task = $derived(card.summary?.tasks.find((one) => one.seat === seat && !one.mayWait));
  const label = $derived(
    seatWords(cast, { ...place, name }, card.summary?.phase !== 'lobby') + (hasErred ? m.board_seat_broke() : ''),
  );
</script>

<svelte:element
  this={person ? 'button' : 'div'}
  class={['seat', holding?.look, isCompact && need, { compact: isCompact, away: isAway, quiet: isBot, due: task }]}
  title={label}
  {...person && { 'aria-haspopup': 'dialog', onclick: () => onpick(person.student) }}
>
  <span class="hidden">{label}{#if isCompact && need}{m.list_comma()}{NEED_WORDS[need]()}{/if}</span>
  <span class={['name', { 'fault-text': hasErred }]} aria-hidden="true">
    <Badge {seat} />
    {#if isBot}<Icon name="bot" />{:else if program}<Icon name="program" />{/if}
    {#if !isCompact}<bdi class="breaks">{member === null ? (isBot ? m.board_bot() : '') : name}</bdi>{/if}
    {#if hasErred}<Icon name="warn" />{/if}
  </span>
  {#if !isCompact}
    {#each holding?.lines ?? [] as line, i (i)}<span class="line one-line" data-cuts>{line}</span>{/each}
    <span class="gate">
      {#if need !== null}
        <NeedChip {need} trouble={person?.trouble} />
      {:else if isAway}
        <NeedChip need="offline" />
      {:else if task && card.now - task.since >= SLOW_MS}
        <span class="chip turn">
          <Icon name="write" /><span class={isLarge ? '' : 'hidden'}>{m.board_to_move()}</span>
          {formatGameTime(card.now - task.since)}
        </span>
      {/if}
    </span>
  {/if}
</svelte:element>

<style>
  .seat {
    position: relative;
    z-index: 2;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    min-height: var(--seat-height);
    padding: var(--seat-padding, 1px) 0;
    border: 1px solid transparent;
    border-radius: var(--r-control);
    background: none;
    font-size: var(--card-text);
    line-height: 1.2;
    text-align: center;
  }
  div.seat {
    z-index: auto;
  }
  button {
    border-color: var(--edge) !important;
    cursor: pointer;
  }
  button:hover {
    border-color: var(--ink) !important;
  }
  .away {
    border-color: var(--line) !important;
    border-style: dashed;
  }
  .chosen {
    background: var(--chosen-soft);
  }
  .known .line + .line {
    color: var(--known);
    font-weight: 700;
  }
  .name {
    font-weight: 700;
  }
  /* Badges and icons are inline, so that a long name can use the seat's whole width. */
  .name :global(:is(.badge, .icon)) {
    display: inline-block;
    width: 1.2em;
    height: 1.2em;
    vertical-align: -0.25em;
  }
  .seat span,
  bdi {
    line-height: 1.2;
  }
  .line {
    letter-spacing: -0.02em;
  }
  /* A seat's chip or timer lies on the slope between the camp and the valley. */
  .gate {
    --chip: 1.1rem;
    position: absolute;
    inset: var(--gate);
    display: flex;
    justify-content: center;
  }
  .gate :global(.chip) {
    min-height: var(--chip);
    padding: 0 0.4rem;
    font-size: var(--card-text);
  }
  .turn {
    gap: 0.3em;
    font-weight: 400;
  }
  .turn :global(.icon) {
    width: 1em;
    height: 1em;
  }
  .compact {
    align-content: center;
  }
  .compact.due {
    border-color: var(--ink-2) !important;
  }
  .hand,
  .stuck,
  .idle {
    outline: 2px solid var(--focus);
    outline-offset: -2px;
  }
</style>
