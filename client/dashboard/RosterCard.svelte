<script lang="ts">
  import { rosterChange } from '../../shared/class/students/roster.ts';
  import type { DeskView } from '../../shared/wire/class-view.ts';
  import { MOST_NAMES } from '../../shared/room/names.ts';
  import type { ClassModel } from '../class/class-model.svelte.ts';
  import { m } from '../i18n/generated/messages.js';
  import { ROLES, type Role } from './roster-columns.ts';
  import { parseRoster } from './roster.ts';
  import RosterRemarks from './RosterRemarks.svelte';
  import SheetInput from './SheetInput.svelte';
  import Choice from '../parts/Choice.svelte';
  import Fold from '../parts/Fold.svelte';
  import SureButton from '../parts/SureButton.svelte';

  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  let text = $state('');
  /** The column roles that the user chose. The other roles are guessed. */
  let chosen = $state.raw<ReadonlyMap<number, Role>>(new Map());
  let input = $state<SheetInput>();
  /** A step apart from `only`, which would otherwise lose its tick whenever the view is replaced. */
  const isOnly = $derived(view.rosterOnly);
  let only = $derived(isOnly);
  let replaces = $state(false);
  let sent = $state(false);

  const roster = $derived(parseRoster(text, chosen));
  const size = $derived(view.roster.length === 0 ? '' : m.people_count({ count: view.roster.length }));
  const mode = $derived(replaces || view.roster.length === 0 ? 'replace' : 'add');
  /** The view is replaced far more often than the roster changes, and comparing two rosters takes a while. */
  const stored = $derived(JSON.stringify(view.roster));
  const change = $derived(rosterChange(JSON.parse(stored) as DeskView['roster'], roster.students, mode));
  const tooMany = $derived(roster.tooMany || change.roster.length > MOST_NAMES);
  const ready = $derived(roster.students.length > 0 && !tooMany);

  /** Limits the columns shown, because a gradebook has a column for each assignment. */
  const MOST_COLUMNS = 8;

  const columns = $derived(
    roster.roles.map((role, i) => ({ role, i })).filter(({ role, i }) => i < MOST_COLUMNS || role !== 'none'),
  );

  const ROLE_WORDS: Readonly<Record<Role, () => string>> = {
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

  /** Sets a column's role. No two columns have the same role. */
  function setRole(column: number, role: Role): void {
    chosen = new Map([...[...chosen].filter(([other, its]) => other !== column && its !== role), [column, role]]);
  }

  function read(next: string, isNew: boolean): void {
    [text, sent] = [next, false];
    if (isNew) chosen = new Map();
  }

  async function handIn(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!ready) return;
    if ((await model.ask('roster', { students: [...roster.students], only, mode })) !== null) return;
    input?.clear();
    [sent, replaces] = [true, false];
  }
</script>

<Fold heading={m.desk_roster()} beside={size} kept>
  {#if view.roster.length > 0}
    <p class="quiet small">{view.rosterOnly ? m.desk_roster_only_on() : m.desk_roster_only_off()}</p>
    <div>
      <SureButton
        sure={m.desk_roster_clear_sure()}
        onsure={() => void model.ask('roster', { students: [], only: false, mode: 'replace' })}
      >
        {m.desk_roster_clear()}
      </SureButton>
    </div>
  {/if}
  <form class="stack-2" onsubmit={(event) => void handIn(event)}>
    <SheetInput bind:this={input} label={m.desk_roster_paste()} rows={6} onchange={read} />
    {#if roster.roles.length > 1}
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
                    aria-label={m.desk_roster_column_at({
                      number: i + 1,
                      head: (roster.head ?? roster.rows[0])?.[i] ?? '',
                    })}
                    onchange={({ currentTarget: { value } }) => setRole(i, value as Role)}
                  >
                    {#each ROLES as one (one)}<option value={one}>{ROLE_WORDS[one]()}</option>{/each}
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
    {/if}
    {#if view.roster.length > 0 && roster.students.length > 0}
      <Choice
        legend={m.roster_mode()}
        options={[
          [false, m.roster_mode_add()],
          [true, m.roster_mode_replace()],
        ]}
        value={replaces}
        onchange={(value: boolean) => (replaces = value)}
      />
    {/if}
    <div class="stack-2" role="status">
      {#if sent}<p>{m.desk_roster_sent()}</p>{/if}
      {#if tooMany}
        <p class="fault-text">{m.desk_roster_too_many({ most: MOST_NAMES })}</p>
      {:else if roster.roles.length > 0}
        <p>{m.desk_roster_count({ count: roster.students.length, first: roster.students[0]?.name ?? '' })}</p>
        <RosterRemarks {roster} change={ready && view.roster.length > 0 ? change : null} />
      {/if}
    </div>
    <label class="option">
      <input class="small-tick-box" type="checkbox" bind:checked={only} />{m.desk_roster_only()}
    </label>
    <div><button class="button" aria-disabled={!ready}>{m.desk_roster_hand_in()}</button></div>
  </form>
</Fold>

<style>
  form {
    grid-template-columns: minmax(0, 1fr);
    max-width: 40rem;
    padding-top: var(--s-2);
  }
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
  td select {
    min-width: 6.5rem;
  }
</style>
