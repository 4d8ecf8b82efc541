<script lang="ts" module>
  import type { OwnQuestion } from '../../shared/class/model/questions.ts';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { BLANK_QUESTION } from '../questions/question-draft.ts';
  import { firstLine } from '../words/first-line.ts';
  import type { EditorProps, StepViews } from './step-views.ts';
  import { voting } from './voting.svelte';

  export const vote: StepViews<'vote'> = {
    name: m.plan_vote,
    about: m.plan_about_vote,
    summary: ({ question }) => firstLine(question.text),
    outline: ({ question }) => [firstLine(question.text)],
    blank: () => ({ kind: 'vote', minutes: 4, question: BLANK_QUESTION }),
    notes: () => ({ goal: m.notes_vote_goal, say: m.notes_vote_say, tip: m.notes_discuss_tip }),
    start: m.plan_next_vote,
    ...voting,
    editor,
  };
</script>

{#snippet editor({ view, step, checked, onchange }: EditorProps<'vote'>)}
  <Later part={() => import('../questions/QuestionForm.svelte')}>
    {#snippet children(QuestionForm)}
      <p class="muted small">{m.own_question_vote_hint()}</p>
      <QuestionForm
        question={step.question}
        of={view.settings.room}
        {checked}
        onchange={(question: OwnQuestion) => onchange({ ...step, question })}
      />
    {/snippet}
  </Later>
{/snippet}
