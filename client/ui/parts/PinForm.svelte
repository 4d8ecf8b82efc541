<script lang="ts">
  import { flushSync, onMount } from 'svelte';
  import { PIN_DIGITS, pinFault, tidyPin } from '#shared/class/people/sign-in/pin.ts';
  import { refused } from '#shared/wire/refusal.ts';
  import { m } from '#messages';
  import type { Failure } from '../../platform/net/retry-when-busy.ts';
  import { refusalWords } from '../words/refusals.ts';
  import TextField from './TextField.svelte';

  /** A name and its PIN, in fields that password managers save and fill. A new PIN is shown, so that a typo is seen. */
  interface Props {
    name: string;
    isNew: boolean;
    /** The button's label. */
    action: string;
    /** Resolves to a refusal to show under the field, which keeps what was typed. */
    send: (pin: string) => Promise<Failure | null>;
    /** Lets the name be corrected. */
    onrename?: () => void;
  }
  let { name, isNew, action, send, onrename }: Props = $props();

  const uid = $props.id();
  const RULES = { passwordrules: `required: digit; minlength: ${PIN_DIGITS.least}; maxlength: ${PIN_DIGITS.most};` };

  let typed = $state('');
  let isShown = $state(false);
  let error = $state.raw<(() => string) | null>(null);
  let isBusy = $state(false);

  function focusField(): void {
    const field = document.getElementById(`${uid}-pin`);
    field?.focus();
    if (field instanceof HTMLInputElement) field.select();
  }

  // Password managers go by the type that a field has at first, and when its form is sent.
  onMount(() => {
    isShown = isNew;
    // A dialog moves the focus as it opens.
    queueMicrotask(focusField);
  });

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isBusy) return;
    const pin = tidyPin(typed);
    // A PIN that is too short can't be right, so it isn't worth one of the student's tries.
    const fault = pinFault(pin);
    const refusal =
      fault === 'bad-pin' || (fault !== null && isNew) ? refused(fault, PIN_DIGITS) : await sendHidden(pin);
    if (refusal === null) return;
    error = () => refusalWords(refusal);
    focusField();
  }

  async function sendHidden(pin: string): Promise<Failure | null> {
    const wasShown = isShown;
    error = null;
    isBusy = true;
    flushSync(() => (isShown = false));
    const refusal = await send(pin);
    isBusy = false;
    if (refusal !== null) isShown = wasShown;
    return refusal;
  }
</script>

<form class="stack-3 one-column" novalidate onsubmit={submit}>
  <div class="with-button">
    <TextField kind="name" name="username" autocomplete="username" label={m.join_name()} value={name} readonly />
    {#if onrename}
      <button class="button plain" type="button" aria-label={m.pin_rename_label()} onclick={() => isBusy || onrename()}>
        {m.pin_rename()}
      </button>
    {/if}
  </div>
  <div class="with-button pin">
    <TextField
      id="{uid}-pin"
      name="password"
      kind="password"
      type={isShown ? 'text' : 'password'}
      inputmode="numeric"
      enterkeyhint="go"
      autocomplete={isNew ? 'new-password' : 'current-password'}
      spellcheck={false}
      maxlength={100}
      {...RULES}
      label={isNew ? m.pin_new(PIN_DIGITS) : m.pin_field()}
      bind:value={typed}
      error={error?.() ?? null}
      note={isNew ? `${uid}-note` : null}
    />
    <button class="button plain" type="button" onclick={() => (isShown = !isShown)}>
      {isShown ? m.pin_hide() : m.pin_show()}
    </button>
  </div>
  {#if isNew}<p class="small muted" id="{uid}-note">{m.pin_only_here()}</p>{/if}
  <button class="button primary main-button" aria-disabled={isBusy}>{action}</button>
</form>

<style>
  /* The label, the field and its error each have a row, so the button stays level with the field. */
  .with-button {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 4.75rem;
    gap: 0.35rem var(--s-1);
  }
  .with-button > :global(.text-field) {
    display: contents;
  }
  .with-button :global(:is(label, p)) {
    grid-column: 1 / -1;
  }
  .with-button button {
    grid-area: 2 / 2;
    padding-inline: 0;
  }
  .with-button :global(input[readonly]) {
    padding: 0;
    border-color: transparent;
    background: none;
    text-overflow: ellipsis;
  }
  .pin :global(.text-field input) {
    font-size: var(--text-5);
    font-variant-numeric: tabular-nums;
    letter-spacing: 0.15em;
  }
</style>
