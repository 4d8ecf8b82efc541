<script lang="ts">
  import { m } from '#messages';
  import { COLUMN_ROLES, type ColumnRole } from './roster-columns.ts';
  import type { Roster } from './roster.ts';

  /** A list's first rows, under the role of each column. `chosen`: the roles that the user chose. The others are guessed. */
  let { roster, chosen = $bindable() }: { roster: Roster; chosen: ReadonlyMap<number, ColumnRole> } = $props();

  /** Limits the columns shown, because a gradebook has a column for each assignment. */
  const MAX_COLUMNS = 8;

  const columns = $derived(
    roster.roles.map((role, i) => ({ role, i })).filter(({ role, i }) => i < MAX_COLUMNS || role !== 'none'),
  );

  const ROLE_WORDS: Readonly<Record<ColumnRole, () => string>> = {
    name: m.roster_role_name,
    first: m.roster_role_first,
    last: m.roster_role_last,
    id: m.roster_role_id,
    email: m.roster_role_email,
    username: m.roster_role_username,
    canvasId: m.roster_role_canvas_id,
    section: m.roster_role_section,
    status: m.roster_role_status,
    none: m.roster_role_none,
  };

  /** Sets a column's role. No two columns have the same role, except for statuses. */
  function setRole(column: number, role: ColumnRole): void {
    chosen = new Map([
      ...[...chosen].filter(([other, its]) => other !== column && (its !== role || role === 'status')),
      [column, role],
    ]);
  }
</script>

<p class="muted small">{m.roster_columns()}</p>
<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
<div class="scrolls" tabindex="0" role="region" aria-label={m.roster_columns()}>
  <table class="plain-table small breaks">
    <thead>
      <tr>
        {#each columns as { role, i } (i)}
          <td>
            <select
              class="select"
              value={role}
              aria-label={m.dashboard_roster_column_at({
                number: i + 1,
                head: (roster.head ?? roster.rows[0])?.[i] ?? '',
              })}
              onchange={({ currentTarget: { value } }) => setRole(i, value as ColumnRole)}
            >
              {#each COLUMN_ROLES as one (one)}<option value={one}>{ROLE_WORDS[one]()}</option>{/each}
            </select>
          </td>
        {/each}
      </tr>
      {#if roster.head !== null}
        <tr>
          {#each columns as { role, i } (i)}
            <th class={['muted', { quiet: role === 'none' }]} scope="col">{roster.head[i]}</th>
          {/each}
        </tr>
      {/if}
    </thead>
    <tbody>
      {#each roster.rows as row, line (line)}
        <tr>
          {#each columns as { role, i } (i)}
            <td class={{ quiet: role === 'none' }}>{row[i]?.normalize()}</td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  select {
    min-width: 6.5rem;
  }
</style>
