<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { isReadOnly } from './read-only.ts';
  import Seal from '../parts/Seal.svelte';

  interface Props {
    army: number;
    label: string;
    /** Sealed, and not in the log yet. */
    pending: boolean;
    connected: boolean;
    paused: boolean;
    /** Uses the plain style, for when a better choice is beside it. */
    plain?: boolean;
    /** Without it, the button submits its form. */
    onclick?: (() => void) | undefined;
  }
  let { army, label, pending, connected, paused, plain = false, onclick }: Props = $props();

  const beside = isReadOnly();

  // Not `disabled`: the focus would be lost with the button.
  const idle = $derived(pending || paused);

  function press(event: MouseEvent): void {
    if (idle) event.preventDefault();
    else onclick?.();
  }
</script>

<button
  class="button"
  class:primary={!plain}
  class:plain
  class:pending
  type={onclick ? 'button' : 'submit'}
  aria-disabled={idle}
  onclick={press}
>
  <Seal {army} />{label}
</button>
<p class="state muted no-gap" role="status">
  {#if beside()}{m.class_beside_seal()}{:else if paused}{m.letter_paused()}{:else if pending}{connected
      ? m.letter_sending()
      : m.letter_kept()}{/if}
</p>

<style>
  .button {
    gap: 0.6rem;
    width: 100%;
    min-height: 3.25rem;
    font: 700 var(--text-4) / 1.15 var(--font-display);
  }
  .button.plain {
    border-color: var(--line);
    color: var(--ink-2);
  }
  .button :global(.seal) {
    width: 2rem;
    height: 2rem;
  }
  .plain :global(.seal) {
    width: 1.75rem;
    height: 1.75rem;
  }
  [aria-disabled='true'] {
    opacity: 0.75;
    cursor: default;
  }
  .pending :global(.seal) {
    animation: press var(--t-seal) var(--ease);
  }
  .state {
    text-align: center;
    line-height: 1.3;
  }
  @keyframes press {
    40% {
      transform: scale(0.8);
    }
  }
</style>
