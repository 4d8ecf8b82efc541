<script lang="ts">
  import { flushSync, type Snippet } from 'svelte';
  import { refused } from '../../shared/wire/refusal.ts';
  import { keyOf } from '../browser/keyboard.ts';
  import { scalePicture } from '../browser/scale-picture.ts';
  import { m } from '../i18n/generated/messages.js';
  import { base64Of, uploadHere } from '../net/pictures.ts';
  import LimitedField from '../parts/LimitedField.svelte';
  import OwnPicture from '../parts/OwnPicture.svelte';
  import { refusalWords } from '../words/refusals.ts';

  /** Lets the text fields within take a picture that is pasted, dropped or chosen. It goes where the cursor was. */
  interface Props {
    rich: boolean | undefined;
    /** Turns on pictures and formulas for material from an earlier release. */
    onrich: () => void;
    children: Snippet;
  }
  let { rich = false, onrich, children }: Props = $props();

  type Field = HTMLTextAreaElement | HTMLInputElement;

  const upload = uploadHere();
  let fields = $state<HTMLElement>();
  /** The last one that was clicked or typed in. Focus won't do, because Tab passes through the others on its way. */
  let lastField: Field | null = null;
  let isSending = $state(false);
  let fault = $state<string | null>(null);
  let chooser = $state<HTMLInputElement>();
  /** The ids of the stored pictures that still need a description. */
  let waiting = $state.raw<readonly string[]>([]);
  let description = $state('');

  function noteField({ target }: Event): void {
    if (target instanceof Element) lastField = target.closest<Field>('textarea, input[type=text]') ?? lastField;
  }

  async function send(files: readonly File[]): Promise<void> {
    [isSending, fault] = [true, null];
    for (const file of files) {
      // A folder can be dropped, but not read.
      const scaled = await scalePicture(file).catch(() => 'not-a-picture' as const);
      const reply = typeof scaled === 'string' ? refused(scaled) : await upload(await base64Of(scaled));
      if (reply.ok) waiting = [...waiting, reply.id];
      else fault = m.picture_refused({ name: file.name, reason: refusalWords(reply) });
    }
    isSending = false;
  }

  function take(event: Event, data: DataTransfer | null): void {
    // Office programs put a picture of the copied text beside the text itself.
    const isText = data?.types.includes('text/rtf') === true && data.getData('text/plain').trim() !== '';
    if (data === null || data.files.length === 0 || isText) return;
    event.preventDefault();
    noteField(event);
    void send([...data.files]);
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
    [waiting, description, fault] = [waiting.slice(1), '', null];
    currentField()?.focus();
  }

  /** Any other button may save or close these fields, so the picture goes in first. Without a description, the press is stopped. */
  function beforePress(event: MouseEvent): void {
    const [id] = waiting;
    const button = event.target instanceof Element ? event.target.closest('button') : null;
    if (id === undefined || button?.closest('.describe') !== null) return;
    insert(id);
    if (waiting.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
  }

  function onkeydown(event: KeyboardEvent, id: string): void {
    if (keyOf(event) !== 'Enter' || !(event.target instanceof HTMLInputElement)) return;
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
  {#each waiting.slice(0, 1) as id (id)}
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
  {#if fault !== null}<p
      class="fault-text small"
      role="alert"
      {@attach (note: HTMLElement) => note.scrollIntoView({ block: 'center' })}
    >
      {fault}
    </p>{/if}
  <p class="line-1">
    <button class="button plain" type="button" onclick={() => chooser?.click()}>{m.picture_add()}</button>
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
  .describe {
    --picture-height: 6rem;
    grid-template-rows: 6.5rem;
  }
</style>
