<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import type { GoalState } from '../../class/protocol-parts.ts';

  /** Shows whether the lesson's goal was reached. Shows nothing while the goal is open. */
  let { goal }: { goal: GoalState | null } = $props();
</script>

{#if goal === 'reached' || goal === 'missed'}
  <span class="chip" class:soft-good={goal === 'reached'}>
    <Icon name={goal === 'reached' ? 'check' : 'close'} />{goal === 'reached' ? m.goal_reached() : m.goal_missed()}
  </span>
{/if}
