<script lang="ts">
  import { keyOf } from '../../browser/keyboard.ts';
  import Term from '../../parts/Term.svelte';
  import type { TermId } from '../../words/terms.ts';

  interface Props {
    value: string;
    /** For screen readers. Sighted players see the placeholder and the text around the field. */
    label: string;
    placeholder: string;
    /** The textbook's word, shown below the field. */
    term?: TermId | undefined;
    /** The validation error message. */
    wrong: string | null;
    /** A sign shown before the value. */
    prefix?: string;
    /** Wide enough for a time. */
    wide?: boolean;
    disabled?: boolean | undefined;
    onblur: () => void;
  }
  let {
    value = $bindable(),
    label,
    placeholder,
    term,
    wrong,
    prefix = '',
    wide = false,
    disabled = false,
    onblur,
  }: Props = $props();

  const id = $props.id();
  let composing = false;

  /** Enter only finishes the field. Sending needs the seal button, so that no letter is sent by accident. */
  function keydown(event: KeyboardEvent): void {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    if (keyOf(event) === 'Enter') finish();
  }

  /** Finishing reformats the text. During a composition, the input method would then insert its text a second time. */
  function finish(): void {
    if (!composing) onblur();
  }

  function endComposition({ currentTarget }: CompositionEvent): void {
    composing = false;
    if (currentTarget !== document.activeElement) finish();
  }
</script>

<span class="cell">
  {#if prefix !== ''}<span class="prefix" aria-hidden="true">{prefix}</span>{/if}
  <input
    class="hand"
    class:wide
    type="text"
    inputmode="numeric"
    autocomplete="off"
    maxlength="20"
    {placeholder}
    {disabled}
    aria-label={label}
    aria-invalid={wrong !== null}
    aria-describedby={wrong === null ? undefined : id}
    bind:value
    onblur={finish}
    oncompositionstart={() => (composing = true)}
    oncompositionend={endComposition}
    onkeydown={keydown}
  />
  {#if term !== undefined}<Term of={term} below />{/if}
  {#if wrong !== null}<span class="wrong fault-text" {id}>{wrong}</span>{/if}
</span>

<style>
  .cell {
    position: relative;
    display: inline-grid;
    justify-items: start;
    gap: 2px;
    min-width: 0;
    max-width: 100%;
  }
  input {
    width: 3.25rem;
    min-height: var(--touch);
    padding: 0 0.25rem;
    border: 0;
    border-bottom: 2px solid var(--line);
    border-radius: 3px 3px 0 0;
    background: var(--sunk);
    color: var(--ink);
    font-size: var(--text-5);
    line-height: calc(var(--touch) - 2px);
    text-align: center;
    /* A number may be long: the field grows with it as far as there is room. */
    field-sizing: content;
    min-width: 3.25rem;
    max-width: 100%;
  }
  @supports (field-sizing: content) {
    input {
      width: auto;
    }
  }
  .prefix {
    position: absolute;
    left: 0.3rem;
    color: var(--ink-2);
    font-size: var(--text-4);
    line-height: var(--touch);
    pointer-events: none;
  }
  .prefix + input {
    padding-left: 1.3rem;
  }
  input.wide {
    min-width: 5.2rem;
  }
  input::placeholder {
    font: 400 var(--text-1) / calc(var(--touch) - 2px) var(--font-body);
    color: var(--ink-3);
    opacity: 1;
  }
  input[aria-invalid='true'] {
    border-bottom-color: var(--violation);
    box-shadow: inset 0 0 0 1px var(--violation);
  }
  input:disabled {
    opacity: 0.7;
  }
  .wrong {
    max-width: 8rem;
    font: 400 var(--text-1) / 1.3 var(--font-body);
    text-align: start;
    white-space: normal;
  }
</style>
