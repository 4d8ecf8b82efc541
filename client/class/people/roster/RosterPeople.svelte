<script lang="ts">
  import { identifiersOf } from '#shared/class/people/roster/roster.ts';
  import { m } from '#messages';
  import TickList from './TickList.svelte';
  import type { PlannedPerson } from './roster-plan.ts';

  /** Everyone whom an upload leaves on the roster, each of whom can be unticked. */
  let { people, ontick }: { people: readonly PlannedPerson[]; ontick: (key: string, on: boolean) => void } = $props();

  /** In the order of the list, which begins with those who most need a look. */
  const KINDS: Readonly<Record<PlannedPerson['is'], () => string>> = {
    'left-out': m.roster_person_left_out,
    new: m.roster_person_new,
    unlisted: m.roster_person_unlisted,
    known: () => '',
  };

  const isFirstRoster = $derived(people.every(({ is }) => is === 'new' || is === 'left-out'));
  const rows = $derived(
    Object.keys(KINDS)
      .flatMap((kind) => people.filter(({ is }) => is === kind))
      .map(({ key, entry, is, isTicked }) => ({
        key,
        isTicked,
        text: entry.name,
        detail: [...identifiersOf(entry), is === 'new' && isFirstRoster ? '' : KINDS[is]()].filter(Boolean).join(' · '),
      })),
  );
</script>

<TickList
  legend={m.roster_people({ ticked: people.filter(({ isTicked }) => isTicked).length, count: people.length })}
  hint={m.roster_people_words()}
  {rows}
  {ontick}
/>
