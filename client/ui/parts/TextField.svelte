<script lang="ts">
  import type { HTMLInputAttributes } from 'svelte/elements';

  interface Props extends HTMLInputAttributes {
    id?: string;
    label: string;
    value: string;
    /** Selects the input's attributes from `KINDS`. */
    kind?: keyof typeof KINDS;
    error?: string | null;
    /** The id of another element that describes this field. */
    note?: string | null;
  }
  const KINDS = {
    text: { type: 'text', dir: 'auto' },
    name: { type: 'text', maxlength: 100, autocomplete: 'nickname', dir: 'auto' },
    code: { type: 'text', class: 'code', autocapitalize: 'characters', spellcheck: false },
    password: { type: 'password', maxlength: 200 },
  } as const;
  const uid = $props.id();
  let { id = uid, label, kind = 'text', value = $bindable(), error = null, note = null, ...rest }: Props = $props();
</script>

<div class="text-field stack-1 one-column">
  <label class="muted small" for={id}>{label}</label>
  <input
    {id}
    bind:value
    autocomplete="off"
    {...KINDS[kind]}
    aria-invalid={error !== null}
    aria-describedby={error === null ? note : `${id}-error`}
    {...rest}
  />
  {#if error !== null}<p id="{id}-error" class="fault-text small" role="alert">{error}</p>{/if}
</div>

<style>
  .text-field {
    align-content: start;
    gap: 0.35rem;
  }
  input {
    width: 100%;
    min-width: 0;
    min-height: 3rem;
    padding: 0 var(--s-3);
    border: 0;
    border-bottom: 2px solid var(--line);
    border-radius: 3px 3px 0 0;
    background: var(--sunk);
    font: 600 var(--text-4) / 1 var(--font-body);
  }
  input[aria-invalid='true'] {
    border-bottom-color: var(--violation);
  }
  input:global(.code) {
    font: 600 var(--text-5) / 1 var(--font-display);
    letter-spacing: 0.06em;
    text-align: center;
    text-transform: uppercase;
  }
  @media (max-width: 36rem) {
    input:global(.code) {
      padding: 0 var(--s-1);
      font-size: var(--text-4);
      letter-spacing: 0.02em;
    }
  }
  input::placeholder {
    color: var(--ink-3);
    opacity: 0.75;
  }
</style>
