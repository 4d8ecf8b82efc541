<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { provideProtocol, type ProtocolBundles } from '../../protocol.ts';

  /** A context can be set only when a component is created, so `WithProtocol` creates one per protocol. */
  let { children, ...bundles }: ProtocolBundles & { children: Snippet } = $props();

  untrack(() => provideProtocol(bundles));
</script>

{@render children()}
