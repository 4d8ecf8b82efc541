<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';

  /** `hasPresenter`: the viewer can return to a presenter. */
  let { open = $bindable(), hasPresenter = false }: { open: boolean; hasPresenter?: boolean } = $props();

  const uid = $props.id();
  let dialog: HTMLDialogElement;

  $effect(() => {
    if (open && !dialog.open) dialog.showModal();
  });

  const LINES: readonly (readonly [string, () => string])[] = [
    ['Space, K', m.replay_key_toggle],
    ['← →', m.replay_key_step],
    ['↑ ↓', m.replay_key_list],
    ['Shift + ← →', m.replay_key_other],
    ['J, L', m.replay_key_ten],
    ['N, P', m.replay_key_moment],
    ['Home, End', m.replay_key_ends],
    ['0 … 9', m.replay_key_tenth],
    ['<, >', m.replay_key_speed],
    ['W', m.replay_key_ask],
    ['Z', m.line_undo],
    ['?', m.replay_key_keys],
  ];
</script>

<dialog class="floating" bind:this={dialog} aria-labelledby="{uid}-heading" onclose={() => (open = false)}>
  <h2 class="heading-4" id="{uid}-heading">{m.replay_keys()}</h2>
  <dl>
    {#if hasPresenter}<dt><kbd>B</kbd></dt>
      <dd>{m.replay_key_rejoin()}</dd>{/if}
    {#each LINES as [keys, words] (keys)}<dt><kbd>{keys}</kbd></dt>
      <dd>{words()}</dd>{/each}
  </dl>
  <button class="button primary" onclick={() => dialog.close()}>{m.replay_keys_close()}</button>
</dialog>

<style>
  dialog {
    width: min(30rem, calc(100vw - 2rem));
    padding: var(--s-4) var(--s-5);
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s-2) var(--s-4);
    padding: var(--s-3) 0 var(--s-4);
  }
  kbd {
    font: 600 var(--text-2) var(--font-body);
    white-space: nowrap;
  }
</style>
