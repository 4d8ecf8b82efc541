<script lang="ts" module>
  import type { OwnQuestion } from '#shared/class/base/questions.ts';
  import { m } from '#messages';
  import { BLANK_QUESTION } from '#client/learning/questions/question-draft.ts';
  import QuestionForm from '#client/learning/questions/QuestionForm.svelte';
  import { firstLine } from '#client/ui/words/first-line.ts';
  import FlagBox from './FlagBox.svelte';
  import VoteResults from './discuss/VoteResults.svelte';
  import VoteWall from './discuss/VoteWall.svelte';
  import type { EditorProps, StepInfo, StepPanelProps, ProjectorProps } from './step-views.ts';
  import { votingActions } from './voting.ts';

  export const info: StepInfo<'vote'> = {
    about: m.plan_about_vote,
    summary: ({ question }) => firstLine(question.text),
    outline: ({ question }) => [firstLine(question.text)],
    material: ({ question }) => [question],
    blank: () => ({ kind: 'vote', minutes: 4, question: BLANK_QUESTION }),
    notes: () => ({ goal: m.notes_vote_goal, say: m.notes_vote_say, tip: m.notes_discuss_tip }),
    start: m.plan_next_vote,
    ...votingActions,
  };

  export { projector, editor };
</script>

<script lang="ts">
  let { model, view, onroom }: StepPanelProps<'vote'> = $props();
</script>

{#if view.discussion !== null}
  {#key view.discussion.number}<VoteResults {model} {view} discussion={view.discussion} {onroom} />{/key}
{/if}

{#snippet projector({ view }: ProjectorProps<'vote'>)}<VoteWall {view} />{/snippet}

{#snippet editor({ view, step, checked, onchange }: EditorProps<'vote'>)}
  <p class="muted small">{m.own_question_vote_hint()}</p>
  <QuestionForm
    question={step.question}
    of={view.settings.room}
    {checked}
    onchange={(question: OwnQuestion) => onchange({ ...step, question })}
  />
  <FlagBox {step} flag="reasons" label={m.reasons_switch()} {onchange} />
{/snippet}
