<script lang="ts">
  import { grouped } from '../../../shared/class/collections.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import { allStudents, attendanceOf, rollOf } from '../../words/identities.ts';

  /** Students who have joined, and roster entries still missing. Names keep their position, so gaps stand out. */
  let { view }: { view: DeskView } = $props();

  const people = $derived.by(() => {
    const isHere = (some: DeskView['absent']): boolean => some.some((one) => 'is' in one && one.is === 'here');
    const listed = rollOf(view).map(({ label, students }) => ({
      name: label,
      here: isHere(students),
      stranger: false,
    }));
    // Without a roster, the students of earlier meetings are the ones expected.
    const rest = listed.length > 0 ? view.students.filter((one) => !one.listed) : allStudents(view);
    const others = [...grouped(rest, ({ record }) => [record]).values()].map((students) => ({
      name: students[0]?.name ?? m.room_nameless(),
      here: isHere(students),
      stranger: listed.length > 0,
    }));
    return [...listed, ...others].sort((a, b) => a.name.localeCompare(b.name));
  });
</script>

<section class="stack-3" aria-labelledby="who-is-here">
  <h2 class="heading-5" id="who-is-here">{m.now_here(attendanceOf(view))}</h2>
  {#if people.length === 0}
    <p class="quiet large">{m.now_nobody()}</p>
  {:else}
    <ul>
      {#each people as { name, here: is, stranger }, i (i)}
        <li class:is>
          <Icon name={is ? 'check' : 'wait'} /><span>
            <bdi>{name}</bdi>{#if stranger}<small class="fault-text">{m.desk_unlisted()}</small>{/if}
          </span>{#if !is}<span class="hidden">
              {m.now_not_yet()}
            </span>{/if}
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 10.5rem), 1fr));
    gap: 0.35rem;
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    min-width: 0;
    min-height: 2.6rem;
    padding: 0 var(--s-3);
    border-radius: var(--r-paper);
    color: var(--ink-3);
    overflow-wrap: anywhere;
  }
  li :global(.icon) {
    flex: none;
    width: 1.1rem;
    height: 1.1rem;
  }
  small {
    display: block;
  }
  .is {
    background: var(--raised);
    box-shadow: var(--lift-1);
    color: var(--ink);
    font-weight: 600;
  }
  .is :global(.icon) {
    color: var(--army-3);
  }
  @media (forced-colors: active) {
    .is {
      border: 1px solid;
    }
  }
</style>
