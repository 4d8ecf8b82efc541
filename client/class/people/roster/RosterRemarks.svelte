<script lang="ts">
  import { grouped } from '#shared/class/base/collections.ts';
  import { LONGEST_ID, type RosterEntry } from '#shared/class/people/roster/roster.ts';
  import { LONGEST_SECTION } from '#shared/class/base/sections.ts';
  import type { RosterEffect, StudentChange } from '#shared/class/people/roster/roster-effect.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { withIdentifier } from '#client/ui/words/identities.ts';
  import type { Grouping } from './roster-groups.ts';
  import { entryDetails } from './roster-words.ts';
  import type { Roster } from './roster.ts';

  /** What to check before a roster is uploaded: doubtful students by cause, skipped rows, and what will change. */
  let { roster, grouping, change }: { roster: Roster; grouping: Grouping; change: RosterEffect | null } = $props();

  type Skipped = Roster['remarks'][number];
  type Doubt = Roster['doubts'][number]['what'];

  const DOUBTS: Readonly<Record<Doubt, () => string>> = {
    'rounded-id': m.roster_doubt_rounded,
    'long-id': () => m.roster_doubt_long_id({ most: LONGEST_ID }),
    'bad-email': m.roster_doubt_email,
    garbled: m.roster_doubt_garbled,
    'half-name': m.roster_doubt_half_name,
    'extra-cells': m.roster_doubt_cells,
    namesake: m.roster_doubt_namesake,
    'shared-id': m.roster_doubt_shared_id,
    disputed: m.roster_doubt_disputed,
    'long-group': () => m.roster_doubt_long_group({ most: LONGEST_SECTION }),
    'no-id': m.roster_doubt_no_id,
  };
  const SKIPS: Readonly<Record<Skipped['what'], (remark: Omit<Skipped, 'what'>) => string>> = {
    blank: ({ line, first }) =>
      first === line ? m.dashboard_roster_blank({ line }) : m.roster_skip_blanks({ first, line }),
    'no-student': m.roster_skip_note,
    'test-student': m.roster_skip_test,
    nameless: m.roster_skip_nameless,
    unreadable: m.class_roster_unreadable,
    'too-long': m.dashboard_roster_long,
    duplicate: m.dashboard_roster_duplicate,
    unclear: m.roster_skip_unclear,
  };
  const CHANGES: Readonly<Record<StudentChange['kind'], (params: { count: number }) => string>> = {
    removed: m.roster_change_removed,
    moved: m.roster_change_moved,
    changed: m.roster_change_changed,
    added: m.roster_change_added,
    matched: m.roster_change_matched,
    kept: m.roster_change_kept,
  };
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
  const skips = $derived<Group>({ heading: m.dashboard_roster_left_out(), lines: roster.remarks.map(skipWords) });
  const changes = $derived(change === null ? [] : changesIn(change));

  const ungrouped = $derived.by((): Group => {
    const lines = (grouping.groups.some(({ isTicked }) => isTicked) ? grouping.members : [])
      .filter(({ options }) => options.length === 0)
      .map(({ entry, cells }) => [withIdentifier(entry.name, entry), ...cells].join(' · '));
    return { heading: m.roster_groups_outside({ count: lines.length }), lines, warns: true };
  });

  function changesIn({ students, sections }: RosterEffect): readonly Group[] {
    // The matches of LMS accounts have a list of their own.
    const told = students.filter(({ kind, student }) => kind !== 'matched' || student.lmsId === undefined);
    const ofStudents = Object.entries(CHANGES).map(([kind, words]) => {
      const lines = told.filter((one) => one.kind === kind).map(changeWords);
      return { heading: words({ count: lines.length }), lines, warns: kind === 'removed' || kind === 'moved' };
    });
    const lines = sections.map(({ section, before, after }) => {
      if (after === null) return m.roster_section_gone({ section });
      return before === null
        ? m.roster_section_new({ section, after })
        : m.roster_section_size({ section, before, after });
    });
    return [{ heading: m.roster_change_sections(), lines }, ...ofStudents];
  }

  function changeWords(one: StudentChange): string {
    const label = withIdentifier(one.student.name, one.student);
    const none = m.section_none();
    const details = (entry: RosterEntry): string => [entryDetails(entry), entry.section].filter(Boolean).join(' · ');
    switch (one.kind) {
      case 'removed':
        return label;
      case 'added':
        return one.section === null ? label : `${label} → ${one.section}`;
      case 'changed':
        return `${details(one.before)} → ${details(one.student)}`;
      case 'moved':
        return `${label} · ${one.from ?? none} → ${one.to ?? none}`;
      case 'kept':
        return `${label} · ${one.section ?? none}`;
      case 'matched':
        return `${one.name ?? m.room_nameless()} → ${label}`;
    }
  }

  function skipWords({ what, name, line, first }: Skipped): string {
    const letters = [...name];
    return SKIPS[what]({ line, first, name: letters.length > QUOTED ? `${letters.slice(0, QUOTED).join('')}…` : name });
  }
</script>

{#each
  [...doubts, skips, ungrouped, ...changes].filter(({ lines }) => lines.length > 0) as {
    heading,
    lines,
    warns,
  } (heading)
}
  <div>
    <p class={{ bold: warns }}>
      {#if warns}<Icon name="warn" />{/if}
      {heading}
    </p>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
    <ul class="short-list muted small breaks" tabindex="0" aria-label={heading}>
      {#each lines as line, i (i)}<li>{line}</li>{/each}
    </ul>
  </div>
{/each}
{#if change !== null}
  {const isSame = $derived(change.sections.length === 0 && change.students.every(({ kind }) => kind === 'kept'))}
  <p>{isSame ? m.roster_change_none() : m.roster_change_total({ count: change.total })}</p>
{/if}
