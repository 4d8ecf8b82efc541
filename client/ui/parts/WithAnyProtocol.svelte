<script lang="ts">
  import type { Snippet } from 'svelte';
  import { protocolIn, type Named } from '#shared/engine/game/protocol-id.ts';
  import { isPlayableProtocol, offeredProtocols, type BasePageProtocol } from '../../protocol.ts';
  import Later from './Later.svelte';
  import WithProtocol from './WithProtocol.svelte';

  /** Like `WithProtocol`, for puzzles, questions and meetings, whose protocol may have no playable game. */
  let { of, children }: { of: Named; children: Snippet<[BasePageProtocol]> } = $props();

  const protocols = offeredProtocols();
  const offered = $derived(protocolIn(protocols, of));
</script>

{#if isPlayableProtocol(offered)}
  <WithProtocol {of} full {children} />
{:else if offered.full.value === undefined}
  {#key offered}<Later part={async () => ({ default: await offered.full.load() })} />{/key}
{:else}
  {@render children(offered.full.value)}
{/if}
