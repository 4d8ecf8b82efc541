<script lang="ts">
  import { protocolIn } from '../../shared/engine/game/protocol-id.ts';
  import { readText } from '../platform/browser/read-file.ts';
  import { m } from '../platform/i18n/generated/messages.js';
  import Icon from '../ui/parts/Icon.svelte';
  import WithProtocol from '../ui/parts/WithProtocol.svelte';
  import { playableProtocols } from '../protocol.ts';
  import { openRecord, type FullSession } from '../replay/viewer/open-session.ts';
  import type { Case } from '../replay/judge/judged-files.svelte.ts';
  import FlawNote from '../replay/judge/FlawNote.svelte';
  import { isUnsaved } from '../replay/library/library.ts';
  import VerdictSheet from '../replay/viewer/VerdictSheet.svelte';

  let { one, onclose, onreplay }: { one: Case; onclose: () => void; onreplay: (fort?: number) => void } = $props();

  const protocols = playableProtocols();
  const finding = $derived(one.finding);

  /** A longer record would freeze the page, so it is told from its verdict alone. */
  const MOST_EVENTS = 2000;
  /** A night is many short games. */
  const MOST_NIGHT_EVENTS = 10_000;

  let session = $state.raw<FullSession | null>(null);
  $effect(() => {
    if (finding.state !== 'judged') return;
    const isNight = protocolIn(protocols, finding.verdict).outline.campaignOf !== undefined;
    if (finding.extent.events <= (isNight ? MOST_NIGHT_EVENTS : MOST_EVENTS)) void open(one.content).catch(() => null);
  });

  async function open(content: Case['content']): Promise<void> {
    const file = await readText(content, 'record');
    const opened = file.ok ? await openRecord(protocols, file.text) : null;
    if (opened?.ok === true) session = opened.session;
  }
</script>

<article
  class="card {finding.state} stack-3"
  class:fatal={finding.state === 'judged' && finding.verdict.quadrant === 'fatal'}
  aria-labelledby="case-{one.id}"
  aria-busy={finding.state === 'judging'}
>
  <header>
    <h3 class="heading-4" id="case-{one.id}" tabindex="-1">{one.name}</h3>
    {#if finding.state === 'judged'}
      <span class="quiet small">
        {#if finding.verdict.protocol !== undefined}{protocolIn(protocols, finding.verdict).cast.title()} ·{/if}
        {m.record_id({ id: finding.verdict.record })} · {m.armies_count({ armies: finding.extent.armies })}
        · {m.events_count({ events: finding.extent.events })}
      </span>
    {/if}
    <button class="button plain square" aria-label={m.verdict_close({ name: one.name })} onclick={onclose}>
      <Icon name="close" />
    </button>
  </header>
  {#if finding.state === 'judging'}
    <p class="eyebrow">{m.judging_short()}</p>
  {:else if finding.state === 'judged'}
    {#if isUnsaved(finding.kept)}<p class="fault-text">{m.library_unsaved()}</p>{/if}
    {#if !finding.extent.ended}<p class="quiet">{m.record_unended()}</p>{/if}
    <WithProtocol of={finding.verdict} full>
      {#if session?.protocol.road}<session.protocol.road.Result night={session} onopen={onreplay} />
      {:else}<VerdictSheet verdict={finding.verdict} index={session?.index ?? null} under={3} />{/if}
    </WithProtocol>
    <p>
      <button
        class="button primary"
        aria-label={m.keep_named({ what: m.library_replay(), game: one.name })}
        onclick={() => onreplay()}
      >
        <Icon name="play" />{m.library_replay()}
      </button>
    </p>
  {:else if finding.state === 'flawed'}
    <FlawNote flaw={finding.flaw} />
  {:else}
    <p><b>{m.failed_heading()}</b></p>
    <p class="quiet">{m.failed_words()}</p>
  {/if}
</article>

<style>
  article {
    padding: var(--s-3) var(--s-5) var(--s-5);
    border-left: 4px solid transparent;
    scroll-margin-top: var(--s-3);
  }
  .fatal,
  .flawed,
  .failed {
    border-left-color: var(--violation);
  }
  header {
    display: flex;
    align-items: center;
    gap: 0 var(--s-4);
    min-width: 0;
  }
  h3 {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  header .small {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  header .button {
    margin-left: auto;
    margin-right: -0.75rem;
  }
  @media (max-width: 900px) {
    article {
      padding: var(--s-3) var(--s-4) var(--s-4);
    }
    header {
      display: grid;
      grid-template-columns: minmax(0, 1fr) auto;
      /* Room for the focus ring around the name, which gets the focus first. */
      row-gap: var(--s-2);
    }
    header .small {
      grid-column: 1;
      grid-row: 2;
    }
    header .button {
      grid-column: 2;
      grid-row: 1 / 3;
      align-self: start;
    }
  }
</style>
