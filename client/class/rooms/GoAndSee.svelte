<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import { listed } from '../../ui/words/text.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import { hidden } from '../model/hidden.svelte.ts';
  import HelpEntry from './HelpEntry.svelte';
  import { needingHelp, peopleOf, withoutOutcomes, type Person } from './people.ts';
  import { shownName } from './people-words.ts';
  import type { RoomCardModel } from './room-card-model.svelte.ts';

  /** The one list of who needs help. One entry is open, and shows what that student sees. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    /** Opens the room with this code. */
    onroom: (code: string) => void;
    /** Given by a step that knows more about its students than the class's view does. */
    people?: readonly Person[];
    /** Given while the rooms play. */
    cards?: readonly RoomCardModel[];
    /** The student who was pressed outside the list. Each press is a new object. */
    picked?: { readonly student: string } | null;
    /** Given in a puzzle: draws a student's board. */
    board?: Snippet<[Person]>;
    /** Leaves out who has erred, even if outcomes aren't hidden. */
    isDiscreet?: boolean;
  }
  let { model, view, onroom, people, cards, picked = $bindable(null), board, isDiscreet = false }: Props = $props();

  const uid = $props.id();
  /** About as many as an instructor can visit before the list changes. */
  const MOST = 4;
  const MOST_OFFLINE = 8;
  const LINGER_MS = 5000;

  let showsAll = $state(false);
  /** The entry that was opened in the list. Null if it was closed, and undefined until then. */
  let opened = $state<string | null>();
  /** The entries as they stood when the pointer came. A button must not move away from under it. */
  let held = $state.raw<readonly string[] | null>(null);
  let section = $state<HTMLElement>();

  const hidesMistakes = $derived(isDiscreet || hidden.outcomes);
  const everyone = $derived((people ?? peopleOf(view, [])).map((one) => (hidesMistakes ? withoutOutcomes(one) : one)));
  let before: readonly string[] = [];
  const needy = $derived.by(() => (before = needingHelp(everyone, before).map(({ student }) => student)));

  const students = $derived.by(() => {
    const first = showsAll ? needy : needy.slice(0, MOST);
    const listed = held === null ? first : [...held, ...(showsAll || held.length < MOST ? first : [])];
    // An open entry stays for a moment after its student has recovered.
    const kept = picked?.student ?? (opened && !listed.includes(opened) ? opened : null);
    return [...new Set(kept === null ? listed : [kept, ...listed])];
  });
  const entries = $derived(students.flatMap((id) => everyone.find(({ student }) => student === id) ?? []));
  const open = $derived(opened === undefined ? students[0] : opened);
  const unlisted = $derived(needy.filter((student) => !students.includes(student)).length);

  /** A room reports its own players' absence. */
  const offline = $derived(
    view.students.filter(({ is, place }) => is !== 'here' && (cards === undefined || place === null)),
  );
  const offlineWords = $derived.by(() => {
    if (hidden.names) return m.people_offline_count({ count: offline.length });
    const others = offline.length - MOST_OFFLINE;
    const names = offline.slice(0, MOST_OFFLINE).map(shownName);
    return m.people_offline_names({
      names: listed(others > 0 ? [...names, m.people_help_others({ count: others })] : names),
    });
  });

  $effect(() => {
    if (hidesMistakes) [opened, held] = [undefined, null];
  });

  $effect(() => {
    if (picked === null) return;
    opened = picked.student;
    untrack(() => void tick().then(() => section?.querySelector<HTMLElement>('li [aria-expanded]')?.focus()));
  });

  function toggle(student: string): void {
    opened = open === student ? null : student;
    if (picked === null || opened === picked.student) return;
    picked = null;
    if (opened === null) section?.focus();
  }

  /** The entry that was opened or closed in the list is dealt with, so the first one can be open by default again. */
  const isSettled = $derived(
    picked === null && held === null && (opened === null ? needy.length === 0 : !needy.includes(opened ?? '')),
  );
  $effect(() => {
    const timer = isSettled && opened !== undefined ? setTimeout(() => (opened = undefined), LINGER_MS) : undefined;
    return () => clearTimeout(timer);
  });
</script>

<section
  class="stack-2 no-outline"
  aria-labelledby={uid}
  tabindex="-1"
  bind:this={section}
  onpointerenter={({ pointerType }) => pointerType !== 'touch' && (held = students)}
  onpointerleave={() => (held = null)}
>
  <div class="top line-2">
    <h2 class="heading-5" id={uid}>{m.people_heading()}</h2>
    {#if needy.length > 0}<span class="chip">{m.people_in_trouble({ count: needy.length })}</span>{/if}
  </div>
  {#if entries.length > 0}
    <ul class="stack-2">
      {#each entries as one (one.student)}
        <HelpEntry
          {model}
          {one}
          {board}
          {onroom}
          card={cards?.find(({ code }) => code === one.room?.code)}
          isOpen={open === one.student}
          ontoggle={() => toggle(one.student)}
          onact={() => (opened = one.student)}
        />
      {/each}
    </ul>
  {:else}
    <div class="calm">
      {#if hidesMistakes}<p>{m.people_help_hidden()}</p>{:else}
        <p class="row-2 bold"><Icon name="check" />{m.people_help_nobody()}</p>
      {/if}
      {#if cards?.length || board}<p class="small">{m.people_help_pick()}</p>{/if}
    </div>
  {/if}
  {#if unlisted > 0 || (showsAll && needy.length > MOST)}
    <button class="button" aria-expanded={showsAll} onclick={() => ([showsAll, held] = [!showsAll, null])}>
      {showsAll ? m.people_fewer() : m.people_more({ count: unlisted })}
    </button>
  {/if}
  {#if offline.length > 0}<p class="calm item-line small breaks"><Icon name="offline" />{offlineWords}</p>{/if}
</section>

<style>
  .top {
    min-height: var(--touch);
  }
  .calm {
    padding: var(--s-3);
    border: 1px solid var(--edge);
    border-radius: var(--r-control);
    color: var(--ink-2);
  }
</style>
