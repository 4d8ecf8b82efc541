<script lang="ts">
  import { identifiersOf } from '../../../shared/class/roster.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import type { IconName } from '../../parts/drawings.ts';
  import SeatName from '../../parts/SeatName.svelte';
  import { formatGameTime } from '../../words/events.ts';
  import type { RoomCardModel } from '../rooms/room-card-model.svelte.ts';
  import HelpButton from './HelpButton.svelte';
  import PeopleCounts from './PeopleCounts.svelte';
  import { rollOf } from '../../words/identities.ts';
  import { doingWords } from './people-words.ts';
  import { inOrder, isStuck, ORDERS, peopleOf, type Doing, type Order, type Said } from './people.ts';

  /** All students of the class on one screen. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    cards: readonly RoomCardModel[];
    /** Opens the room with this code. */
    onroom?: ((code: string) => void) | undefined;
  }
  let { model, view, cards, onroom }: Props = $props();

  const uid = $props.id();

  let order = $state<Order>('help');
  let said = $state.raw<Said | null>(null);
  let heading = $state<HTMLElement>();

  function say(news: Said): void {
    said = news;
    if (news.gone) heading?.focus();
  }

  const people = $derived(peopleOf(view, cards));
  /** The identifiers of those who share a name on the roster. */
  const namesakes = $derived(
    new Map(
      rollOf(view)
        .filter(({ entry, label }) => label !== entry.name)
        .flatMap(({ entry, students }) => students.map(({ student }) => [student, identifiersOf(entry)] as const)),
    ),
  );
  let before: readonly string[] = [];
  const listed = $derived.by(() => {
    const all = inOrder(people, order, before);
    before = order === 'help' ? all.filter(isStuck).map(({ student }) => student) : [];
    return all;
  });
  const calm = $derived(people.filter(({ trouble }) => trouble === null));
  const stuck = $derived(people.length - calm.length);

  const WORDS: Readonly<Record<Order, () => string>> = {
    help: m.people_sort_help,
    name: m.people_sort_name,
    room: m.people_sort_room,
  };
  const SIGNS: Readonly<Record<Doing, IconName>> = {
    ...{ reads: 'slip', writes: 'write', waits: 'wait', watches: 'eye', bot: 'bot', still: 'pause' },
    ...{ lobby: 'wait', over: 'check', away: 'away', gone: 'away', unseated: 'person' },
  };
</script>

<section class="stack-2" aria-labelledby="{uid}-heading">
  <div class="head">
    <h2 class="heading-3 no-outline" id="{uid}-heading" tabindex="-1" bind:this={heading}>
      {m.people_count({ count: people.length })}
    </h2>
    {#if stuck > 0}
      <b class="help">
        <Icon name="bell" />{m.people_need_help({ count: stuck })}
      </b>
    {/if}
    <PeopleCounts people={calm} />
    <div class="sorts" role="group" aria-label={m.people_sort()}>
      <span class="muted" aria-hidden="true">{m.people_sort()}</span>
      {#each ORDERS as one (one)}
        <button class="button" aria-pressed={order === one} onclick={() => (order = one)}>
          {#if one === 'help'}<Icon name="bell" />{/if}{WORDS[one]()}
        </button>
      {/each}
    </div>
  </div>
  {#if people.length === 0}<p class="quiet">{m.people_none()}</p>{/if}
  <ul>
    {#each listed as one (one.student)}
      {@const { trouble, room, seat, answers, broken, doing } = one}
      {@const what = doingWords(one)}
      <li class:stuck={trouble !== null} class:calm={doing === 'waits'}>
        <b class="name" data-cuts title={one.name}><bdi>{one.name ?? m.room_nameless()}</bdi></b>
        <span class="marks small">
          {#if broken.length > 0}
            <span class="broken small">
              <Icon name="warn" />
              {#each broken as rule (rule)}
                {@const words = m.people_broken({ rule: m[`rule_${rule}_name` as const]() })}
                <span title={words}><span aria-hidden="true">{rule}</span><span class="hidden">{words}</span></span>
              {/each}
            </span>
          {/if}
          {#if answers.asked > 0}
            <span class="answers" title={m.people_answers(answers)}>
              <span aria-hidden="true"><Icon name="check" />{answers.right}/{answers.asked}</span>
              <span class="hidden">{m.people_answers(answers)}</span>
            </span>
          {/if}
        </span>
        <span class="place small muted">
          {namesakes.get(one.student)?.[0]}
          {#if room !== null}{m.board_room({ number: room.number })}{/if}
          {#if seat !== null}<SeatName who={seat} />{/if}
        </span>
        <span class="does small">
          <Icon name={trouble === null ? SIGNS[doing] : trouble.kind === 'away' ? 'away' : 'bell'} />
          {trouble === null ? what : m.people_since({ what, time: formatGameTime(trouble.ms) })}
        </span>
        {#if isStuck(one)}
          <div class="act"><HelpButton {model} {one} {cards} {onroom} small onsaid={say} /></div>
        {/if}
      </li>
    {/each}
  </ul>
  <p class:hidden={said?.shown !== false} role="status">{said?.words() ?? ''}</p>
</section>

<style>
  section {
    min-width: 0;
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-1) var(--s-4);
  }
  .help,
  .sorts {
    display: inline-flex;
    align-items: center;
    gap: var(--s-1);
  }
  .sorts {
    margin-left: auto;
  }
  .sorts .button {
    padding: 0 var(--s-3);
  }
  .sorts [aria-pressed='true'] {
    border-color: var(--action);
    background: var(--action);
    color: var(--on-action);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 12.6rem), 1fr));
    gap: 0.35rem;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto;
    grid-template-areas: 'name marks act' 'place place act' 'does does does';
    align-content: start;
    gap: 0 var(--s-1);
    min-width: 0;
    padding: 0.2rem 0.5rem 0.25rem;
    border: 2px solid transparent;
    background: var(--raised);
    line-height: 1.35;
  }
  .calm {
    border: 1px solid var(--edge);
    padding: calc(0.2rem + 1px) calc(0.5rem + 1px);
    background: none;
  }
  .stuck {
    border-color: var(--ink);
  }
  .stuck .does {
    font-weight: 700;
  }
  .name {
    overflow: hidden;
    font: 700 var(--text-2) / 1.35 var(--font-display);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .marks,
  .answers span:first-child,
  .place,
  .does,
  .broken {
    display: flex;
    align-items: center;
    gap: 0.3rem;
    min-width: 0;
  }
  .answers {
    font-weight: 600;
  }
  .does {
    grid-area: does;
  }
  .place {
    grid-area: place;
    white-space: nowrap;
  }
  .act {
    grid-area: act;
  }
  .broken {
    color: var(--violation);
    font-weight: 700;
  }
  li :global(.icon) {
    width: 0.95rem;
    height: 0.95rem;
  }
  li :global(.emblem) {
    width: 1.1rem;
    height: 1.1rem;
  }
  li :global(.seat b) {
    font-weight: 400;
  }
  @media (max-width: 560px) {
    .sorts {
      margin-left: 0;
    }
  }
  @media (forced-colors: active) {
    .stuck {
      border: 4px double;
    }
  }
</style>
