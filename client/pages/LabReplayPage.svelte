<script lang="ts">
  import { BASE } from '../browser/base.ts';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import ReplayNote from '../replay/ReplayNote.svelte';
  import { openBody } from '../replay/open-session.ts';

  /** Only `three-armies check --open` serves this record (server/programs/show-replay.ts). */
  async function open() {
    const response = await fetch(`${BASE}/lab/record.jsonl`);
    const opened = await openBody({ kind: 'record', text: await response.text() });
    if (!opened.ok) throw new Error(opened.flaw.code);
    return opened.session;
  }
</script>

{#await open()}
  <ReplayNote title={m.lab_replay()}><p role="status">{m.replay_opening()}</p></ReplayNote>
{:then session}
  <Later part={() => import('./OpenSession.svelte')}>
    {#snippet children(OpenSession)}<OpenSession id={null} name={m.lab_replay()} {session} />{/snippet}
  </Later>
{:catch}
  <ReplayNote title={m.lab_replay()}><p role="alert">{m.lab_replay_missing()}</p></ReplayNote>
{/await}
