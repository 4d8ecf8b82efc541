<script lang="ts">
  import type { Snippet } from 'svelte';

  /** What cannot be undone is done when it is pressed a second time; the button says so meanwhile. */
  interface Props {
    /** What is heard, where the words on it are not enough. */
    label?: string;
    /** What it says once it was pressed, and is to be pressed again. */
    sure: string;
    /** What is heard then, where that is not enough either. */
    sureLabel?: string;
    /** Before it is pressed there is only a picture on it. */
    icon?: boolean;
    disabled?: boolean;
    describedby?: string;
    onsure: () => void;
    children: Snippet;
  }
  let { label, sure, sureLabel, icon, disabled = false, describedby, onsure, children }: Props = $props();

  let asked = $state(false);
</script>

<button
  type="button"
  class="button"
  class:plain={icon && !asked}
  class:square={icon && !asked}
  class:asked
  aria-label={asked ? sureLabel : label}
  aria-describedby={describedby}
  aria-disabled={disabled}
  onclick={({ detail }) => {
    // A double click is one answer, not two.
    if (detail > 1 || disabled) return;
    if (asked) onsure();
    asked = !asked;
  }}
  onblur={() => (asked = false)}
>
  {#if asked}{sure}{:else}{@render children()}{/if}
</button>

<style>
  .asked {
    border-color: var(--violation);
    color: var(--violation);
  }
</style>
