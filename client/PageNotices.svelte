<script lang="ts">
  import { moveNoticesToSlot } from './platform/browser/notice-place.svelte.ts';
  import { failedSaves, type RescueKind } from './platform/browser/unsaved.svelte.ts';
  import { appUpdate } from './platform/browser/update.svelte.ts';
  import { m } from '#messages';

  /** This component shows the notices that any page can have: data that couldn't be stored, and a new version. */
  const DOWNLOADS: Readonly<Record<RescueKind, () => string>> = {
    progress: m.unsaved_progress,
    lesson: m.unsaved_lesson,
    link: m.unsaved_link,
    game: m.unsaved_game,
  };

  /** A sandboxed frame passes its limits on to the tabs that it opens. */
  const isSandboxed = window.origin === 'null';
  if (isSandboxed) failedSaves.isShown = true;

  function confirmLeaving(event: BeforeUnloadEvent): void {
    event.preventDefault();
  }
</script>

<svelte:window onbeforeunload={failedSaves.isShown && failedSaves.kinds.length > 0 ? confirmLeaving : null} />

{#if failedSaves.isShown || appUpdate.isAvailable}
  <div class="page-notices">
    <div {@attach moveNoticesToSlot}>
      {#if failedSaves.isShown}
        <div class="wrap-2" role="alert">
          <p data-notice="bad">{isSandboxed ? m.unsaved_sandbox() : m.unsaved_words()}</p>
          {#each failedSaves.kinds as kind (kind)}
            <button class="button" onclick={() => void failedSaves.download(kind)}>{DOWNLOADS[kind]()}</button>
          {/each}
          <button class="button plain" onclick={() => (failedSaves.isShown = false)}>{m.room_refusal_close()}</button>
        </div>
      {/if}
      {#if appUpdate.isAvailable}
        <div class="wrap-2" role="alert">
          <p data-notice>{failedSaves.any ? m.update_unsaved() : m.update_available()}</p>
          <button class="button" onclick={() => location.reload()}>{m.update_reload()}</button>
          <button class="button plain" onclick={() => (appUpdate.isAvailable = false)}>{m.update_later()}</button>
        </div>
      {/if}
    </div>
  </div>
{/if}

<style>
  .page-notices {
    position: sticky;
    top: 0;
    z-index: 20;
    max-height: 60dvh;
    overflow-y: auto;
  }
  [role='alert'] {
    align-items: center;
    padding: var(--s-2) var(--s-4);
    border-bottom: 1px solid var(--edge);
    background: var(--away-soft);
    color: var(--ink);
  }
  p {
    flex: 1 1 20rem;
    line-height: 1.35;
  }
  @media print {
    .page-notices {
      display: none;
    }
  }
</style>
