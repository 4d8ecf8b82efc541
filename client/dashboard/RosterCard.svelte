<script lang="ts">
  import type { DeskView } from '../../shared/wire/class-view.ts';
  import { MOST_NAMES } from '../../shared/room/names.ts';
  import { m } from '../i18n/generated/messages.js';
  import type { DashboardRequests } from './requests.svelte.ts';
  import type { Role } from './roster-columns.ts';
  import { decodeText, ENCODING_NAMES, ENCODINGS, guessEncoding, type Encoding } from './roster-encoding.ts';
  import { missingOf, parseRoster, type RosterRemark } from './roster.ts';
  import RosterPreview from './RosterPreview.svelte';
  import Fold from '../parts/Fold.svelte';
  import SureButton from '../parts/SureButton.svelte';

  let { view, requests }: { view: DeskView; requests: DashboardRequests } = $props();

  const uid = $props.id();

  let text = $state('');
  /** The column roles that the user chose. The other roles are guessed. */
  let chosen = $state.raw<ReadonlyMap<number, Role>>(new Map());
  /** The file that the text was read from. */
  let file = $state.raw<{ readonly bytes: Uint8Array; readonly encoding: Encoding } | null>(null);
  let only = $derived(view.rosterOnly);
  let sent = $state(false);

  const roster = $derived(parseRoster(text, chosen));
  const tooMany = $derived(roster.students.length > MOST_NAMES);
  const missing = $derived(
    missingOf(
      view.roster,
      view.students.map(({ name }) => name),
    ),
  );
  const come = $derived(
    view.roster.length === 0
      ? ''
      : m.desk_roster_state({ come: view.roster.length - missing.length, all: view.roster.length }),
  );
  const ready = $derived(roster.students.length > 0 && !tooMany);

  async function readFile({ currentTarget }: { currentTarget: HTMLInputElement }): Promise<void> {
    const picked = currentTarget.files?.[0];
    if (picked === undefined) return;
    const bytes = new Uint8Array(await picked.arrayBuffer());
    readAs(bytes, guessEncoding(bytes));
  }

  function readAs(bytes: Uint8Array, encoding: Encoding): void {
    file = { bytes, encoding };
    text = decodeText(bytes, encoding);
    chosen = new Map();
    sent = false;
  }

  /** Sets a column's role. No two columns have the same role. */
  function withRole(before: ReadonlyMap<number, Role>, column: number, role: Role): ReadonlyMap<number, Role> {
    const others = [...before].filter(([other, its]) => other !== column && its !== role);
    return new Map([...others, [column, role]]);
  }

  function typed(): void {
    file = null;
    sent = false;
  }

  async function handIn(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!ready) return;
    sent = await requests.ask('roster', { students: [...roster.students], only });
    if (!sent) return;
    text = '';
    file = null;
    chosen = new Map();
  }

  function remarkWords({ line, what, name, first }: RosterRemark): string {
    if (what === 'blank') return m.desk_roster_blank({ line });
    if (what === 'unreadable') return m.class_roster_unreadable({ line, name });
    return what === 'duplicate' ? m.desk_roster_duplicate({ line, name, first }) : m.desk_roster_long({ line, name });
  }
</script>

<Fold heading={m.desk_roster()} beside={come} kept>
  {#if view.roster.length > 0}
    <p>
      {missing.length === 0 ? m.desk_roster_all_come() : m.desk_roster_missing({ names: missing.join(m.list_comma()) })}
    </p>
    <p class="quiet small">{view.rosterOnly ? m.desk_roster_only_on() : m.desk_roster_only_off()}</p>
    <div>
      <SureButton
        sure={m.desk_roster_clear_sure()}
        onsure={() => void requests.ask('roster', { students: [], only: false })}
      >
        {m.desk_roster_clear()}
      </SureButton>
    </div>
  {/if}
  <form class="stack-2" onsubmit={(event) => void handIn(event)}>
    <label class="muted small" for="{uid}-text">{m.desk_roster_paste()}</label>
    <textarea id="{uid}-text" rows="6" bind:value={text} spellcheck="false" oninput={typed}></textarea>
    <label class="muted small" for="{uid}-file">{m.desk_roster_file()}</label>
    <input
      id="{uid}-file"
      type="file"
      accept=".csv,.txt,.tsv,text/csv,text/plain"
      onchange={(event) => void readFile(event)}
    />
    {#if file !== null}
      <label class="muted small" for="{uid}-encoding">{m.roster_encoding()}</label>
      <select
        id="{uid}-encoding"
        value={file.encoding}
        onchange={({ currentTarget: { value } }) => file !== null && readAs(file.bytes, value as Encoding)}
      >
        {#each ENCODINGS as one (one)}<option value={one}>{ENCODING_NAMES[one]}</option>{/each}
      </select>
    {/if}
    {#if roster.roles.length > 1}
      <RosterPreview {roster} onchoose={(column, role) => (chosen = withRole(chosen, column, role))} />
    {/if}
    <div role="status">
      {#if sent}<p>{m.desk_roster_sent()}</p>{/if}
      {#if roster.students.length > 0}
        <p>{m.desk_roster_count({ count: roster.students.length, first: roster.students[0]?.name ?? '' })}</p>
      {/if}
      {#if tooMany}<p class="fault-text">{m.desk_roster_too_many({ most: MOST_NAMES })}</p>{/if}
      {#if roster.remarks.length > 0}
        <p>{m.desk_roster_left_out()}</p>
        <ul class="muted small">
          {#each roster.remarks as remark (remark.line)}<li>{remarkWords(remark)}</li>{/each}
        </ul>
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
  textarea,
  select {
    width: 100%;
    min-height: var(--touch);
    padding: var(--s-2) var(--s-3);
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--sunk);
    color: var(--ink);
  }
  input[type='file'] {
    max-width: 100%;
    min-height: var(--touch);
  }
  ul {
    max-height: 12rem;
    overflow: auto;
  }
</style>
