<script lang="ts">
  import { FEWEST_IN_NEW_ROOM } from '../../../shared/class/missions.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import PictureKey from '../../diagram/PictureKey.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import HelpFirst from '../people/HelpFirst.svelte';
  import type { BoardView } from '../rooms/board-view.svelte.ts';
  import { waitingIn } from '../seats/seat-commands.ts';
  import { nameWords } from '../seats/seat-options.ts';
  import { missionProgress } from '../rooms/mission-progress.ts';
  import MoveOn from './MoveOn.svelte';
  import RoomTile from './RoomTile.svelte';

  /** Shown during a game or a question: the answers, the students who need help, and room tiles. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    look: BoardView;
    onpeople: () => void;
    /** Opens the room with this code. */
    onroom: (code: string) => void;
  }
  let { model, view, look, onpeople, onroom }: Props = $props();

  const ask = $derived(view.asks.find(({ on }) => on) ?? null);
  const waiting = $derived(waitingIn(view));
  const progress = $derived(missionProgress(view, (code) => model.rooms.get(code)?.view ?? null));
  let hidden = $state(false);

  // svelte-ignore state_referenced_locally (another class makes another component)
  look.watch(model, () => view);
</script>

{#if progress.length > 0}<MoveOn {view} {progress} />{/if}
{#if waiting.length > 0}
  <p class="line-2 large">
    {m.wall_waits({ names: waiting.map(nameWords).join(m.list_comma()) })}
    {#if progress.length > 0 && waiting.length < FEWEST_IN_NEW_ROOM}
      <span>{m.now_seat_mission()}</span>
    {:else if ask === null}
      <button class="button" type="button" onclick={() => void model.teach({ type: 'seat', all: false })}>
        {m.now_seat_late()}
      </button>
    {:else}
      <span>{m.now_seat_later()}</span>
    {/if}
  </p>
{/if}
<!-- A stored class, or a program, may have frozen the games for a poll. -->
{#if ask !== null}
  <p>
    <button class="button" type="button" onclick={() => void model.teach({ type: 'thaw' })}>
      {m.board_ask_go_on()}
    </button>
  </p>
{/if}
<div class="now">
  {#if ask === null}
    <HelpFirst {model} {view} cards={look.cards} oneverybody={onpeople} {onroom} />
  {/if}
  <section class="stack-2" aria-labelledby="now-rooms">
    <div class="line-2 spread">
      <h2 class="heading-5" id="now-rooms">{m.now_rooms()}</h2>
      <button class="button plain" type="button" aria-pressed={hidden} onclick={() => (hidden = !hidden)}>
        <Icon name="eye" />{hidden ? m.now_show_outcomes() : m.now_hide_outcomes()}
      </button>
    </div>
    {#if look.cards.length === 0}<p class="quiet large">{m.board_none()}</p>{/if}
    <div class="tiles">
      {#each look.cards as card (card.code)}<RoomTile
          {card}
          {hidden}
          progress={progress.find(({ room }) => room === card.number)}
          onopen={() => onroom(card.code)}
        />{/each}
    </div>
    {#if !hidden && look.cards.length > 0}<PictureKey setting={view.settings.room} />{/if}
  </section>
</div>

<style>
  .now {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 22rem), 1fr));
    align-items: start;
    gap: var(--s-5);
  }
  .tiles {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 10.5rem), 1fr));
    gap: 0.6rem;
  }
</style>
