<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import type { Outcome } from '../../class/protocol-parts.ts';

  /** Each outcome has a shape of its own. */
  let { kind }: { kind: Outcome['kind'] } = $props();
</script>

{#if kind === 'chosen'}
  <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>
{:else if kind === 'broken'}
  <Icon name="warn" />
{:else if kind === 'stuck'}
  <Icon name="duel" />
{/if}
