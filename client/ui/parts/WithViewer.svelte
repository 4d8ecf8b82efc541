<script lang="ts">
  import type { Snippet } from 'svelte';
  import { protocolIn, type Named } from '#shared/engine/game/protocol-id.ts';
  import { viewerOf } from '../../platform/browser/lazy.svelte.ts';
  import { playableProtocols, type ViewerProtocol } from '../../protocol.ts';
  import Later from './Later.svelte';
  import ProtocolScope from './ProtocolScope.svelte';

  /** Like `WithProtocol`, but loads only what shows a finished game. */
  let { of, children }: { of: Named; children: Snippet<[ViewerProtocol]> } = $props();

  const protocols = playableProtocols();
  const offered = $derived(protocolIn(protocols, of));
  const lazy = $derived(viewerOf<ViewerProtocol>(offered));
</script>

{#key lazy}
  {#if lazy.value === undefined}
    <Later part={async () => ({ default: await lazy.load() })} />
  {:else}
    <ProtocolScope viewer={lazy.value}>{@render children(lazy.value)}</ProtocolScope>
  {/if}
{/key}
