<script lang="ts">
  import { onMount } from 'svelte';
  import { rememberFocus } from '../../platform/browser/keep-focus.ts';
  import { closeOnBack } from '../../platform/browser/navigation.ts';
  import { m } from '#messages';
  import { playableProtocols } from '../../protocol.ts';
  import WithViewer from '../../ui/parts/WithViewer.svelte';
  import EmbeddedGame from './EmbeddedGame.svelte';
  import { ReplayedGame } from './game.svelte.ts';
  import { openRecord, settingOf } from './open-session.ts';

  /** A replay that covers the page, which stays as it is underneath. The browser's Back button closes it too. */
  interface Props {
    /** The game's record. */
    text: string;
    seq: number;
    /** The label of the button that closes it. */
    back: string;
    onclose: () => void;
  }
  let { text, seq, back, onclose }: Props = $props();

  const protocols = playableProtocols();
  const opening = $derived(openRecord(protocols, text));
  let game = $state<EmbeddedGame>();

  onMount(() => closeOnBack(() => onclose()));

  /** Moves the dialog out of the page, whose styles and event handlers aren't meant for it. */
  function cover(dialog: HTMLDialogElement): () => void {
    const restoreFocus = rememberFocus(document.activeElement);
    document.body.append(dialog);
    dialog.showModal();
    return () => {
      dialog.remove();
      restoreFocus();
    };
  }

  function press(event: KeyboardEvent): void {
    event.stopPropagation();
    game?.press(event);
  }
</script>

{#snippet exit()}<button class="button" onclick={onclose}>{back}</button>{/snippet}
{#snippet note(words: string)}
  <div class="waiting-note stack-3">
    <p role="status">{words}</p>
    <p>{@render exit()}</p>
  </div>
{/snippet}

<div hidden>
  <dialog data-replay aria-label={m.embed_title()} {onclose} onkeydown={press} {@attach cover}>
    {#await opening}
      {@render note(m.replay_opening())}
    {:then opened}
      {#if opened.ok}
        <WithViewer of={settingOf(opened.session)}>
          <EmbeddedGame
            bind:this={game}
            first={new ReplayedGame(opened.session)}
            lines={[]}
            search="?at={seq}"
            {exit}
          />
        </WithViewer>
      {:else}
        {@render note(m.replay_failed())}
      {/if}
    {:catch}
      {@render note(m.replay_failed())}
    {/await}
  </dialog>
</div>

<style>
  dialog[open] {
    display: flex;
    flex-direction: column;
    width: 100%;
    max-width: none;
    height: 100dvh;
    max-height: none;
    padding: 0;
    border: 0;
    background: var(--paper);
    color: var(--ink);
    overscroll-behavior: contain;
  }
</style>
