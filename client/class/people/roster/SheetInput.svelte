<script lang="ts">
  import { FILE_LIMITS } from '#shared/files/text-file.ts';
  import { m } from '#messages';
  import { ENCODING_NAMES, ENCODINGS, type Encoding } from './roster-encoding.ts';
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
  let showsEncoding = $state(false);
  /** The file isn't read as Unicode, or has bytes that don't fit, so its names may be wrong. */
  const isEncodingInDoubt = $derived(file?.encoding?.startsWith('utf') === false || text.includes('\uFFFD'));
  /** Counts changes of the source, so that a slow file doesn't replace a later one. */
  let changes = 0;

  async function open(blob: File, encoding?: Encoding): Promise<void> {
    const own = (changes += 1);
    const opened = await openRoster(blob, encoding).catch((): RosterRefusal => ({ refused: 'unread' }));
    if (own !== changes) return;
    clear();
    if ('refused' in opened) refusal = opened;
    else show({ blob, ...opened, sheet: likeliestSheet(opened.sheets) });
    showsEncoding = encoding !== undefined || isEncodingInDoubt;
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
    {#if shown.encoding !== null}
      {#if isEncodingInDoubt}
        <p class="bold small" role="status">{m.roster_encoding_read({ encoding: ENCODING_NAMES[shown.encoding] })}</p>
      {/if}
      <details bind:open={showsEncoding}>
        <summary class="unfolds muted small">{m.roster_encoding_change()}</summary>
        <div class="stack-2 one-column">
          <label class="muted small" for="{uid}-encoding">{m.roster_encoding()}</label>
          <select
            class="select"
            id="{uid}-encoding"
            value={shown.encoding}
            onchange={({ currentTarget: { value } }) => void open(shown.blob, value as Encoding)}
          >
            {#each ENCODINGS as one (one)}<option value={one}>{ENCODING_NAMES[one]}</option>{/each}
          </select>
        </div>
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
