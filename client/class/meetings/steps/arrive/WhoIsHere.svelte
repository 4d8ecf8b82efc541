<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { grouped } from '#shared/class/base/collections.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { allStudents, attendanceOf, onlineStudents, rosterLabels } from '#client/ui/words/identities.ts';
  import { byName } from '#client/class/base/by-name.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import NamesSwitch from '#client/class/base/parts/NamesSwitch.svelte';
  import { watchRecords } from '#client/class/people/records.svelte.ts';

  /** `children` adds links beside the heading. */
  let { model, view, children }: DashboardProps & { children?: Snippet } = $props();

  const uid = $props.id();
  const { here, all } = $derived(attendanceOf(view));

  const section = $derived(view.sittings?.at(-1)?.section ?? null);
  const records = untrack(() => watchRecords(model, () => section !== null));
  /** The records begin with the roster, in its order. */
  const isExpected = (line: number): boolean => section === null || records.all?.[line]?.section === section;

  /** Students who have joined, and roster entries still missing. Names keep their position, so gaps stand out. */
  const people = $derived.by(() => {
    const online = new Set(onlineStudents(view.students).flatMap(({ key, record }) => [key, record]));
    const listed = [...rosterLabels(view.roster)]
      .map(([key, name]) => ({ name, here: online.has(key), stranger: false }))
      .filter((one, line) => one.here || isExpected(line));
    // Without a roster, the students of earlier meetings are the ones expected.
    const rest = view.roster.length > 0 ? view.students.filter((one) => !one.listed) : allStudents(view);
    // A student who was merged is among the absent under their other name.
    const others = [...grouped(rest, ({ record }) => [record])].map(([record, [first]]) => ({
      name: first?.name ?? m.room_nameless(),
      here: online.has(record),
      stranger: view.roster.length > 0,
    }));
    return [...listed, ...others].sort(byName);
  });
</script>

<section class="card pad-4 stack-3" aria-labelledby={uid}>
  <div class="spread wrap-0-3">
    <h2 class="heading-5" id={uid}>{here === all ? m.now_all_here({ here }) : m.now_here({ here, all })}</h2>
    <p class="wrap-0-3">
      {@render children?.()}
      {#if model.may('co-instructor')}
        <a class="muted tap-line" href={withBase(`/desk/${view.code}?tab=students`)}>{m.now_roster()}</a>
      {/if}
    </p>
  </div>
  {#if people.length === 0}
    <p class="muted">{view.joining === 'nobody' ? m.now_nobody_new() : m.now_nobody()}</p>
    <p><a class="button" href={withBase(`/desk/${view.code}/wall`)} target="_blank">{m.now_show_code()}</a></p>
  {:else if hidden.names}
    <p><NamesSwitch /></p>
  {:else}
    <ul class={['wrap-2 breaks', { many: people.length > 60 }]}>
      {#each people as { name, here: is, stranger }, i (i)}
        <li class={{ is }}>
          <bdi>{name}</bdi>
          {#if stranger}<small class="small">{m.dashboard_unlisted()}</small>{/if}
          {#if !is}<span class="hidden">{m.now_not_yet()}</span>{/if}
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  section {
    align-content: start;
  }
  li {
    position: relative;
    padding: 0.3em 0.85em;
    border: 1px dashed var(--line);
    border-radius: 1.1em;
    color: var(--ink-3);
  }
  .many {
    gap: var(--s-1);
    font-size: var(--text-1);
  }
  .is {
    border: 1px solid transparent;
    background: var(--sunk);
    color: var(--ink);
    font-weight: 600;
  }
  small {
    color: var(--away);
    font-weight: 400;
  }
</style>
