<script lang="ts">
  import { tick } from 'svelte';
  import { FILE_LIMITS } from '#shared/files/text-file.ts';
  import { m } from '#messages';
  import ReadingChoice from './ReadingChoice.svelte';
  import { readingsOf, type Encoding, type Reading } from './roster-encoding.ts';
  import {
    checkedSheet,
    linesAfterEdit,
    MAX_SHEET_LINE_LENGTH,
    MAX_SHEET_ROWS,
    type RosterRefusal,
    type RosterSheet,
  } from './roster-table.ts';
  import { openRoster } from './roster-file.ts';
  import { likeliestSheet } from './roster.ts';
  import RowsChoice from './RowsChoice.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import FileButton from '../../base/parts/FileButton.svelte';

  interface Props {
    label: string;
    rows: number;
    /** `isNew`: it is another table rather than an edit, so choices about its columns no longer apply. */
    onchange: (text: string, isNew: boolean) => void;
    /** Receives the lines that a workbook hides. If omitted, this component offers to leave them out of the text. */
    onhidden?: (lines: readonly number[]) => void;
  }
  let { label, rows, onchange, onhidden }: Props = $props();

  interface OpenFile {
    readonly blob: File;
    /** Null for a workbook, and until the user has chosen one. */
    readonly encoding: Encoding | null;
    readonly sheets: readonly RosterSheet[];
    readonly sheet: number;
  }

  const uid = $props.id();

  let text = $state('');
  /** The file that the text was read from, until the text is edited. */
  let file = $state.raw<OpenFile | null>(null);
  let refusal = $state.raw<RosterRefusal | null>(null);
  let hidden = $state.raw<readonly number[]>([]);
  let skipsHidden = $state(false);
  /** The ways in which the file can be read. For Unicode, they are worked out only if the user doubts it. */
  let readings = $state.raw<readonly Reading[]>([]);
  let showsReadings = $state(false);
  let summary = $state<HTMLElement>();
  /** Counts changes of the source, so that a slow file doesn't replace a later one. */
  let changes = 0;

  async function open(blob: File, encoding?: Encoding): Promise<void> {
    const own = (changes += 1);
    const opened = await openRoster(blob, encoding).catch((): RosterRefusal => ({ refused: 'unread' }));
    if (own !== changes) return;
    const offered = encoding === undefined ? [] : readings;
    clear();
    readings = 'readings' in opened ? opened.readings : offered;
    if ('refused' in opened) refusal = opened;
    else if ('readings' in opened) file = { blob, encoding: null, sheets: [], sheet: 0 };
    else show({ blob, ...opened, sheet: likeliestSheet(opened.sheets) });
  }

  /** The choice folds away, so its focus moves to the line that unfolds it. */
  async function choose(blob: File, encoding: Encoding): Promise<void> {
    await open(blob, encoding);
    await tick();
    summary?.focus();
  }

  /** A short list in an older encoding can happen to be valid UTF-8. */
  async function findReadings({ blob }: OpenFile): Promise<void> {
    if (readings.length > 0) return;
    const own = changes;
    try {
      const found = await readingsOf(new Uint8Array(await blob.arrayBuffer()));
      if (own === changes) readings = found;
    } catch {
      refusal = { refused: 'unread' };
    }
  }

  function show(opened: OpenFile): void {
    file = opened;
    take(opened.sheets[opened.sheet], true);
  }

  function take(sheet: RosterSheet | undefined, isNew: boolean): void {
    text = sheet?.text ?? '';
    refusal = sheet?.refused === undefined ? null : { refused: sheet.refused };
    hidden = sheet?.hidden ?? [];
    skipsHidden &&= !isNew;
    report(isNew);
  }

  function report(isNew: boolean): void {
    onhidden?.(hidden);
    // Hidden lines are blanked rather than removed, so the other lines keep their numbers.
    const shown = (line: string, i: number): string => (hidden.includes(i + 1) ? '' : line);
    onchange(skipsHidden ? text.split('\n').map(shown).join('\n') : text, isNew);
  }

  /** Labels each hidden row by its first cells, which usually identify the student. */
  function hiddenWords(): readonly string[] {
    const lines = text.split('\n');
    return hidden.map((line) => (lines[line - 1] ?? '').trim().split('\t', 2).join(' '));
  }

  export function clear(): void {
    typed('');
  }

  function typed(next: string): void {
    changes += 1;
    file = null;
    showsReadings = false;
    const sheet = checkedSheet('', next);
    take({ ...sheet, hidden: linesAfterEdit(hidden, text, sheet.text) }, sheet.text === '');
  }

  /** Checks pasted or dropped text before the browser inserts it. */
  function insert(event: Event & { currentTarget: HTMLTextAreaElement }, data: DataTransfer | null): void {
    const added = data?.getData('text/plain') ?? '';
    const { value, selectionStart, selectionEnd } = event.currentTarget;
    const next = value.slice(0, selectionStart) + added + value.slice(selectionEnd);
    const sheet = checkedSheet('', next);
    if (sheet.text === next) return;
    event.preventDefault();
    if (sheet.refused === undefined) typed(sheet.text);
    else refusal = { refused: sheet.refused };
  }

  function refusalWords(why: RosterRefusal): string {
    if (why.refused === 'format') return m.roster_refused_format({ format: why.format });
    return {
      'too-large': () => m.file_too_large({ limit: FILE_LIMITS.roster }),
      'unpacks-too-large': () => m.roster_refused_unpacked({ limit: FILE_LIMITS.unpackedRoster }),
      'too-long': () => m.roster_refused_rows({ most: MAX_SHEET_ROWS }),
      'too-wide': () => m.roster_refused_line({ most: MAX_SHEET_LINE_LENGTH }),
      encrypted: m.roster_refused_encrypted,
      damaged: m.roster_refused_damaged,
      binary: m.roster_refused_binary,
      empty: m.roster_refused_empty,
      unread: m.file_unread,
    }[why.refused]();
  }
</script>

<div class="stack-2 one-column">
  <label class="muted small" for="{uid}-text">{label}</label>
  <textarea
    class="code-text"
    id="{uid}-text"
    {rows}
    bind:value={() => text, typed}
    spellcheck="false"
    onpaste={(event) => insert(event, event.clipboardData)}
    ondrop={(event) => insert(event, event.dataTransfer)}
  ></textarea>
  <div class="line-2">
    <FileButton label={m.dashboard_roster_file()} onfile={(chosen: File) => open(chosen)} />
    {#if file !== null}<span class="breaks muted small">{file.blob.name}</span>{/if}
  </div>
  {#if file !== null}
    {const shown = $derived(file)}
    {#snippet choice()}
      <ReadingChoice {readings} chosen={shown.encoding} onchoose={(encoding) => void choose(shown.blob, encoding)} />
    {/snippet}
    {#if shown.sheets.length === 0}
      {@render choice()}
    {:else if readings.length > 1 || (shown.encoding === 'utf-8' && /[^\s -~]/.test(text))}
      <details
        bind:open={showsReadings}
        ontoggle={({ currentTarget }) => currentTarget.open && void findReadings(shown)}
      >
        <summary class="unfolds muted small" bind:this={summary}>{m.roster_encoding_change()}</summary>
        {#if showsReadings}{@render choice()}{/if}
      </details>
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
  <p class="hidden" aria-live="polite">{file?.sheets.length === 0 ? m.roster_reading() : ''}</p>
  {#if onhidden === undefined && hidden.length > 0}
    <RowsChoice
      label={m.roster_leave_out_hidden({ count: hidden.length })}
      names={hiddenWords()}
      checked={skipsHidden}
      onchange={(checked: boolean) => {
        skipsHidden = checked;
        report(false);
      }}
    />
  {/if}
  <Fault of={refusal && refusalWords(refusal)} />
</div>

<style>
  textarea {
    font-family: inherit;
    white-space: pre;
    overflow-wrap: normal;
  }
</style>
