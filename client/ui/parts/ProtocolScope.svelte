<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { provideProtocol, type ProtocolBundles } from '../../protocol.ts';

  /** A context can be set only when a component is made, so `WithProtocol` makes this one for each protocol. */
  let { children, ...bundles }: ProtocolBundles & { children: Snippet } = $props();

  untrack(() => provideProtocol(bundles));
</script>

{@render children()}
