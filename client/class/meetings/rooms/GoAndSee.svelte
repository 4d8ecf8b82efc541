<script lang="ts">
  import type { Snippet } from 'svelte';
  import PhonesHelpButton from '#client/game/room/joining/PhonesHelpButton.svelte';
  import { m } from '#messages';
  import { isOnServerMachine } from '#client/platform/net/invite-address.svelte.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { listed } from '#client/ui/words/text.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import {
    helpNeedOf,
    needsHelp,
    sortedHelpQueue,
    studentStatuses,
    withoutOutcomes,
    type PersonInRoom,
  } from './people.ts';
  import { shownName } from '../../people/student-names.ts';
  import PeopleList from './PeopleList.svelte';
  import type { RoomCardModel } from './room-card-model.svelte.ts';
  import VisitDialog from './VisitDialog.svelte';

  /** The one list of who needs help. Pressing an entry shows what that student sees. */
  interface Props extends DashboardProps {
    onroom: (code: string) => void;
    /** Overrides the list of students, for a step that knows more about them than the class's view does. */
    people?: readonly PersonInRoom[];
    /** Given while the rooms play. */
    cards?: readonly RoomCardModel[];
    picked?: string | null;
    /** Given in a puzzle: draws a student's board. */
    board?: Snippet<[PersonInRoom]>;
    /** Leaves out who has erred, even if outcomes aren't hidden. */
    isDiscreet?: boolean;
    /** Shown at the end of the heading's line. */
    link?: Snippet;
  }
  let {
    model,
    view,
    onroom,
    people,
    cards = [],
    picked = $bindable(null),
    board,
    isDiscreet = false,
    link,
  }: Props = $props();

  const uid = $props.id();
  /** The most entries to show, which is about as many as fit beside the rooms. */
  const MOST = 8;

  let showsAll = $state(false);
  /** The entries, frozen while the pointer is over the list, so that a button doesn't move from under it. */
  let held = $state.raw<readonly string[] | null>(null);

  const hidesMistakes = $derived(isDiscreet || hidden.outcomes);
  const everyone = $derived(
    (people ?? studentStatuses(view, [])).map((one) => (hidesMistakes ? withoutOutcomes(one) : one)),
  );
  let before: readonly string[] = [];
  const needy = $derived.by(() => (before = sortedHelpQueue(everyone, before).map(({ student }) => student)));

  const students = $derived.by(() => {
    const first = showsAll ? needy : needy.slice(0, MOST);
    return held === null ? first : [...new Set([...held, ...(showsAll || held.length < MOST ? first : [])])];
  });
  const statusesOf = (ids: readonly string[]): readonly PersonInRoom[] =>
    ids.flatMap((id) => everyone.find(({ student }) => student === id) ?? []);
  const inTrouble = $derived(everyone.filter((one) => needsHelp(one) && helpNeedOf(one) !== 'hinted').length);
  const entries = $derived(statusesOf(students));
  const visited = $derived(everyone.find(({ student }) => student === picked));
  const unlisted = $derived(needy.filter((student) => !students.includes(student)).length);

  const isDeserted = $derived(view.students.length > 0 && view.students.every(({ is }) => is !== 'here'));
  /** Seated students are left out while there are room cards, because each card reports its own absent players. */
  const offline = $derived(
    view.students.filter(({ is, place }) => is !== 'here' && (cards.length === 0 || place === null)),
  );
  const offlineWords = $derived.by(() => {
    if (hidden.names) return m.people_offline_count({ count: offline.length });
    const others = offline.length - MOST;
    const names = offline.slice(0, MOST).map(shownName);
    return m.people_offline_names({
      names: listed(others > 0 ? [...names, m.people_help_others({ count: others })] : names),
    });
  });

  $effect(() => {
    if (hidesMistakes) held = null;
  });
</script>

<section
  class="stack-2"
  aria-labelledby={uid}
  onpointerenter={({ pointerType }) => pointerType !== 'touch' && (held = students)}
  onpointerleave={() => (held = null)}
>
  <div class="top line-2">
    <h2 class="heading-5" id={uid}>{m.people_heading()}</h2>
    {#if inTrouble > 0}<span class="chip">{m.people_in_trouble({ count: inTrouble })}</span>{/if}
    {#if link}<span class="link">{@render link()}</span>{/if}
  </div>
  {#if entries.length > 0}
    <PeopleList
      people={entries}
      {cards}
      onpick={(student: string) => {
        picked = student;
        held = null;
      }}
    />
  {:else if isDeserted}
    <p class="calm row-2 bold"><Icon name="offline" />{m.wall_nobody_connected()}</p>
  {:else if hidesMistakes}
    <p class="calm">{m.people_help_hidden()}</p>
  {:else}
    <p class="calm row-2 bold"><Icon name="check" />{m.people_help_nobody()}</p>
  {/if}
  {#if unlisted > 0 || (showsAll && needy.length > MOST)}
    <button
      class="button"
      aria-expanded={showsAll}
      onclick={() => {
        showsAll = !showsAll;
        held = null;
      }}
    >
      {showsAll ? m.people_fewer() : m.people_more({ count: unlisted })}
    </button>
  {/if}
  {#if offline.length > 0}
    <p class="calm item-line small breaks"><Icon name="offline" />{offlineWords}</p>
  {/if}
  {#if isDeserted && isOnServerMachine()}
    <div><PhonesHelpButton /></div>
  {/if}
</section>
{#if visited !== undefined}
  <VisitDialog
    {model}
    {view}
    one={visited}
    queue={statusesOf(needy)}
    {cards}
    {board}
    {onroom}
    onpick={(student: string) => (picked = student)}
    onclose={() => (picked = null)}
  />
{/if}

<style>
  .top {
    min-height: var(--touch);
  }
  .link {
    margin-left: auto;
  }
  .calm {
    padding: var(--s-3);
    border: 1px solid var(--edge);
    border-radius: var(--r-control);
    color: var(--ink-2);
  }
</style>
