<script lang="ts">
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';

  let { isMet }: { isMet: boolean | null } = $props();
</script>

{#if isMet !== null}
  <span class={['chip', { 'soft-good': isMet }]}>
    <Icon name={isMet ? 'check' : 'close'} />{isMet ? m.goal_reached() : m.goal_missed()}
  </span>
{/if}
