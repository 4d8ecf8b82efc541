<script lang="ts">
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { castHere } from '../../parts/cast.ts';
  import Icon from '../../parts/Icon.svelte';
  import SeatName from '../../parts/SeatName.svelte';
  import { formatGameTime } from '../../words/events.ts';
  import { refusalWords } from '../../words/refusals.ts';
  import { capitalised } from '../../words/text.ts';
  import type { RoomCardModel } from './room-card-model.svelte.ts';
  import { needingHelp, type Person, type Stuck } from './people.ts';
  import { troubleWords } from './people-words.ts';

  /** Lists students who need help, longest wait first, each with one help button. */
  interface Props {
    model: ClassModel;
    people: readonly Person[];
    cards: readonly RoomCardModel[];
    /** Opens the room with this code. */
    onroom: (code: string) => void;
  }
  let { model, people, cards, onroom }: Props = $props();

  const uid = $props.id();
  /** More would push the rooms off a laptop's screen. */
  const MOST = 4;
  /** After this time a reminder counts as failed, and another one may be sent. */
  const AGAIN_MS = 60_000;
  const cast = castHere();

  /** The result of the last press. `shown`: its button shows it already. */
  let said = $state.raw<{ readonly words: () => string; readonly shown?: boolean } | null>(null);
  let heading = $state<HTMLElement>();
  let showsAll = $state(false);

  let before: readonly string[] = [];
  const stuck = $derived.by(() => {
    const listed = needingHelp(people, before);
    before = listed.map(({ student }) => student);
    return listed;
  });
  const first = $derived(showsAll ? stuck : stuck.slice(0, MOST));

  const cardOf = ({ room }: Stuck) => cards.find(({ code }) => code === room.code);

  async function remind(one: Stuck, name: string): Promise<void> {
    const reply = await model.request('nudge', { student: one.student });
    if (reply.ok) cardOf(one)?.reminded.set(one.trouble.key, one.trouble.ms);
    said = { words: () => (reply.ok ? m.board_nudged({ name }) : refusalWords(reply)), shown: reply.ok };
  }

  async function seatBot(one: Stuck, name: string): Promise<void> {
    const refusal = await cardOf(one)?.model.arrange({ type: 'bot', seat: one.seat, on: true });
    const who = () => capitalised(cast.label(one.seat));
    said = { words: () => (refusal ? refusalWords(refusal) : m.board_seat_bot_for({ who: who(), name })) };
    // The student's row is about to go, with its button.
    if (!refusal) heading?.focus();
  }
</script>

<section class="stack-2" aria-labelledby="{uid}-heading">
  <div class="spread">
    <h2 class="heading-3 no-outline" id="{uid}-heading" tabindex="-1" bind:this={heading}>
      {first.length === 0 ? m.people_help_nobody() : m.people_help_first({ count: first.length })}
    </h2>
    {#if stuck.length > MOST}
      <button class="button plain" aria-expanded={showsAll} onclick={() => (showsAll = !showsAll)}>
        {showsAll ? m.people_fewer() : m.people_more({ count: stuck.length - MOST })}
      </button>
    {/if}
  </div>
  {#if first.length > 0}
    <ul class="tiles" style:--tile="24rem">
      {#each first as one (one.student)}
        {@const card = cardOf(one)}
        {@const name = one.name ?? m.room_nameless()}
        {@const where = { who: cast.label(one.seat), number: one.room.number }}
        <li class="card row-2">
          <div>
            <p class="line-1-2">
              <b class="breaks"><bdi>{name}</bdi></b>
              <span class="small muted">{m.board_room(where)}</span>
              <span class="small muted"><SeatName who={one.seat} /></span>
            </p>
            <p class="small">
              {card && troubleWords(card.protocol, one.trouble)}
              <span class="muted">{formatGameTime(one.trouble.ms)}</span>
            </p>
          </div>
          {#if one.trouble.kind === 'away'}
            <button class="button" aria-label={m.board_bot_on_at(where)} onclick={() => void seatBot(one, name)}>
              <Icon name="bot" />{m.board_bot_on()}
            </button>
          {:else if one.trouble.kind === 'task'}
            {@const done = one.trouble.ms - (card?.reminded.get(one.trouble.key) ?? -Infinity) < AGAIN_MS}
            <button
              class="button"
              aria-disabled={done}
              aria-label={done ? m.board_nudged({ name }) : m.board_nudge_at({ name, ...where })}
              onclick={() => done || void remind(one, name)}
            >
              <Icon name={done ? 'check' : 'bell'} />{done ? m.people_reminded() : m.board_nudge()}
            </button>
          {:else}
            <!-- No reminder here: it would ask the student to act, and they already act too often. -->
            <button class="button" onclick={() => onroom(one.room.code)}>{m.people_open_room(where)}</button>
          {/if}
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
