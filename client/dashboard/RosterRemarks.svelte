<script lang="ts">
  import { LONGEST_ID } from '../../shared/class/roster.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import type { Roster } from './roster.ts';

  /** What to check before a roster is uploaded: doubtful students, grouped by cause, and every skipped row. */
  let { roster }: { roster: Roster } = $props();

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

  const causes = $derived([...new Set(roster.doubts.map(({ what }) => what))]);

  function studentsWith(cause: Doubt): string {
    const doubts = roster.doubts.filter(({ what }) => what === cause);
    return doubts.map(({ name, line }) => m.roster_doubt_student({ name, line })).join(m.list_comma());
  }

  function skipWords({ what, name, line, first }: Skipped): string {
    const letters = [...name];
    return SKIPS[what]({ line, first, name: letters.length > QUOTED ? `${letters.slice(0, QUOTED).join('')}…` : name });
  }
</script>

{#each causes as cause (cause)}
  <div class="doubt">
    <p><Icon name="warn" /> {DOUBTS[cause]()}</p>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
    <p class="long muted small" tabindex="0">{studentsWith(cause)}</p>
  </div>
{/each}
{#if roster.remarks.length > 0}
  <div>
    <p>{m.desk_roster_left_out()}</p>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
    <ul class="long muted small" tabindex="0" aria-label={m.desk_roster_left_out()}>
      {#each roster.remarks as remark, i (i)}<li>{skipWords(remark)}</li>{/each}
    </ul>
  </div>
{/if}

<style>
  .doubt {
    padding: var(--s-2) var(--s-3);
    border-left: 4px solid var(--line);
    background: var(--sunk);
  }
  .long {
    max-height: 12rem;
    overflow: auto;
    overflow-wrap: anywhere;
  }
</style>
