<script lang="ts">
  import { pageProtocol } from '../protocol.ts';
  import type { VerdictProps } from './verdict-props.ts';
  import VerdictLayout from './VerdictLayout.svelte';

  /** The protocol's own sheet for a verdict, or a plain one. */
  let { verdict, under, own = null, inLesson = false }: VerdictProps = $props();

  const { verdict: Sheet, words } = pageProtocol();
</script>

{#if Sheet === undefined}
  <VerdictLayout {verdict} meaning={words.meaning(verdict)} {under} {own} />
{:else}
  <Sheet {verdict} {under} {own} {inLesson} />
{/if}
