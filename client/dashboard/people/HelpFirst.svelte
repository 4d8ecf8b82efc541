<script lang="ts">
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import SeatName from '../../parts/SeatName.svelte';
  import { formatGameTime } from '../../words/events.ts';
  import type { RoomCardModel } from '../rooms/room-card-model.svelte.ts';
  import HelpButton from './HelpButton.svelte';
  import { needingHelp, type Person, type Said } from './people.ts';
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

  let said = $state.raw<Said | null>(null);
  let heading = $state<HTMLElement>();
  let showsAll = $state(false);

  let before: readonly string[] = [];
  const stuck = $derived.by(() => {
    const listed = needingHelp(people, before);
    before = listed.map(({ student }) => student);
    return listed;
  });
  const first = $derived(showsAll ? stuck : stuck.slice(0, MOST));

  function say(news: Said): void {
    said = news;
    if (news.gone) heading?.focus();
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
    <ul>
      {#each first as one (one.student)}
        <li class="card row-2">
          <div>
            <p class="line-1-2">
              <b class="breaks"><bdi>{one.name ?? m.room_nameless()}</bdi></b>
              <span class="small muted">{m.board_room({ number: one.room.number })}</span>
              <span class="small muted"><SeatName who={one.seat} /></span>
            </p>
            <p class="small">{troubleWords(one.trouble)} <span class="muted">{formatGameTime(one.trouble.ms)}</span></p>
          </div>
          <HelpButton {model} {one} {cards} {onroom} onsaid={say} />
        </li>
      {/each}
    </ul>
  {/if}
  <p class:hidden={said?.shown !== false} role="status">{said?.words() ?? ''}</p>
</section>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 24rem), 1fr));
    gap: var(--s-2);
  }
  li {
    padding: var(--s-1) var(--s-2) var(--s-1) var(--s-3);
  }
  li > div {
    flex: 1;
    min-width: 0;
  }
</style>
