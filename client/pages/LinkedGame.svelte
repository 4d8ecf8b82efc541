<script lang="ts">
  import { m } from '#messages';
  import { provideShownGame } from '../replay/library/on-screen.ts';
  import ShareButton from '../replay/library/share/ShareButton.svelte';
  import DownloadButton from '../replay/viewer/DownloadButton.svelte';
  import type { FullSession } from '../replay/viewer/open-session.ts';
  import OpenSession from './OpenSession.svelte';
  import { ARMY_COUNTS } from './board/open-link.ts';

  let { session, onstart }: { session: FullSession; onstart: (armies: number) => void } = $props();

  const { record } = $derived(session);
  const isEmpty = $derived(record.events.length === 0);

  // `SessionReplay` normally provides this context, but a night's row of forts is shown without one.
  provideShownGame(() => ({ played: record, record, lines: [], line: null, seq: 0, as: 'all' }));
</script>

<OpenSession id={null} name={isEmpty ? m.analysis_board_title() : m.shared_title()} {session}>
  {#snippet share()}<ShareButton />{/snippet}
  {#snippet beside()}
    {#if isEmpty}
      <label class="spread">
        {m.analysis_board_armies()}<select class="select" bind:value={() => record.header.armies, onstart}>
          {#each ARMY_COUNTS as count (count)}<option value={count}>{m.analysis_board_count({ count })}</option>{/each}
        </select>
      </label>
    {/if}
    <DownloadButton />
  {/snippet}
</OpenSession>
