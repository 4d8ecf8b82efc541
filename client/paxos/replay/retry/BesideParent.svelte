<script lang="ts">
  import type { Parent } from '../../../../shared/game/header.ts';
  import { m } from '../../../i18n/generated/messages.js';
  import { nameFor } from '../../../library/session-summary.ts';
  import { library } from '../../../library/library.ts';
  import { sessionFrom, type FullSession } from '../../../replay/open-session.ts';
  import Compare from './Compare.svelte';

  /** Shows a forked game beside its parent game, if this browser has stored the parent. */
  let { session }: { session: FullSession } = $props();

  const parent = $derived(parentOf(session));
  const found = $derived(parent === null ? null : find(parent));

  /** The header is untrusted, so its fields are checked. */
  function parentOf({ record }: FullSession): Parent | null {
    const { parent: said } = record.header;
    if (typeof said !== 'object' || said === null || !('session' in said) || !('seq' in said)) return null;
    const { session: id, seq } = said;
    return typeof id === 'string' && Number.isSafeInteger(seq) ? { session: id, seq: seq as number } : null;
  }

  async function find({ session: id }: Parent): Promise<FullSession | null> {
    const kept = await library.find(nameFor(id));
    const opened = kept?.body.kind === 'record' ? sessionFrom([session.protocol], kept.body.text) : null;
    return opened?.ok === true && opened.session.record.header.id === id ? opened.session : null;
  }
</script>

{#if parent !== null && found !== null}
  <section class="card stack-3 pad-4-5" aria-labelledby="fork-beside">
    <h2 class="heading-5" id="fork-beside">{m.fork_beside()}</h2>
    <p>{m.fork_beside_words({ seq: parent.seq })}</p>
    {#await found then before}
      {#if before === null}<p class="quiet">{m.fork_beside_absent()}</p>{:else}<Compare
          parent={before}
          fork={session}
        />{/if}
    {/await}
  </section>
{/if}
