<script lang="ts">
  import type { Parent } from '../../../../../shared/engine/game/header.ts';
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import { findStored } from '../../../../replay/library/find-game.ts';
  import { playableProtocols } from '../../../../protocol.ts';
  import { fortSession } from '../../../../replay/viewer/forts.ts';
  import { openSession, type FullSession } from '../../../../replay/viewer/open-session.ts';
  import Compare from './Compare.svelte';

  /** Shows a forked game beside its parent game, if this browser has stored the parent. */
  let { session }: { session: FullSession } = $props();

  const protocols = playableProtocols();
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
    const kept = await findStored(id);
    const opened = kept && (await openSession(protocols, kept.body));
    if (kept === null || opened?.ok !== true) return null;
    const game = kept.fort === null ? opened.session : await fortSession(protocols, opened.session, kept.fort);
    return game?.kind === 'record' && game.protocol.outline === session.protocol.outline && game.record.header.id === id
      ? game
      : null;
  }
</script>

{#if parent !== null && found !== null}
  <section class="stack-3 ruled" aria-labelledby="fork-beside">
    <h2 class="heading-4" id="fork-beside">{m.fork_beside()}</h2>
    <p>{m.fork_beside_words({ seq: parent.seq })}</p>
    {#await found then before}
      {#if before === null}<p class="quiet">{m.fork_beside_absent()}</p>{:else}<Compare
          parent={before}
          fork={session}
        />{/if}
    {/await}
  </section>
{/if}
