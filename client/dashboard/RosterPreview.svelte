<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { ROLES, type Role } from './roster-columns.ts';
  import type { Roster } from './roster.ts';

  /** The first rows of a roster, with each column's role above it. */
  interface Props {
    roster: Roster;
    onchoose: (column: number, role: Role) => void;
  }
  let { roster, onchoose }: Props = $props();

  /** Limits the columns shown, because a gradebook has a column for each assignment. */
  const MOST = 8;

  const columns = $derived(
    roster.roles.map((role, i) => ({ role, i })).filter(({ role, i }) => i < MOST || role !== 'none'),
  );

  const WORDS: Readonly<Record<Role, () => string>> = {
    name: m.roster_role_name,
    first: m.roster_role_first,
    last: m.roster_role_last,
    id: m.roster_role_id,
    email: m.roster_role_email,
    username: m.roster_role_username,
    canvasId: m.roster_role_canvas_id,
    section: m.roster_role_section,
    none: m.roster_role_none,
  };
</script>

<p class="muted small">{m.roster_columns()}</p>
<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
<div class="scrolls" tabindex="0" role="region" aria-label={m.roster_columns()}>
  <table>
    <thead>
      <tr>
        {#each columns as { role, i } (i)}
          <td>
            <select
              class="select"
              value={role}
              aria-label={m.desk_roster_column_at({ number: i + 1, head: (roster.head ?? roster.rows[0])?.[i] ?? '' })}
              onchange={({ currentTarget: { value } }) => onchoose(i, value as Role)}
            >
              {#each ROLES as one (one)}<option value={one}>{WORDS[one]()}</option>{/each}
            </select>
          </td>
        {/each}
      </tr>
      {#if roster.head !== null}
        <tr>
          {#each columns as { role, i } (i)}
            <th class="muted" class:quiet={role === 'none'} scope="col">{roster.head[i]}</th>
          {/each}
        </tr>
      {/if}
    </thead>
    <tbody>
      {#each roster.rows as row, line (line)}
        <tr>
          {#each columns as { role, i } (i)}<td class:quiet={role === 'none'}>{row[i]}</td>{/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  table {
    border-collapse: collapse;
  }
  th,
  td {
    max-width: 14rem;
    padding: var(--s-1) var(--s-3) var(--s-1) 0;
    font-size: var(--text-1);
    text-align: start;
    overflow-wrap: anywhere;
  }
  tbody td {
    border-top: 1px solid var(--edge);
  }
  select {
    min-width: 6.5rem;
  }
</style>
