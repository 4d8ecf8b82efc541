<script lang="ts">
  import { rosterChange } from '../../shared/class/students/roster.ts';
  import { FILE_LIMITS, sizeFault } from '../../shared/files/text-file.ts';
  import type { DeskView } from '../../shared/wire/class-view.ts';
  import { MOST_NAMES } from '../../shared/room/names.ts';
  import type { ClassModel } from '../class/class-model.svelte.ts';
  import { m } from '../i18n/generated/messages.js';
  import { ROLES, type Role } from './roster-columns.ts';
  import { ENCODING_NAMES, ENCODINGS, type Encoding } from './roster-encoding.ts';
  import type { RosterRefusal, Sheet } from './roster-table.ts';
  import { openRoster } from './roster-file.ts';
  import { likeliestSheet, parseRoster } from './roster.ts';
  import RosterRemarks from './RosterRemarks.svelte';
  import Choice from '../parts/Choice.svelte';
  import Fold from '../parts/Fold.svelte';
  import SureButton from '../parts/SureButton.svelte';

  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  interface OpenFile {
    readonly blob: File;
    readonly encoding: Encoding | null;
    readonly sheets: readonly Sheet[];
    readonly sheet: number;
  }

  const uid = $props.id();

  let text = $state('');
  /** The column roles that the user chose. The other roles are guessed. */
  let chosen = $state.raw<ReadonlyMap<number, Role>>(new Map());
  /** The file that the text was read from, until the text is edited. */
  let file = $state.raw<OpenFile | null>(null);
  let refusal = $state.raw<RosterRefusal | null>(null);
  /** Counts changes of the source, so that a slow file doesn't replace a later one. */
  let changes = 0;
  /** A step apart from `only`, which would otherwise lose its tick whenever the view is replaced. */
  const isOnly = $derived(view.rosterOnly);
  let only = $derived(isOnly);
  let replaces = $state(false);
  let sent = $state(false);

  const roster = $derived(parseRoster(refusal === null ? text : '', chosen));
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

  function choose({ currentTarget: input }: { currentTarget: HTMLInputElement }): void {
    const blob = input.files?.[0];
    if (blob !== undefined) void open(blob);
    // The same file may be chosen again after it was corrected.
    input.value = '';
  }

  async function open(blob: File, encoding?: Encoding): Promise<void> {
    const own = (changes += 1);
    const opened = await openRoster(blob, encoding).catch((): RosterRefusal => ({ refused: 'unread' }));
    if (own !== changes) return;
    clear();
    if ('refused' in opened) refusal = opened;
    else show({ blob, ...opened, sheet: likeliestSheet(opened.sheets) });
  }

  function show(opened: OpenFile): void {
    file = opened;
    chosen = new Map();
    text = opened.sheets[opened.sheet]?.text ?? '';
  }

  function clear(): void {
    text = '';
    typed();
  }

  /** Sets a column's role. No two columns have the same role. */
  function setRole(column: number, role: Role): void {
    chosen = new Map([...[...chosen].filter(([other, its]) => other !== column && its !== role), [column, role]]);
  }

  function typed(): void {
    changes += 1;
    file = null;
    refusal = sizeFault('roster', text.length) === null ? null : { refused: 'too-large' };
    sent = false;
    if (text === '') chosen = new Map();
  }

  async function handIn(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!ready) return;
    if ((await model.ask('roster', { students: [...roster.students], only, mode })) !== null) return;
    clear();
    [sent, replaces] = [true, false];
  }

  function refusalWords(why: RosterRefusal): string {
    if (why.refused === 'format') return m.roster_refused_format({ format: why.format });
    return {
      'too-large': () => m.file_too_large({ limit: FILE_LIMITS.roster }),
      'unpacks-too-large': () => m.roster_refused_unpacked({ limit: FILE_LIMITS.unpackedRoster }),
      encrypted: m.roster_refused_encrypted,
      damaged: m.roster_refused_damaged,
      binary: m.roster_refused_binary,
      empty: m.roster_refused_empty,
      unread: m.file_unread,
    }[why.refused]();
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
    <label class="muted small" for="{uid}-text">{m.desk_roster_paste()}</label>
    <textarea id="{uid}-text" rows="6" bind:value={text} spellcheck="false" oninput={typed}></textarea>
    <div class="line-2">
      <!-- Any file can be chosen, so that an unsupported one gets an explanation. -->
      <label class="button"><input class="hidden" type="file" onchange={choose} />{m.desk_roster_file()}</label>
      {#if file !== null}<span class="breaks muted small">{file.blob.name}</span>{/if}
    </div>
    {#if file !== null}
      {@const shown = file}
      {#if shown.encoding !== null}
        <label class="muted small" for="{uid}-encoding">
          {shown.encoding.startsWith('utf') ? m.roster_encoding() : m.roster_encoding_guessed()}
        </label>
        <select
          class="select"
          id="{uid}-encoding"
          value={shown.encoding}
          onchange={({ currentTarget: { value } }) => void open(shown.blob, value as Encoding)}
        >
          {#each ENCODINGS as one (one)}<option value={one}>{ENCODING_NAMES[one]}</option>{/each}
        </select>
      {/if}
      {#if shown.sheets.length > 1}
        <label class="muted small" for="{uid}-sheet">{m.roster_sheet({ count: shown.sheets.length })}</label>
        <select
          class="select"
          id="{uid}-sheet"
          value={shown.sheet}
          onchange={({ currentTarget: { value } }) => show({ ...shown, sheet: Number(value) })}
        >
          {#each shown.sheets as { name }, i (i)}<option value={i}>{name}</option>{/each}
        </select>
      {/if}
    {/if}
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
      {#if refusal !== null}
        <p class="fault-text">{refusalWords(refusal)}</p>
      {:else if tooMany}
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
  textarea {
    padding: var(--s-2) var(--s-3);
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--sunk);
    color: var(--ink);
  }
  label.button {
    position: relative;
  }
  label.button:focus-within {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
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
