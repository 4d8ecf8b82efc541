<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../../i18n/generated/messages.js';
  import FlawNote from '../../judge/FlawNote.svelte';
  import { refusalWords } from '../../words/refusals.ts';
  import { openBody, type FullSession } from '../open-session.ts';
  import type { DebriefFollow } from '../../net/debrief-follow.svelte.ts';

  /** Fetches the presented game. A different game creates a new component. */
  let { line, children }: { line: DebriefFollow; children: Snippet<[FullSession]> } = $props();

  let found = $state.raw(open());

  async function open() {
    const reply = await line.fetch();
    if (!reply.ok) return { state: 'refused', refusal: reply } as const;
    const opened = await openBody({ kind: 'record', text: reply.text });
    if (!opened.ok) return { state: 'flawed', flaw: opened.flaw } as const;
    // A body of kind "record" always opens as a FullSession.
    return { state: 'open', session: opened.session as FullSession } as const;
  }
</script>

{#await found}
  <p class="note stack-3 waiting-note" role="status">{m.replay_opening()}</p>
{:then it}
  {#if it.state === 'open'}{@render children(it.session)}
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
