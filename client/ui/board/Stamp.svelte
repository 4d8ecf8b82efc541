<script lang="ts">
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import type { LetterFace } from '../words/protocol-words.ts';
  import { labelInName } from '../words/label-in-name.ts';

  /** A button for a move on a desk. All stamps look alike, so that none hints at the right move. */
  interface Props extends LetterFace, Omit<HTMLButtonAttributes, 'title'> {
    /** For screen readers, if the face doesn't say enough. */
    label?: string | undefined;
    /** Set for a stamp that stays down once it is pressed. */
    pressed?: boolean | undefined;
    hinted?: boolean | undefined;
    /** Names the move in the page, as `data-move`. */
    move?: string | undefined;
    onpress: () => void;
  }
  let { title, detail = '', label, pressed, hinted = false, move, onpress, children, ...rest }: Props = $props();
</script>

<button
  {...rest}
  class={['stamp', { hinted }, rest.class]}
  type="button"
  data-move={move}
  aria-label={label && labelInName([title, detail], label)}
  aria-pressed={pressed}
  aria-current={hinted ? 'step' : undefined}
  onclick={onpress}
>
  {#if title !== ''}<b>{title}</b>{/if}
  {#if detail !== ''}<small>{detail}</small>{/if}
  {@render children?.()}
</button>

<style>
  button {
    display: grid;
    flex: 1 1 0;
    align-content: center;
    min-width: 3.5rem;
    min-height: 3.25rem;
    padding: 2px var(--s-1);
    border: 2px solid var(--action);
    border-radius: var(--r-control);
    background: var(--raised);
    cursor: pointer;
    overflow-wrap: anywhere;
  }
  button:active {
    box-shadow: inset 0 0 0 2px var(--action);
  }
  b {
    font-size: var(--text-3);
    font-weight: 600;
    line-height: 1.1;
  }
  small {
    font-size: var(--text-1);
    line-height: 1.15;
  }
  button:disabled,
  [aria-disabled='true'] {
    border-color: var(--line);
    color: var(--ink-2);
    cursor: default;
  }
  [aria-pressed='true'] {
    background: var(--action);
    color: var(--on-action);
  }
</style>
