<script lang="ts">
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { PersonInRoom } from './people.ts';
  import { shownName } from '../../people/student-names.ts';
  import PeopleList from './PeopleList.svelte';
  import type { RoomCardModel } from './room-card-model.svelte.ts';

  /** Who else needs help, within a student's dialog, which covers the dashboard's own list. */
  interface Props {
    /** The student whose dialog this is. */
    current: string;
    /** Everyone who needs help, the most urgent first. */
    queue: readonly PersonInRoom[];
    cards: readonly RoomCardModel[];
    onpick: (student: string) => void;
  }
  let { current, queue, cards, onpick }: Props = $props();

  /** How many students to list after the next one. */
  const MOST = 3;

  /** In the order of their visits. They go to the back of the queue, so that pressing on reaches everybody. */
  let visited = $state.raw<readonly string[]>([]);
  let button = $state<HTMLElement>();

  const [next, ...later] = $derived(
    queue
      .filter(({ student }) => student !== current)
      .sort((a, b) => visited.indexOf(a.student) - visited.indexOf(b.student)),
  );

  function visit(student: string): void {
    visited = [...visited.filter((one) => one !== current), current];
    // A pressed entry leaves the list, and would take the focus with it.
    button?.focus({ preventScroll: true });
    onpick(student);
  }
</script>

{#if next !== undefined}
  <div class="queue stack-2">
    <button class="button breaks" bind:this={button} onclick={() => visit(next.student)}>
      {m.people_next({ name: shownName(next) })}<Icon name="forward" />
    </button>
    {#if later.length > 0}
      <div class="later"><PeopleList people={later.slice(0, MOST)} {cards} onpick={visit} /></div>
    {/if}
    {#if later.length > MOST}
      <p class="later small muted">
        {m.people_next_others({ count: later.length - MOST })}
      </p>
    {/if}
  </div>
{/if}

<style>
  .queue {
    padding-top: var(--s-3);
    border-top: 1px solid var(--edge);
  }
  /* On a phone, the list would push the student's screen out of sight. */
  @media not all and (min-width: 62rem) {
    .later {
      display: none;
    }
  }
</style>
