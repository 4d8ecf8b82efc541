<script lang="ts">
  import { m } from '../i18n/generated/messages.js';

  /** A text with a length limit. It says when the text is too long, because `maxlength` would silently cut a pasted one. */
  interface Props {
    label: string;
    value: string;
    most: number;
    oninput: (value: string) => void;
    /** The least number of lines. Without it, the field is a single line. */
    rows?: number;
    placeholder?: string;
    code?: boolean;
  }
  let { label, value, most, oninput, rows, placeholder, code = false }: Props = $props();

  const id = $props.id();
  const over = $derived(value.length - most);
  const attributes = $derived({
    id,
    placeholder,
    class: ['code-text', { prose: !code }],
    'aria-invalid': over > 0,
    'aria-describedby': over > 0 ? `${id}-error` : null,
  });
</script>

<div class="stack-1">
  <label class="muted small" for={id}>{label}</label>
  {#if rows === undefined}
    <input type="text" {...attributes} bind:value={() => value, oninput} />
  {:else}
    <textarea {...attributes} {rows} style:--rows={rows} bind:value={() => value, oninput}></textarea>
  {/if}
  {#if over > 0}<p class="fault-text small" id="{id}-error" role="alert">{m.field_too_long({ over, most })}</p>{/if}
</div>

<style>
  div {
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
  }
  .prose {
    min-height: var(--touch);
    font-family: inherit;
  }
  textarea.code-text {
    min-height: calc(var(--rows) * 1.45em + 1rem);
    max-height: 60vh;
    field-sizing: content;
  }
  [aria-invalid='true'] {
    border-color: var(--violation);
  }
</style>
