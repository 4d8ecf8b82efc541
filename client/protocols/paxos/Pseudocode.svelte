<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { Plan } from '#shared/protocols/paxos/puzzles/plan.ts';
  import PlanCard from '../../ui/parts/PlanCard.svelte';
  import { planSections } from './words/plan.ts';

  let { plan, ...marks }: Omit<ComponentProps<typeof PlanCard>, 'plan'> & { plan: Plan } = $props();
</script>

<PlanCard plan={planSections(plan)} {...marks} />
