<script lang="ts">
  import { flushSync, type Snippet } from 'svelte';
  import type { PictureFault } from '#shared/files/picture.ts';
  import { refused } from '#shared/wire/refusal.ts';
  import { pressedKey } from '../../platform/browser/keyboard.ts';
  import type { PictureFormat } from '../../platform/browser/picture-formats.ts';
  import { scalePicture, type PictureChange } from '../../platform/browser/scale-picture.ts';
  import { m } from '#messages';
  import { base64Of, getPictureUploader } from '../../platform/net/pictures.ts';
  import LimitedField from '../../ui/parts/LimitedField.svelte';
  import OwnPicture from '../../ui/parts/OwnPicture.svelte';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import { pastedTableOf, isPastedPicture } from './pasted.ts';

  /** Lets the text fields inside it accept pasted spreadsheet cells, and pasted, dropped or chosen pictures, at the cursor. */
  interface Props {
    rich: boolean | undefined;
    /** Turns on pictures and formulas for material from an earlier release. */
    onrich: () => void;
    children: Snippet;
  }
  let { rich = false, onrich, children }: Props = $props();

  type Field = HTMLTextAreaElement | HTMLInputElement;

  const CHANGES = { still: m.picture_still, backdrop: m.picture_backdrop, reduced: m.picture_reduced };

  const upload = getPictureUploader();
  let fields = $state<HTMLElement>();
  /** The field that was last clicked or typed in. Focus can't tell this, because Tab passes through the other fields. */
  let lastField: Field | null = null;
  let isSending = $state(false);
  let fault = $state<string | null>(null);
  let chooser = $state<HTMLInputElement>();
  /** The stored pictures that still need a description. */
  let waiting = $state.raw<readonly { id: string; changes: readonly PictureChange[] }[]>([]);
  /** The picture that came with the last pasted text. It may be the better form of a chart or an equation. */
  let passedOver = $state.raw<readonly File[]>([]);
  let description = $state('');

  function noteField({ target }: Event): void {
    if (target instanceof Element) lastField = target.closest<Field>('textarea, input[type=text]') ?? lastField;
  }

  function faultWords(reason: PictureFault | PictureFormat): string {
    switch (reason) {
      case 'HEIC':
        return m.picture_heic();
      case 'PDF':
        return m.picture_pdf();
      case 'SVG':
        return m.picture_svg();
      case 'AVIF':
      case 'TIFF':
        return m.picture_unreadable({ format: reason });
      // Every browser reads these formats.
      case 'GIF':
      case 'PNG':
      case 'WebP':
        return faultWords('picture-damaged');
      case 'not-a-picture':
      case 'picture-damaged':
      case 'picture-too-large':
        return refusalWords(refused(reason));
    }
  }

  /** Returns why the file wasn't stored, or null. */
  async function store(file: File): Promise<string | null> {
    // A folder can be dropped, but not read.
    const scaled = await scalePicture(file).catch(() => 'not-a-picture' as const);
    if (typeof scaled === 'string') return faultWords(scaled);
    const reply = await upload(await base64Of(scaled.picture));
    if (!reply.ok) return refusalWords(reply);
    waiting = [...waiting, { id: reply.id, changes: scaled.changes }];
    return null;
  }

  async function send(files: readonly File[]): Promise<void> {
    isSending = true;
    fault = null;
    passedOver = [];
    const refusals: string[] = [];
    for (const file of files) {
      const reason = await store(file);
      if (reason !== null) refusals.push(m.picture_refused({ name: file.name, reason }));
    }
    isSending = false;
    fault = refusals.join('\n') || null;
  }

  function take(event: Event, data: DataTransfer | null): void {
    if (data === null) return;
    noteField(event);
    const files = [...data.files];
    const fileNames = files.map(({ name }) => name);
    const pasted = { text: data.getData('text/plain'), html: data.getData('text/html'), fileNames };
    // Left to itself, a browser would open a dropped file in place of the editor.
    if (event.type === 'drop' ? files.length > 0 && !data.types.includes('text/rtf') : isPastedPicture(pasted)) {
      event.preventDefault();
      void send(files);
      return;
    }
    passedOver = files;
    const table = event.type === 'paste' ? pastedTableOf(pasted) : null;
    if (table !== null && event.target instanceof HTMLTextAreaElement) pasteTable(event, event.target, table);
  }

  function pasteTable(event: Event, field: HTMLTextAreaElement, table: string): void {
    const before = field.value.slice(0, field.selectionStart);
    const after = field.value.slice(field.selectionEnd);
    const isInCode = before.split(/^\s*(?:```|~~~)/m).length % 2 === 0;
    if (isInCode) return;
    const gap = (text: string, breaks: RegExp): string => text && '\n\n'.slice(breaks.exec(text)?.[0].length);
    const block = gap(before, /\n*$/) + table + gap(after, /^\n*/);
    field.focus();
    // oxlint-disable-next-line typescript/no-deprecated -- Nothing else inserts text so that it can be undone.
    if (document.execCommand('insertText', false, block)) event.preventDefault();
  }

  const currentField = (): Field | null | undefined =>
    lastField?.isConnected === true ? lastField : fields?.querySelector('textarea');

  function insert(id: string): void {
    const field = currentField();
    fault = description.trim() === '' ? m.picture_undescribed() : null;
    if (!field || fault !== null) return;
    if (!rich) flushSync(onrich);
    // A field that has never had the cursor may report it at the start.
    const at = (field.selectionEnd ?? 0) || field.value.length;
    const gap = field instanceof HTMLTextAreaElement ? '\n\n' : ' ';
    const picture = `![${description.trim().replaceAll(/[[\]\\`]/g, '\\$&')}](picture:${id})`;
    field.setRangeText((at > 0 ? gap : '') + picture + (at < field.value.length ? gap : ''), at, at, 'end');
    field.dispatchEvent(new Event('input', { bubbles: true }));
    next();
  }

  function next(): void {
    waiting = waiting.slice(1);
    description = '';
    fault = null;
    currentField()?.focus();
  }

  /** Inserts waiting pictures before a button can close these fields. A missing description cancels the press. */
  function beforePress(event: MouseEvent): void {
    const id = waiting[0]?.id;
    const button = event.target instanceof Element ? event.target.closest('button') : null;
    if (id === undefined || button?.closest('.describe') !== null) return;
    insert(id);
    if (waiting.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
  }

  function onkeydown(event: KeyboardEvent, id: string): void {
    if (pressedKey(event) !== 'Enter' || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    insert(id);
  }
</script>

<svelte:window onclickcapture={beforePress} />

<div class="stack-1">
  <div
    class="stack-3"
    role="presentation"
    bind:this={fields}
    oninput={noteField}
    onpointerdown={noteField}
    onpaste={(event) => take(event, event.clipboardData)}
    ondrop={(event) => take(event, event.dataTransfer)}
    ondragover={(event) => {
      if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault();
    }}
  >
    {@render children()}
  </div>
  {#each waiting.slice(0, 1) as { id, changes } (id)}
    <div
      class="describe stack-2 framed pad-4"
      role="presentation"
      onkeydown={(event) => onkeydown(event, id)}
      {@attach (form: HTMLElement) => {
        form.querySelector('input')?.focus();
        form.scrollIntoView({ block: 'center' });
      }}
    >
      <OwnPicture {id} description="" />
      {#if changes.length > 0}
        <p class="small" role="alert">{changes.map((change) => CHANGES[change]()).join('\n')}</p>
      {/if}
      <LimitedField
        label={m.picture_describe()}
        value={description}
        oninput={(typed: string) => (description = typed)}
      />
      <p class="line-1">
        <button class="button primary" type="button" onclick={() => insert(id)}>{m.picture_insert()}</button>
        <button class="button plain" type="button" onclick={next}>{m.picture_discard()}</button>
      </p>
    </div>
  {/each}
  {#if fault !== null}
    <p class="fault-text small" role="alert" {@attach (note: HTMLElement) => note.scrollIntoView({ block: 'center' })}>
      {fault}
    </p>
  {/if}
  <p class="line-1">
    <button class="button plain" type="button" onclick={() => chooser?.click()}>{m.picture_add()}</button>
    {#if passedOver.length > 0}
      <button class="button plain" type="button" onclick={() => void send(passedOver)}>{m.picture_paste()}</button>
    {/if}
    {#if !rich}<button class="button plain" type="button" onclick={onrich}>{m.formula_turn_on()}</button>{/if}
    <span class="muted small" aria-live="polite">{isSending ? m.picture_sending() : ''}</span>
  </p>
  <input
    hidden
    type="file"
    accept="image/*"
    bind:this={chooser}
    onchange={({ currentTarget }) => void send([...(currentTarget.files ?? [])]).then(() => (currentTarget.value = ''))}
  />
</div>

<style>
  div {
    grid-template-columns: minmax(0, 1fr);
  }
  [role='alert'] {
    white-space: pre-line;
  }
  .describe {
    --picture-height: 6rem;
    grid-template-rows: 6.5rem;
  }
</style>
