<script lang="ts">
  import { onEnter } from '../../platform/browser/keyboard.ts';
  import { m } from '#messages';

  /** A text with a length limit. It says when the text is too long, because `maxlength` would silently cut a pasted one. */
  interface Props {
    label: string;
    value: string;
    most?: number;
    oninput: (value: string) => void;
    /** The minimum number of lines. Without it, the field is a single line. */
    rows?: number;
    /** Given if the text is one line that only wraps, so that Enter sends it. */
    onsend?: () => void;
    placeholder?: string;
    code?: boolean;
    numeric?: boolean;
    /** An error message for any problem other than the length. */
    fault?: string | null;
  }
  let {
    label,
    value,
    most = Infinity,
    oninput,
    rows,
    onsend,
    placeholder,
    code = false,
    numeric = false,
    fault = null,
  }: Props = $props();

  const id = $props.id();
  const over = $derived(value.length - most);
  const error = $derived(over > 0 ? m.field_too_long({ over, most }) : fault);
  const attributes = $derived({
    id,
    placeholder,
    dir: 'auto' as const,
    class: ['code-text', { prose: !code }],
    'aria-invalid': error !== null,
    'aria-describedby': error === null ? null : `${id}-error`,
  });
</script>

<div class="stack-1 one-column">
  <label class="muted small" for={id}>{label}</label>
  {#if rows === undefined}
    <input type="text" inputmode={numeric ? 'numeric' : null} {...attributes} bind:value={() => value, oninput} />
  {:else}
    <textarea
      {...attributes}
      {...onsend && { enterkeyhint: 'send', onkeydown: onEnter(onsend) }}
      {rows}
      style:--rows={rows}
      bind:value={() => value, oninput}
    ></textarea>
  {/if}
  {#if error !== null}<p class="fault-text small" id="{id}-error" role="alert">{error}</p>{/if}
</div>

<style>
  div {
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
