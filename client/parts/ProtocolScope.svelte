<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { provideProtocol, type PageProtocol, type TableProtocol } from '../protocol.ts';

  /** A context can be set only when a component is made, so `WithProtocol` makes this one for each protocol. */
  let { table, full, children }: { table: TableProtocol; full: PageProtocol | undefined; children: Snippet } = $props();

  untrack(() => provideProtocol(table, full));
</script>

{@render children()}
