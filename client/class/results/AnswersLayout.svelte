<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import StepLayout from '../rooms/StepLayout.svelte';
  import AnswerSwitches from './AnswerSwitches.svelte';

  /** A step in which students answer questions. While the answers are hidden, "Go and see" doesn't say who erred either. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    heading: string;
    onroom: (code: string) => void;
    status: Snippet;
    /** Buttons that come before those for hiding answers and names. */
    actions?: Snippet;
    aside?: Snippet;
    children: Snippet;
    showsAnswers: boolean;
  }
  let { showsAnswers = $bindable(), actions: presses, ...rest }: Props = $props();
</script>

<StepLayout {...rest} isDiscreet={!showsAnswers}>
  {#snippet actions()}
    {@render presses?.()}
    <AnswerSwitches bind:showsAnswers />
  {/snippet}
</StepLayout>
