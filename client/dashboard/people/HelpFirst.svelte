<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import SeatName from '../../parts/SeatName.svelte';
  import { formatGameTime } from '../../words/events.ts';
  import type { RoomCardModel } from '../rooms/room-card-model.svelte.ts';
  import HelpButton from './HelpButton.svelte';
  import PeopleCounts from './PeopleCounts.svelte';
  import { needingHelp, peopleOf, type Said } from './people.ts';
  import { troubleWords } from './people-words.ts';

  /** Lists students who need help, longest wait first, each with one help button. Hidden while no game runs. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    cards: readonly RoomCardModel[];
    /** Opens the list of all students. */
    oneverybody?: (() => void) | undefined;
    /** Opens the room with this code. */
    onroom?: ((code: string) => void) | undefined;
  }
  let { model, view, cards, oneverybody, onroom }: Props = $props();

  const uid = $props.id();
  const MOST = 5;

  let said = $state.raw<Said | null>(null);
  let heading = $state<HTMLElement>();

  const isOn = $derived(cards.some(({ summary }) => summary?.phase === 'playing'));
  const people = $derived(isOn ? peopleOf(view, cards) : []);
  let before: readonly string[] = [];
  const stuck = $derived.by(() => {
    const listed = needingHelp(people, before);
    before = listed.map(({ student }) => student);
    return listed;
  });
  const first = $derived(stuck.slice(0, MOST));
  const calm = $derived(
    people.filter(
      ({ student, trouble, doing }) =>
        trouble === null &&
        !['unseated', 'away', 'gone'].includes(doing) &&
        !view.claims.some((claim) => claim.student === student),
    ),
  );

  function say(news: Said): void {
    said = news;
    if (news.gone) heading?.focus();
  }
</script>

{#if isOn}
  <section class="stack-2" aria-labelledby="{uid}-heading">
    <h2 class="heading-3 no-outline" id="{uid}-heading" tabindex="-1" bind:this={heading}>
      {#if first.length === 0}{m.people_help_nobody()}
      {:else}{m.people_help_first({ count: first.length })}{/if}
    </h2>
    {#if first.length > 0}
      <ul class="stack-1">
        {#each first as one (one.student)}
          <li class="card">
            <p class="who">
              <b class="name"><bdi>{one.name ?? m.room_nameless()}</bdi></b>
              <span class="small muted">{m.board_room({ number: one.room.number })}</span>
              <span class="small muted"><SeatName who={one.seat} /></span>
            </p>
            <p class="what">{troubleWords(one.trouble)}</p>
            <span class="since"><Icon name="wait" />{formatGameTime(one.trouble.ms)}</span>
            <div class="help"><HelpButton {model} {one} {cards} {onroom} onsaid={say} /></div>
          </li>
        {/each}
      </ul>
    {/if}
    <div class="rest">
      <p class="calm">
        <Icon name="check" />
        <b>{m.people_need_nothing({ count: calm.length })}</b>
      </p>
      <PeopleCounts people={calm} />
      {#if oneverybody !== undefined}
        <button class="button plain everybody" onclick={oneverybody}>
          {stuck.length > MOST ? m.people_more({ count: stuck.length - MOST }) : m.people_everybody()}
        </button>
      {/if}
    </div>
    <p class:hidden={said?.shown !== false} role="status">{said?.words() ?? ''}</p>
  </section>
{/if}

<style>
  section {
    min-width: 0;
    max-width: 62rem;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto minmax(9.5rem, auto);
    grid-template-areas: 'who since help' 'what since help';
    align-items: center;
    gap: 0 var(--s-4);
    padding: var(--s-1) var(--s-2) var(--s-1) var(--s-4);
  }
  .who {
    grid-area: who;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s-3);
    min-width: 0;
  }
  .who span {
    display: inline-flex;
  }
  .name {
    min-width: 0;
    font: 700 var(--text-3) / 1.3 var(--font-display);
    overflow-wrap: anywhere;
  }
  .what {
    grid-area: what;
    line-height: 1.3;
  }
  .since {
    grid-area: since;
    display: flex;
    justify-self: end;
    align-items: center;
    gap: var(--s-1);
    font-weight: 600;
  }
  .help {
    display: grid;
    grid-area: help;
  }
  .rest,
  .calm {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s-4);
  }
  .calm {
    gap: var(--s-1);
  }
  .calm :global(.icon) {
    color: var(--army-3);
  }
  .everybody {
    margin-left: auto;
    text-decoration: underline;
  }
  @media (max-width: 560px) {
    li {
      grid-template-columns: minmax(0, 1fr) auto;
      grid-template-areas: 'who since' 'what help';
      gap: var(--s-1) var(--s-2);
      padding: var(--s-2) var(--s-3) var(--s-3);
    }
    .everybody {
      margin-left: 0;
      padding-left: 0;
    }
  }
</style>
