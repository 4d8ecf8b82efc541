<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../../i18n/generated/messages.js';
  import FlawNote from '../../judge/FlawNote.svelte';
  import { refusalWords } from '../../words/refusals.ts';
  import { openRecord, type FullSession } from '../open-session.ts';
  import type { DebriefFollow } from '../../net/debrief-follow.svelte.ts';
  import WithProtocol from '../../parts/WithProtocol.svelte';
  import { offeredProtocols } from '../../protocol.ts';

  /** Fetches the presented game. A different game creates a new component. */
  let { debrief, children: present }: { debrief: DebriefFollow; children: Snippet<[FullSession]> } = $props();

  const protocols = offeredProtocols();
  let found = $state.raw(open());

  async function open() {
    const reply = await debrief.fetch();
    if (!reply.ok) return { state: 'refused', refusal: reply } as const;
    const opened = await openRecord(protocols, reply.text);
    if (!opened.ok) return { state: 'flawed', flaw: opened.flaw } as const;
    return { state: 'open', session: opened.session } as const;
  }
</script>

{#await found}
  <p class="note stack-3 waiting-note" role="status">{m.replay_opening()}</p>
{:then it}
  {#if it.state === 'open'}
    <WithProtocol of={it.session.record.header} full>{@render present(it.session)}</WithProtocol>
  {:else}
    <div class="note stack-3 waiting-note" role="alert">
      {#if it.state === 'flawed'}<FlawNote flaw={it.flaw} />
      {:else}
        <p>{refusalWords(it.refusal)}</p>
        <button class="button" onclick={() => (found = open())}>{m.keep_again()}</button>
      {/if}
    </div>
  {/if}
{/await}

<style>
  .note {
    justify-items: center;
  }
</style>
