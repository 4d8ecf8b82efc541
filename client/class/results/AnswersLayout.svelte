<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { peopleOf, withoutOutcomes } from '../rooms/people.ts';
  import StepLayout from '../rooms/StepLayout.svelte';
  import AnswerSwitches from './AnswerSwitches.svelte';

  /** A step in which students answer questions. While the answers are hidden, "Go and see" doesn't say who erred either. */
  interface Props extends ComponentProps<typeof StepLayout> {
    showsAnswers: boolean;
  }
  let { showsAnswers = $bindable(), actions: presses, ...rest }: Props = $props();

  const everyone = $derived(peopleOf(rest.view, []));
</script>

<StepLayout {...rest} people={showsAnswers ? everyone : everyone.map(withoutOutcomes)}>
  {#snippet actions()}
    {@render presses?.()}
    <AnswerSwitches bind:showsAnswers />
  {/snippet}
</StepLayout>
