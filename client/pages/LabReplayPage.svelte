<script lang="ts">
  import { BASE_PATH } from '../platform/browser/base.ts';
  import { m } from '#messages';
  import { terms } from '../platform/i18n/terms.svelte.ts';
  import { playableProtocols } from '../protocol.ts';
  import ReplayNote from '../replay/viewer/ReplayNote.svelte';
  import { openRecord } from '../replay/viewer/open-session.ts';
  import OpenSession from './OpenSession.svelte';
  const protocols = playableProtocols();

  /** Only `three-armies check --open` serves this record (server/programs/show-replay.ts). */
  async function open() {
    const response = await fetch(`${BASE_PATH}/lab/record.jsonl`);
    const text = await response.text();
    const { recordedGame } = await import('#shared/protocols/raft/programs/saved-game.ts');
    const trial = await recordedGame(text);
    if (trial !== null) {
      // Switches to the textbook's terms, which the terminal also uses for this game.
      terms.choose(true);
      const { default: FailureReport } = await import('../protocols/raft/lab/FailureReport.svelte');
      return { trial, FailureReport };
    }
    const opened = await openRecord(protocols, text);
    if (!opened.ok) throw new Error(opened.flaw.code);
    return { session: opened.session };
  }
</script>

{#await open()}
  <ReplayNote title={m.lab_replay()}><p role="status">{m.replay_opening()}</p></ReplayNote>
{:then { trial, FailureReport, session }}
  {#if trial}
    <FailureReport {trial} />
  {:else}
    <OpenSession id={null} name={m.lab_replay()} {session} />
  {/if}
{:catch}
  <ReplayNote title={m.lab_replay()}><p role="alert">{m.lab_replay_missing()}</p></ReplayNote>
{/await}
