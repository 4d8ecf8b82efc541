<script lang="ts">
  import { MESSAGE_BYTES } from '#shared/wire/wire.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { MAX_NAMES } from '#shared/engine/room/names.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { COLUMN_ROLES, type ColumnRole } from './roster-columns.ts';
  import { correctionsTo } from './roster-corrections.ts';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { groupingOf, NO_GROUP_CHOICES } from './roster-groups.ts';
  import RosterGroups from './RosterGroups.svelte';
  import { leaversOn, withoutLeavers } from './roster-leavers.ts';
  import { matchedWith, type Lookalike } from './roster-matches.ts';
  import { parseRoster, type FlaggedRows } from './roster.ts';
  import RowsChoice from './RowsChoice.svelte';
  import { withIdentifier } from '#client/ui/words/identities.ts';
  import { correctedRoster, type RosterEntry } from '#shared/class/people/roster/roster.ts';
  import RosterRemarks from './RosterRemarks.svelte';
  import SheetInput from './SheetInput.svelte';
  import Choice from '#client/ui/parts/Choice.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';

  let { model, view }: DashboardProps = $props();

  /** The least time between two previews, because every keystroke and every arrival may change them. */
  const PAUSE_MS = 400;
  /** Leaves room for the request's other fields. */
  const MAX_BYTES = MESSAGE_BYTES - 200;

  let text = $state('');
  /** The column roles that the user chose. The other roles are guessed. */
  let chosen = $state.raw<ReadonlyMap<number, ColumnRole>>(new Map());
  let choices = $state.raw(NO_GROUP_CHOICES);
  let byName = $state(false);
  let hidden = $state.raw<readonly number[]>([]);
  let leavesOut = $state.raw<ReadonlyMap<FlaggedRows['status'], boolean>>(new Map());
  /** Off by default, because a student who has dropped out of this list's section may be in another section. */
  let removesLeavers = $state(false);
  let mergesLookalikes = $state(true);
  let isSending = $state(false);
  let input = $state<SheetInput>();
  /** A separate derived value, or the `only` checkbox would be reset whenever the view is replaced. */
  const isOnly = $derived(view.rosterOnly);
  let only = $derived(isOnly);
  const hasMet = $derived(
    view.roster.length > 0 && view.meetings.some(({ number, began }) => began !== null && number !== view.meeting),
  );
  let replaces = $state(false);
  let sent = $state(false);

  const roster = $derived(parseRoster(text, { chosen, byName, hidden, leavesOut }));
  const mode: 'add' | 'replace' = $derived(replaces || view.roster.length === 0 ? 'replace' : 'add');
  /** The view is replaced far more often than these change, and reading the groups takes a while. */
  const stored = $derived(JSON.stringify({ roster: view.roster, sections: view.sections }));
  const before = $derived(JSON.parse(stored) as Pick<DashboardView, 'roster' | 'sections'>);
  /** A list that is too long to upload isn't compared with the roster. */
  const usable = $derived(roster.tooMany ? parseRoster('') : roster);
  const reread = $derived(correctionsTo(before.roster, usable));
  const matched = $derived(matchedWith(correctedRoster(before.roster, reread), usable, { mode, mergesLookalikes }));
  const corrections = $derived([...reread, ...matched.corrections]);
  const current = $derived({ ...before, roster: correctedRoster(before.roster, corrections) });
  const grouping = $derived(groupingOf(matched, current, choices));
  const leavers = $derived(mode === 'add' ? leaversOn(current.roster, matched) : []);
  const list = $derived(
    removesLeavers && leavers.length > 0 && grouping.students !== null
      ? { students: [...withoutLeavers(current.roster, grouping.students, leavers)], mode: 'replace' as const }
      : { students: [...(grouping.students ?? [])], mode },
  );
  const upload = $derived({ ...list, ...(corrections.length > 0 && { corrections: [...corrections] }) });
  const found = $derived(roster.students.length + roster.leftOut.length);
  const uploadText = $derived(JSON.stringify(upload));
  const isTooLarge = $derived(new Blob([uploadText]).size > MAX_BYTES);
  const isComplete = $derived(upload.students.length > 0 && !isTooLarge);

  // Only the server knows who has been moved by hand, and whose earlier work an entry would get.
  const fetched = new LiveQuery(
    async () => {
      const of = uploadText;
      const request = { ...upload, only, preview: true };
      const reply = isComplete ? await withRetry(() => model.request('roster', request)) : null;
      return { of, ok: true, reply } as const;
    },
    () => (isComplete ? `${model.status.state} ${view.records.changes} ${uploadText}` : null),
    { pause: () => PAUSE_MS },
  );
  const preview = $derived(fetched.answer?.of === uploadText ? fetched.answer.reply : null);
  const shown = $derived(preview?.ok ? preview : null);

  /** Limits the columns shown, because a gradebook has a column for each assignment. */
  const MAX_COLUMNS = 8;

  const columns = $derived(
    roster.roles.map((role, i) => ({ role, i })).filter(({ role, i }) => i < MAX_COLUMNS || role !== 'none'),
  );

  /** Saves the roster-only setting. With an empty roster it would lock everybody out, so it is then saved with the upload. */
  async function saveOnly(): Promise<void> {
    if (view.roster.length === 0) return;
    if ((await model.ask('roster', { students: [], only, mode: 'add' })) !== null) only = isOnly;
  }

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

  function read(next: string, isNew: boolean): void {
    text = next;
    sent = false;
    if (isNew) {
      chosen = new Map();
      choices = NO_GROUP_CHOICES;
      byName = false;
      leavesOut = new Map();
      removesLeavers = false;
      mergesLookalikes = true;
    }
  }

  const labelOf = (entry: RosterEntry): string => withIdentifier(entry.name, entry);
  const lookalikeLabel = ({ entry, stored: alike }: Lookalike): string =>
    `${labelOf(entry)} → ${alike.map(labelOf).join(' / ')}`;

  async function handIn(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (preview?.ok === false) void fetched.refresh();
    if (shown?.digest === undefined || isSending) return;
    isSending = true;
    const refusal = await model.ask('roster', { ...upload, only, seen: shown.digest });
    isSending = false;
    fetched.answer = null;
    if (refusal !== null) {
      void fetched.refresh();
      return;
    }
    input?.clear();
    sent = true;
    replaces = false;
  }
</script>

<div>
  {#if view.roster.length > 0}
    <h3 class="heading-4">
      {m.dashboard_roster()} <span class="small quiet">{m.people_count({ count: view.roster.length })}</span>
    </h3>
    <p class="quiet small">{view.rosterOnly ? m.dashboard_roster_only_on() : m.dashboard_roster_only_off()}</p>
    <div>
      <SureButton
        sure={m.dashboard_roster_clear_sure()}
        onsure={() => void model.ask('roster', { students: [], only: false, mode: 'replace' })}
      >
        {m.dashboard_roster_clear()}
      </SureButton>
    </div>
  {/if}
  <form class="side-by-side" onsubmit={(event) => void handIn(event)}>
    <div class="stack-2 one-column">
      <SheetInput
        bind:this={input}
        label={m.dashboard_roster_paste()}
        rows={6}
        onchange={read}
        onhidden={(lines: readonly number[]) => (hidden = lines)}
      />
      {#if roster.roles.length > 1}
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
      {/if}
      {#if view.roster.length > 0 && found > 0}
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
      {#if byName || roster.doubts.some(({ what }) => what === 'namesake')}
        <TickBox label={m.roster_by_name()} bind:checked={byName} />
      {/if}
    </div>
    <div class="stack-3 one-column">
      {#each roster.flagged as { status, entries, isStaff, isLeftOut } (status)}
        {const count = $derived(entries.length)}
        {const leaveOut = $derived(isStaff ? m.roster_leave_out_staff : m.roster_leave_out)}
        <RowsChoice
          label={status === null ? m.roster_leave_out_hidden({ count }) : leaveOut({ count, status })}
          names={entries.map(labelOf)}
          checked={isLeftOut}
          onchange={(checked: boolean) => (leavesOut = new Map([...leavesOut, [status, checked]]))}
        />
      {/each}
      {#if matched.lookalikes.length > 0}
        <RowsChoice
          label={m.roster_lookalikes({ count: matched.lookalikes.length })}
          names={matched.lookalikes.map(lookalikeLabel)}
          checked={mergesLookalikes}
          onchange={(checked: boolean) => (mergesLookalikes = checked)}
        />
      {/if}
      {#if leavers.length > 0}
        <RowsChoice
          label={m.roster_remove_leavers({ count: leavers.length })}
          names={leavers.map(labelOf)}
          checked={removesLeavers}
          onchange={(checked: boolean) => (removesLeavers = checked)}
        />
      {/if}
      {#if grouping.groups.length > 0}<RosterGroups {grouping} bind:choices />{/if}
      <div class={['stack-2 no-gap', { ruled: grouping.groups.length > 0 }]} role="status">
        {#if sent}<p>{m.dashboard_roster_sent()}</p>{/if}
        {#if roster.tooMany}
          <p class="fault-text">{m.dashboard_roster_too_many({ most: MAX_NAMES })}</p>
        {:else if roster.roles.length > 0}
          {#if roster.students.length === 0 && found > 0}
            <p>{m.roster_all_left_out()}</p>
          {:else}
            <p>
              {m.dashboard_roster_count({ count: roster.students.length, first: roster.students[0]?.name ?? '' })}
            </p>
          {/if}
          {#if leavers.length > 0 && !removesLeavers}
            <p class="bold">
              {m.roster_leavers_stay({ count: leavers.length })}
            </p>
          {/if}
          {#if hasMet && shown?.effect?.students.some(({ kind }) => kind === 'added')}
            <p class="bold">
              {m.roster_late()}
            </p>
          {/if}
          <RosterRemarks {roster} {grouping} change={shown?.effect ?? null} />
          {#if grouping.students === null}
            <p class="bold">{grouping.needsTicks ? m.roster_needs_ticks() : m.roster_needs_picks()}</p>
          {:else if isTooLarge}
            <p class="fault-text">{m.roster_too_large()}</p>
          {:else if preview?.ok === false}
            <p class="fault-text">{refusalWords(preview)}</p>
          {:else if isComplete && preview === null}
            <p class="muted">{m.roster_checking()}</p>
          {/if}
        {/if}
      </div>
      <TickBox label={m.dashboard_roster_only()} bind:checked={only} onchange={() => void saveOnly()} />
      <div>
        <button class={['button', { primary: shown !== null }]} aria-disabled={shown === null || isSending}>
          {m.dashboard_roster_hand_in()}
        </button>
      </div>
    </div>
  </form>
</div>

<style>
  form {
    --side: 24rem;
    max-width: 72rem;
    padding-top: var(--s-2);
  }
  select {
    min-width: 6.5rem;
  }
</style>
