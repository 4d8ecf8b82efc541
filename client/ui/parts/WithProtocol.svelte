<script lang="ts" generics="Full extends boolean = false">
  import type { Snippet } from 'svelte';
  import { protocolIn, type Named } from '#shared/engine/game/protocol-id.ts';
  import { playableProtocols, type PageProtocol, type LiveProtocol } from '../../protocol.ts';
  import Later from './Later.svelte';
  import ProtocolScope from './ProtocolScope.svelte';

  /** Loads the protocol that `of` names, and provides it to all components inside. */
  interface Props {
    of: Named;
    /** If false or omitted, only what is needed to play a game is loaded. */
    full?: Full;
    quiet?: boolean;
    children: Snippet<[Full extends true ? PageProtocol : LiveProtocol]>;
  }
  let { of, full, quiet = false, children }: Props = $props();

  const protocols = playableProtocols();
  const offered = $derived(protocolIn(protocols, of));
  const lazy = $derived(full === true ? offered.full : offered.live);
</script>

{#key lazy}
  {#if lazy.value === undefined}
    <Later part={async () => ({ default: await lazy.load() })} {quiet} />
  {:else}
    <ProtocolScope live={lazy.value} full={full === true ? offered.full.value : undefined}>
      <!-- eslint-disable-next-line @typescript-eslint/no-unnecessary-type-assertion -- The compiler needs it: `full` chose the bundle. -->
      {@render children(lazy.value as never)}
    </ProtocolScope>
  {/if}
{/key}
