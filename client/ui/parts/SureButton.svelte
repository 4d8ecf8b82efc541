<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isFramed } from '../../platform/browser/base.ts';
  import { keepFocusNear } from '../../platform/browser/keep-focus.ts';

  /** A button for irreversible actions. The first press asks for confirmation. The second press runs the action. */
  interface Props {
    /** The label for screen readers, if the visible text is not enough. */
    label?: string;
    /** The text shown while the button waits for confirmation. */
    sure: string;
    /** The label for screen readers during confirmation, if `sure` is not enough. */
    sureLabel?: string;
    /** The button shows only an icon before the first press. */
    icon?: boolean;
    /** It is only underlined text before the first press. */
    plain?: boolean;
    /** It deletes something that this browser has stored, so a page in a frame doesn't offer it. */
    deletes?: boolean;
    disabled?: boolean;
    describedby?: string;
    onsure: () => void;
    children: Snippet;
  }
  let {
    label,
    sure,
    sureLabel,
    icon,
    plain,
    deletes,
    disabled = false,
    describedby,
    onsure,
    children,
  }: Props = $props();

  let asked = $state(false);
</script>

{#if !(deletes && isFramed())}
  <button
    type="button"
    class={['button', { plain: (icon ?? plain) && !asked, square: icon && !asked, asked }]}
    aria-label={asked ? sureLabel : label}
    aria-describedby={describedby}
    aria-disabled={disabled}
    onclick={({ detail, currentTarget }) => {
      // A double click counts as one press.
      if (detail > 1 || disabled) return;
      keepFocusNear(currentTarget);
      if (asked) onsure();
      asked = !asked;
    }}
    onblur={() => (asked = false)}
  >
    {#if asked}{sure}{:else}{@render children()}{/if}
  </button>
{/if}

<style>
  .asked {
    border-color: var(--violation);
    color: var(--violation);
  }
  @media (forced-colors: active) {
    .asked {
      border: 3px dashed;
    }
  }
</style>
