<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import type { GoalState } from '../../class/protocol-parts.ts';

  /** Shows whether the lesson's goal was reached. Shows nothing while the goal is open. */
  let { goal }: { goal: GoalState | null } = $props();
</script>

{#if goal === 'reached' || goal === 'missed'}
  <span class={goal}>
    <Icon name={goal === 'reached' ? 'check' : 'close'} />{goal === 'reached' ? m.goal_reached() : m.goal_missed()}
  </span>
{/if}

<style>
  span {
    display: inline-flex;
    align-items: center;
    gap: 0.3rem;
    font: 600 var(--text-1) / 1.4 var(--font-body);
    color: var(--ink);
    white-space: nowrap;
  }
  .reached :global(.icon) {
    color: var(--army-3);
  }
  span :global(.icon) {
    width: 1rem;
    height: 1rem;
  }
</style>
