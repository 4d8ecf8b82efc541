<script lang="ts">
  import { m } from '#messages';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import KeyList from './KeyList.svelte';
  import { runShortcut, shortcutOf } from './keys.ts';
  import type { ReplayLayout } from './layout.svelte.ts';
  import type { ReplayReading } from './reading.svelte.ts';

  /** The replay screen's keyboard shortcuts, and the dialog that lists them. */
  interface Props {
    reading: ReplayReading;
    layout: ReplayLayout;
    /** Given if the reader can return to a presenter. */
    onrejoin: (() => void) | undefined;
    isListed: boolean;
  }
  let { reading, layout, onrejoin, isListed = $bindable() }: Props = $props();

  export function press(event: KeyboardEvent): void {
    const shortcut = shortcutOf(event, true);
    if (shortcut === null) return;
    event.preventDefault();
    if (shortcut.type === 'keys') isListed = true;
    else if (shortcut.type === 'rejoin') onrejoin?.();
    else if (shortcut.type === 'ask') layout.toggleOtherMoves();
    else if (shortcut.type !== 'undo') runShortcut(shortcut, reading.position);
    else if (!reading.isLed) reading.analysis.undo();
  }
</script>

{#if isListed}
  <Dialog title={m.replay_keys()} onclose={() => (isListed = false)}>
    <KeyList hasPresenter={onrejoin !== undefined} />
  </Dialog>
{/if}
