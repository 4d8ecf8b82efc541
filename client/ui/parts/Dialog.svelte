<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { rememberFocus } from '../../platform/browser/keep-focus.ts';
  import { stayOpenWhileComposing } from '../../platform/browser/keyboard.ts';
  import { m } from '#messages';
  import Icon from './Icon.svelte';

  interface Props {
    title: string;
    onclose: () => void;
    /** Called on Escape and by the close button. The dialog stays open if it returns false. */
    mayClose?: () => boolean;
    /** On a phone, the dialog is a bottom sheet. */
    low?: boolean;
    /** For a long form with a sticky foot. The dialog's top stays in place while its content changes. */
    roomy?: boolean;
    children: Snippet;
  }
  let { title, onclose, mayClose = () => true, low = false, roomy = false, children }: Props = $props();

  const uid = $props.id();
  let dialog = $state<HTMLDialogElement>();

  onMount(() => {
    // The browser returns the focus only after `close()`, and only if the button that opened the dialog is still there.
    const restoreFocus = rememberFocus(document.activeElement);
    dialog?.showModal();
    return restoreFocus;
  });
</script>

<dialog
  class={['floating', { low, roomy }]}
  bind:this={dialog}
  aria-labelledby="{uid}-title"
  {onclose}
  oncancel={(event) => mayClose() || event.preventDefault()}
  onkeydown={stayOpenWhileComposing}
>
  <header class="row-2">
    <h2 class="heading-5" id="{uid}-title"><bdi>{title}</bdi></h2>
    <button class="button plain square" aria-label={m.dialog_close()} onclick={() => mayClose() && dialog?.close()}>
      <Icon name="close" />
    </button>
  </header>
  {@render children()}
</dialog>

<style>
  dialog {
    width: min(32rem, calc(100vw - 1.5rem));
    max-height: calc(100dvh - 2rem);
    padding: var(--s-4);
    overflow: auto;
  }
  dialog[open] {
    display: grid;
    gap: var(--s-3);
  }
  .roomy {
    align-content: start;
    width: min(58rem, calc(100vw - 1.5rem));
    margin-top: 1rem;
    scroll-padding-bottom: 7rem;
  }
  @media (max-width: 36rem) {
    .low {
      width: 100%;
      max-width: none;
      margin: auto 0 0;
      border-width: 0;
      border-radius: var(--r-sheet) var(--r-sheet) 0 0;
      box-shadow: var(--lift-sheet);
      animation: rise var(--t-move) var(--ease);
    }
  }
  /* Close stays in its corner, so that no other button can scroll into its place. */
  @media not all and (max-height: 500px) {
    .roomy {
      scroll-padding-top: 4rem;
    }
    .roomy > header {
      position: sticky;
      top: calc(-1 * var(--s-4));
      z-index: 2;
      padding-block: var(--s-1);
      border-bottom: 1px solid var(--line);
      background: var(--raised);
    }
  }
  @keyframes rise {
    from {
      transform: translateY(30%);
    }
  }
  header {
    justify-content: space-between;
  }
  h2 {
    min-width: 0;
    text-wrap: balance;
  }
</style>
