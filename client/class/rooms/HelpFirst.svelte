<script lang="ts">
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import SeatName from '../../ui/parts/SeatName.svelte';
  import { offeredProtocols } from '../../protocol.ts';
  import { formatGameTime } from '../../ui/words/events.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import { capitalised, listed } from '../../ui/words/text.ts';
  import type { RoomCardModel } from './room-card-model.svelte.ts';
  import { firstToHelp, isStuck, needingHelp, type Person, type Stuck } from './people.ts';
  import { missedWords, mistakeWords, troubleWords, weakSpotWords } from './people-words.ts';
  import { nameWords } from './seat-options.ts';

  /** Lists the students who need help, weakest first, and says why. One who is stuck gets a button that helps. */
  interface Props {
    model: ClassModel;
    people: readonly Person[];
    /** Given while the rooms play. At other times the list is a line of names until it is opened. */
    cards?: readonly RoomCardModel[];
    /** Opens the room with this code. */
    onroom: (code: string) => void;
  }
  let { model, people, cards, onroom }: Props = $props();

  const uid = $props.id();
  /** About as many as an instructor can visit before the list changes. */
  const MOST = 4;
  /** After this time a reminder counts as failed, and another one may be sent. */
  const AGAIN_MS = 60_000;
  const cast = castHere();
  const protocols = offeredProtocols();

  /** The result of the last press. `shown`: its button shows it already. */
  let said = $state.raw<{ readonly words: () => string; readonly shown?: boolean } | null>(null);
  let heading = $state<HTMLElement>();
  let showsAll = $state(false);
  let list = $state<HTMLElement>();

  let before: readonly string[] = [];
  const all = $derived.by(() => {
    const ranked = needingHelp(people, before);
    // A button must not move away from under the pointer.
    const isHeld = list?.querySelector('button:hover') && ranked.every(({ student }) => before.includes(student));
    if (isHeld) return ranked.toSorted((a, b) => before.indexOf(a.student) - before.indexOf(b.student));
    before = ranked.map(({ student }) => student);
    return ranked;
  });
  const places = $derived(cards === undefined ? 0 : MOST);
  const first = $derived(showsAll ? all : firstToHelp(all, places));

  const title = $derived.by(() => {
    if (all.length === 0) return m.people_help_nobody();
    if (first.length > 0) return m.people_help_first({ count: first.length });
    const others = all.length > MOST ? [m.people_help_others({ count: all.length - MOST })] : [];
    return m.people_help_names({ names: listed([...all.slice(0, MOST).map(nameWords), ...others]) });
  });

  export function show(): void {
    heading?.scrollIntoView({ block: 'center' });
    heading?.focus();
  }

  const cardOf = ({ room }: Person) => cards?.find(({ code }) => code === room?.code);

  async function remind(one: Stuck, name: string): Promise<void> {
    const reply = await model.request('nudge', { student: one.student });
    if (reply.ok) cardOf(one)?.reminded.set(one.trouble.key, one.trouble.ms);
    said = { words: () => (reply.ok ? m.board_nudged({ name }) : refusalWords(reply)), shown: reply.ok };
  }

  async function seatBot(one: Stuck, seat: Seat, name: string): Promise<void> {
    const refusal = await cardOf(one)?.model.arrange({ type: 'bot', seat, on: true });
    const who = () => capitalised(cast.label(seat));
    said = { words: () => (refusal ? refusalWords(refusal) : m.board_seat_bot_for({ who: who(), name })) };
    // The button is about to go.
    if (!refusal) heading?.focus();
  }
</script>

{#snippet remedy(one: Stuck, name: string)}
  {@const { seat, trouble } = one}
  {@const where = { who: seat === null ? '' : cast.label(seat), number: one.room.number }}
  {@const isPlaying = cardOf(one)?.summary?.phase === 'playing'}
  {#if seat !== null && trouble.kind === 'away' && (trouble.seat === 'awaited' || trouble.seat === 'empty')}
    <button class="button" aria-label={m.board_bot_on_at(where)} onclick={() => void seatBot(one, seat, name)}>
      <Icon name="bot" />{m.board_bot_on()}
    </button>
  {:else if trouble.kind === 'task' || (trouble.kind === 'covered' && trouble.idle && isPlaying)}
    {@const done = one.trouble.ms - (cardOf(one)?.reminded.get(one.trouble.key) ?? -Infinity) < AGAIN_MS}
    <button
      class="button"
      aria-disabled={done}
      aria-label={done ? m.board_nudged({ name }) : m.board_nudge_at({ name, ...where })}
      onclick={() => done || void remind(one, name)}
    >
      <Icon name={done ? 'check' : 'bell'} />{done ? m.people_reminded() : m.board_nudge()}
    </button>
  {:else}
    <!-- No reminder here: it would ask the student to act, and they either can't or already act too often. -->
    <button class="button" onclick={() => onroom(one.room.code)}>{m.people_open_room(where)}</button>
  {/if}
{/snippet}

<section class="stack-2" aria-labelledby="{uid}-heading">
  <div class="spread">
    <h2 class="heading-3 breaks no-outline" id="{uid}-heading" tabindex="-1" bind:this={heading}>
      {title}
    </h2>
    {#if all.length > places}
      <button class="button plain" aria-expanded={showsAll} onclick={() => (showsAll = !showsAll)}>
        {#if showsAll}{m.people_fewer()}
        {:else if places === 0}{m.people_help_why()}
        {:else}{m.people_more({ count: all.length - places })}{/if}
      </button>
    {/if}
  </div>
  {#if first.length > 0}
    <ul class="tiles" style:--tile="24rem" bind:this={list}>
      {#each first as one (one.student)}
        {@const card = cardOf(one)}
        {@const mistake = mistakeWords(one)}
        <li class="card row-2">
          <div>
            <p class="line-1-2">
              <b class="breaks"><bdi>{nameWords(one)}</bdi></b>
              {#if card !== undefined}
                <span class="small muted">{m.board_room({ number: card.number })}</span>
                {#if one.seat !== null}<span class="small muted"><SeatName who={one.seat} /></span>{/if}
              {/if}
            </p>
            {#if card !== undefined && one.trouble !== null}
              <p class="small">
                {#if one.trouble.kind === 'task'}<span>{m.people_idle()}</span>{/if}
                {troubleWords(card.protocol, one.trouble)}
                <span class="muted">{formatGameTime(one.trouble.ms)}</span>
              </p>
            {/if}
            {#if mistake !== ''}<p class="small">{mistake}</p>{/if}
            {#if one.struggle !== null}
              <p class="small">{weakSpotWords(protocols, one.struggle)}</p>
              <p class="small muted">{missedWords(one.struggle)}</p>
            {/if}
          </div>
          {#if isStuck(one)}{@render remedy(one, nameWords(one))}{/if}
        </li>
      {/each}
    </ul>
  {/if}
  <p class:hidden={said === null || said.shown} role="status">{said?.words() ?? ''}</p>
</section>

<style>
  li {
    padding: var(--s-1) var(--s-2) var(--s-1) var(--s-3);
  }
  li > div {
    flex: 1;
    min-width: 0;
  }
</style>
