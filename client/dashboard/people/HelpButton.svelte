<script lang="ts">
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import { refusalWords } from '../../words/refusals.ts';
  import { capitalised } from '../../words/text.ts';
  import type { RoomCardModel } from '../rooms/room-card-model.svelte.ts';
  import type { Said, Stuck } from './people.ts';
  import { castHere } from '../../parts/cast.ts';

  /** A button for the one action that helps this student. */
  interface Props {
    model: ClassModel;
    one: Stuck;
    cards: readonly RoomCardModel[];
    /** Reports the action's result. */
    onsaid: (said: Said) => void;
    /** Opens the room with this code. */
    onroom?: ((code: string) => void) | undefined;
  }
  let { model, one, cards, onsaid, onroom }: Props = $props();

  /** After this time a reminder counts as failed, and another one may be sent. */
  const AGAIN_MS = 60_000;

  const { trouble, room, seat } = $derived(one);
  const name = $derived(one.name ?? m.room_nameless());
  const cast = castHere();
  const where = $derived({ who: cast.label(seat), number: room.number });
  const card = $derived(cards.find(({ code }) => code === room.code));
  const before = $derived(card?.reminded.get(trouble.key));
  const done = $derived(before !== undefined && trouble.ms - before < AGAIN_MS);

  async function remind(): Promise<void> {
    if (done) return;
    const [at, { key, ms }, called] = [card, trouble, name];
    const reply = await model.request('nudge', { student: one.student });
    if (reply.ok) at?.reminded.set(key, ms);
    if (reply.ok) onsaid({ words: () => m.board_nudged({ name: called }), shown: true, gone: false });
    else onsaid({ words: () => refusalWords(reply), shown: false, gone: false });
  }

  async function seatBot(): Promise<void> {
    if (card === undefined) return;
    const [who, called] = [seat, name];
    const refusal = await card.model.arrange({ type: 'bot', seat: who, on: true });
    const words = () =>
      refusal === null
        ? m.board_seat_bot_for({ who: capitalised(cast.label(who)), name: called })
        : refusalWords(refusal);
    onsaid({ words, shown: false, gone: refusal === null });
  }
</script>

{#if trouble.kind === 'away'}
  <button class="button" aria-label={m.board_bot_on_at(where)} onclick={() => void seatBot()}>
    <Icon name="bot" />{m.board_bot_on()}
  </button>
{:else if trouble.kind === 'task'}
  <button
    class="button"
    aria-disabled={done}
    aria-label={done ? m.board_nudged({ name }) : m.board_nudge_at({ name, ...where })}
    onclick={() => void remind()}
  >
    <Icon name={done ? 'check' : 'bell'} />{done ? m.people_reminded() : m.board_nudge()}
  </button>
{:else if onroom !== undefined}
  <!-- No reminder here: it would ask the student to act, and they already act too often. -->
  <button class="button" aria-label={m.people_open_room(where)} onclick={() => onroom(room.code)}>
    <Icon name="eye" />{m.people_open_room(where)}
  </button>
{/if}
