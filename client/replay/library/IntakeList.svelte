<script lang="ts">
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { recordErrorWords } from '../../ui/words/by-id.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { Case } from '../judge/judged-files.svelte.ts';
  import { isUnsaved } from './library.ts';

  /** The status of each imported file. */
  let { incoming }: { incoming: readonly Case[] } = $props();
</script>

<div role="status">
  <ul class="stack-1" aria-label={m.library_intake()}>
    {#each incoming as { id, name, finding } (id)}
      <li class={finding.state}>
        <b>{name}</b>
        {#if finding.state === 'judging'}
          <span><Icon name="wait" />{m.library_reading()}</span>
        {:else if finding.state === 'judged'}
          {#if isUnsaved(finding.kept ?? '')}
            <span><Icon name="warn" />{m.library_unsaved()}</span>
          {:else}
            <span><Icon name="check" />{m.library_kept()}</span>
          {/if}
          <a
            class="tap-line bold"
            href={withBase(`/replay/${encodeURIComponent(finding.kept ?? '')}`)}
            aria-label={m.keep_named({ what: m.library_replay(), game: name })}
          >
            {m.library_replay()}
          </a>
        {:else if finding.state === 'flawed'}
          {@const { line } = finding.flaw}
          <span><Icon name="warn" />{line === 0 ? m.file_unread() : m.library_flawed({ line })}</span>
          <span>{recordErrorWords(finding.flaw)}</span>
        {:else}
          <span><Icon name="warn" />{m.library_failed()}</span>
        {/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s-3);
    min-height: var(--touch);
    min-width: 0;
    padding: var(--s-1) var(--s-3);
    border-left: 4px solid var(--line);
    background: var(--sunk);
    overflow-wrap: anywhere;
  }
  .flawed,
  .failed {
    border-left-color: var(--violation);
    background: var(--violation-soft);
  }
  .judged {
    border-left-color: var(--army-3);
  }
  span {
    display: inline-flex;
    align-items: center;
    gap: var(--s-2);
    min-width: 0;
  }
</style>
