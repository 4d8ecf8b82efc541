<script lang="ts">
  import { grouped } from '../../shared/class/collections.ts';
  import {
    identifiersOf,
    LONGEST_ID,
    type RosterChange,
    type RosterEntry,
  } from '../../shared/class/students/roster.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import { withIdentifier } from '../words/identities.ts';
  import type { Roster } from './roster.ts';

  /** What to check before a roster is uploaded: doubtful students by cause, skipped rows, and what will change. */
  let { roster, change }: { roster: Roster; change: RosterChange | null } = $props();

  type Skipped = Roster['remarks'][number];
  type Doubt = Roster['doubts'][number]['what'];

  const DOUBTS: Readonly<Record<Doubt, () => string>> = {
    'rounded-id': m.roster_doubt_rounded,
    'long-id': () => m.roster_doubt_long_id({ most: LONGEST_ID }),
    'bad-email': m.roster_doubt_email,
    garbled: m.roster_doubt_garbled,
    'extra-cells': m.roster_doubt_cells,
    namesake: m.roster_doubt_namesake,
    'shared-id': m.roster_doubt_shared_id,
    'no-id': m.roster_doubt_no_id,
  };
  const SKIPS: Readonly<Record<Skipped['what'], (remark: Omit<Skipped, 'what'>) => string>> = {
    blank: ({ line, first }) =>
      first === line ? m.desk_roster_blank({ line }) : m.roster_skip_blanks({ first, line }),
    'no-student': m.roster_skip_note,
    'test-student': m.roster_skip_test,
    nameless: m.roster_skip_nameless,
    unreadable: m.class_roster_unreadable,
    'too-long': m.desk_roster_long,
    duplicate: m.desk_roster_duplicate,
  };
  /** How much of a skipped row is quoted. */
  const QUOTED = 80;

  interface Group {
    readonly heading: string;
    readonly lines: readonly string[];
    readonly warns?: boolean;
  }

  const doubts = $derived(
    [...grouped(roster.doubts, ({ what }) => [what])].map(([cause, students]): Group => ({
      heading: DOUBTS[cause](),
      lines: students.map(({ name, line }) => m.roster_doubt_student({ name, line })),
      warns: true,
    })),
  );
  const skips = $derived<Group>({ heading: m.desk_roster_left_out(), lines: roster.remarks.map(skipWords) });
  const changes = $derived(change === null ? [] : changesIn(change));

  function changesIn({ removed, changed, added }: RosterChange): readonly Group[] {
    const label = (entry: RosterEntry): string => withIdentifier(entry.name, entry);
    const details = (entry: RosterEntry): string =>
      [entry.name, ...identifiersOf(entry), entry.canvasId, entry.section].filter(Boolean).join(' · ');
    const edits = changed.map(({ before, after }) => `${details(before)} → ${details(after)}`);
    return [
      { heading: m.roster_change_removed({ count: removed.length }), lines: removed.map(label), warns: true },
      { heading: m.roster_change_changed({ count: changed.length }), lines: edits },
      { heading: m.roster_change_added({ count: added.length }), lines: added.map(label) },
    ];
  }

  function skipWords({ what, name, line, first }: Skipped): string {
    const letters = [...name];
    return SKIPS[what]({ line, first, name: letters.length > QUOTED ? `${letters.slice(0, QUOTED).join('')}…` : name });
  }
</script>

{#each [...doubts, skips, ...changes].filter(({ lines }) => lines.length > 0) as { heading, lines, warns } (heading)}
  <div>
    <p class:bold={warns}>
      {#if warns}<Icon name="warn" />{/if}
      {heading}
    </p>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
    <ul class="muted small breaks" tabindex="0" aria-label={heading}>
      {#each lines as line, i (i)}<li>{line}</li>{/each}
    </ul>
  </div>
{/each}
{#if change !== null}
  {@const isSame = changes.every(({ lines }) => lines.length === 0)}
  <p>{isSame ? m.roster_change_none() : m.roster_change_total({ count: change.roster.length })}</p>
{/if}

<style>
  ul {
    max-height: 12rem;
    overflow: auto;
  }
</style>
