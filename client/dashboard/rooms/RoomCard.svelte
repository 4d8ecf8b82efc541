<script lang="ts">
  import Thumbnail from '../../diagram/Thumbnail.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import { lessonAt } from '../../lessons/lesson-at.ts';
  import Said from '../../lessons/Said.svelte';
  import { formatCode } from '../../net/credentials.ts';
  import Icon from '../../parts/Icon.svelte';
  import { formatGameTime } from '../../words/events.ts';
  import { offered } from './sort-rooms.ts';
  import { lineWords, outcomeWords, slipWords, undoneWords } from './card-words.ts';
  import GoalMark from './GoalMark.svelte';
  import OutcomeMark from './OutcomeMark.svelte';
  import type { RoomCardModel } from './room-card-model.svelte.ts';
  import SeatChips from './SeatChips.svelte';
  import { capitalised } from '../../words/text.ts';
  import { castHere } from '../../parts/cast.ts';

  interface Props {
    card: RoomCardModel;
    selected: boolean;
    /** Makes the card read-only, without controls. */
    wall?: boolean;
    onselect: (on: boolean) => void;
    onopen: () => void;
  }
  let { card, selected, wall = false, onselect, onopen }: Props = $props();

  const cast = castHere();
  const uid = $props.id();

  const view = $derived(card.model.view);
  const summary = $derived(card.summary);
  const lesson = $derived(view !== null && view.lesson !== null ? lessonAt(view.lesson) : null);
  /** Players can see the wall, so it hides the state of a running game. */
  const secret = $derived(wall && (summary?.phase === 'playing' || summary?.phase === 'paused'));
  const outcome = $derived(secret || summary?.phase === 'lobby' ? null : (summary?.outcome?.kind ?? null));
  const words = $derived(secret ? m.board_playing() : outcomeWords(summary));
  const awayLong = $derived(offered(card));
</script>

<li
  class="card {outcome ?? 'open'}"
  class:missed={outcome === 'chosen' && summary?.goal === 'missed'}
  class:away={awayLong.length > 0 && outcome === 'undecided'}
  class:selected
  aria-labelledby="{uid}-name"
>
  <header class="row-2">
    <h3 id="{uid}-name">
      {#if wall}
        {m.board_room({ number: card.number })}
      {:else}
        <button
          class="muted bare-button"
          data-room={card.code}
          aria-label={m.board_open_room({ number: card.number, outcome: words })}
          onclick={onopen}
        >
          {m.board_room({ number: card.number })}
        </button>
      {/if}
    </h3>
    <span class="code small quiet">{formatCode(card.code)}</span>
    {#if !wall}<label class="pick">
        <input
          type="checkbox"
          checked={selected}
          aria-label={m.board_select({ number: card.number })}
          onchange={(event) => onselect(event.currentTarget.checked)}
        />
      </label>{/if}
  </header>
  <p class="status line-0">
    {#if outcome !== null}<OutcomeMark kind={outcome} />{/if}{words}
    {#if outcome !== null}<GoalMark goal={summary?.goal ?? null} />{/if}
    {#if summary?.phase === 'paused'}<span class="chip"><Icon name="pause" />{m.board_paused()}</span>
    {:else if summary?.phase === 'over'}<span class="chip">{m.board_over()}</span>{/if}
  </p>
  {#if lesson !== null}<p class="small lesson"><Icon name="slip" /><Said text={lesson.title} /></p>{/if}
  {#if view !== null && summary !== null}
    {#if card.drawn !== null && !secret}
      {@const { session, setting, seen, now } = card.drawn}
      <Thumbnail {setting} {session} {seen} {now} />
    {/if}
    <SeatChips {view} />
    {#if !secret}<p class="line muted">{lineWords(summary, view.armies, card.now)}</p>{/if}
    {#if summary.slips.length > 0 && !secret}
      <p class="slips small"><Icon name="warn" />{m.board_slips({ rules: slipWords(summary.slips) })}</p>
    {/if}
    {#if !wall}
      {#each awayLong as { seat, seconds } (seat)}
        {@const time = formatGameTime(seconds * 1000)}
        <p class="note gone small">
          <Icon name="away" />{m.board_away_for({ seat: capitalised(cast.label(seat)), time })}
        </p>
      {/each}
      {#each summary.idle as task (task.seat)}
        {@const { seat, since } = task}
        {@const time = formatGameTime(card.now - since)}
        <p class="note small">
          <Icon name="bell" />{m.board_idle({ seat: capitalised(cast.label(seat)), what: undoneWords(task)[0], time })}
        </p>
      {/each}
    {/if}
  {/if}
</li>

<style>
  .card {
    position: relative;
    display: grid;
    gap: 0.45rem;
    align-content: start;
    padding: 0.55rem 0.75rem 0.6rem;
    border-top: 4px solid var(--edge);
    content-visibility: auto;
    contain-intrinsic-size: auto 16rem;
  }
  .chosen {
    border-top-color: var(--chosen);
  }
  /* A time is chosen, but the lesson's goal is missed. */
  .missed {
    border-top-color: var(--ink-2);
  }
  .broken {
    border-top-color: var(--violation);
  }
  .stuck {
    border-top-color: var(--ink-2);
  }
  .away {
    border-top-color: var(--away);
  }
  .selected {
    outline: 3px solid var(--action);
  }
  /* `content-visibility` would clip anything painted outside the card. */
  .card:focus-within {
    content-visibility: visible;
  }
  h3 button {
    padding: 0;
    font: var(--slanted) 400 var(--text-2) / 1.2 var(--font-display);
  }
  /* The whole card opens the room. Elements above this overlay can be pressed separately. */
  h3 button::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  h3 button:focus-visible {
    outline: none;
  }
  h3 button:focus-visible::after {
    outline: 3px solid var(--focus);
    outline-offset: -3px;
  }
  .pick {
    position: relative;
    z-index: 1;
    display: grid;
    place-items: center;
    width: 2.25rem;
    height: 2.25rem;
    margin: -0.4rem -0.5rem -0.4rem auto;
    cursor: pointer;
  }
  .pick input {
    width: 1.15rem;
    height: 1.15rem;
    margin: 0;
    accent-color: var(--action);
    cursor: pointer;
  }
  .status {
    gap: 0.2rem 0.45rem;
    font: 700 1.375rem / 1.2 var(--font-display);
  }
  .status > :global(.icon) {
    width: 1.35rem;
    height: 1.35rem;
  }
  .open .status,
  .undecided .status {
    color: var(--ink-2);
    font-weight: 600;
  }
  .broken .status,
  .lesson {
    display: flex;
    align-items: center;
    gap: var(--s-1);
    color: var(--ink-2);
  }
  .slips {
    color: var(--violation);
  }
  .line {
    line-height: 1.3;
  }
  .slips,
  .note {
    display: flex;
    align-items: center;
    gap: 0.35rem;
  }
  .slips :global(.icon),
  .note :global(.icon) {
    width: 1rem;
    height: 1rem;
  }
  .gone {
    color: var(--away);
    font-weight: 600;
  }
  @media (pointer: coarse) {
    .pick {
      width: var(--touch);
      height: var(--touch);
    }
  }
</style>
