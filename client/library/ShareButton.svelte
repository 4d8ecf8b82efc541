<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { sessionOf } from './session-summary.ts';
  import type { SessionSummary } from './stored-session.ts';
  import { titleOf } from './words.ts';
  import Icon from '../parts/Icon.svelte';
  import { placeFor } from './share/credential-for.ts';
  import { offeredProtocols } from '../protocol.ts';
  import ShareDialog from './share/ShareDialog.svelte';

  /** Shown if this browser has a credential for the game's room or class. Set `named` in a list of such buttons. */
  let { card, named = false }: { card: SessionSummary; named?: boolean } = $props();

  const protocols = offeredProtocols();
  const place = $derived(placeFor(card.about?.codes ?? []));

  let asked = $state(false);
</script>

{#if place !== null}
  <button
    class="button"
    aria-label={named ? m.keep_named({ what: m.share_open(), game: titleOf(protocols, card) }) : undefined}
    onclick={() => (asked = true)}
  >
    <Icon name="share" />{m.share_open()}
  </button>
  {#if asked}
    <ShareDialog asking={{ ...place, session: sessionOf(card) }} onclose={() => (asked = false)} />
  {/if}
{/if}
