<script lang="ts">
  import { untrack } from 'svelte';
  import { grouped } from '#shared/class/base/collections.ts';
  import type { RosterEffect } from '#shared/class/people/roster/roster-effect.ts';
  import { m } from '#messages';
  import type { PlannedPerson } from './roster-plan.ts';
  import { entryDetails } from './roster-words.ts';
  import TickList from './TickList.svelte';

  /** Whose record each LMS account is about to get. People can edit their name and address there, so a match may be wrong. */
  interface Props {
    /** Null while the server works it out. */
    change: RosterEffect | null;
    people: readonly PlannedPerson[];
    apart: readonly string[];
    onchange: (apart: readonly string[]) => void;
  }
  let { change, people, apart, onchange }: Props = $props();

  interface Match {
    readonly key: string;
    readonly text: string;
    readonly detail: string;
  }

  let matches = $state.raw<readonly Match[]>([]);
  // An unticked match is missing from the next preview, but has to stay in its place so that it can be ticked again.
  $effect.pre(() => {
    if (change === null) return;
    const next = matchesIn(change);
    untrack(() => {
      const kept = matches.flatMap((old) => next.get(old.key) ?? (apart.includes(old.key) ? old : []));
      matches = [...new Set([...kept, ...next.values()])];
    });
  });

  function matchesIn({ students }: RosterEffect): ReadonlyMap<string, Match> {
    const all = students.flatMap((one) => (one.kind === 'matched' ? [one] : []));
    const byAccount = grouped(all, ({ student: { lmsId } }) => (lmsId === undefined ? [] : [lmsId]));
    return new Map(
      [...byAccount].map(([key, own]) => {
        // The upload may give the account the roster's name, but the instructor must see the one in the course.
        const account = untrack(() => people.find(({ entry }) => entry.lmsId === key)?.entry) ?? own[0]?.student;
        const records = own.map(({ before, name }) =>
          before ? entryDetails(before) : m.roster_match_joined({ name: name ?? m.room_nameless() }),
        );
        return [key, { key, text: account ? entryDetails(account) : '', detail: `→ ${records.join(m.list_comma())}` }];
      }),
    );
  }
</script>

{#if matches.length > 0}
  <TickList
    legend={m.roster_matches()}
    hint={m.roster_matches_words()}
    rows={matches.map((match) => ({ ...match, isTicked: !apart.includes(match.key) }))}
    ontick={(key, on) => onchange(on ? apart.filter((one) => one !== key) : [...apart, key])}
  />
{/if}
