<script lang="ts" module>
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { BLANK_QUESTION } from '../questions/question-draft.ts';
  import { firstLine } from '../words/first-line.ts';
  import type { DashboardProps, EditorProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';

  export const vote: StepViews<'vote'> = {
    name: m.plan_vote,
    about: m.plan_about_vote,
    summary: ({ question }) => question.text,
    outline: ({ question }) => [firstLine(question.text)],
    blank: () => ({ kind: 'vote', minutes: 4, question: BLANK_QUESTION }),
    notes: () => ({ goal: m.notes_discuss_goal, say: m.notes_discuss_say, tip: m.notes_discuss_tip }),
    start: m.plan_vote,
    dashboard,
    projector,
    phone,
    editor,
  };
</script>

{#snippet dashboard({ model, view, onlead }: DashboardProps<'vote'>)}
  {#if view.discussion !== null}{@const { discussion } = view}<Later
      part={() => import('../dashboard/now/DiscussNow.svelte')}
    >
      {#snippet children(DiscussNow)}<DiscussNow
          {model}
          {view}
          {discussion}
          onlead={(session, from) => onlead(session, null, from)}
        />{/snippet}
    </Later>{/if}
{/snippet}

{#snippet projector({ view }: ProjectorProps<'vote'>)}
  <Later part={() => import('../dashboard/wall/WallDiscussion.svelte')}>
    {#snippet children(WallDiscussion)}<WallDiscussion {view} />{/snippet}
  </Later>
{/snippet}

{#snippet phone({ model, view, notices }: PhoneProps)}
  {@render notices()}{#if view.discussion !== null}{@const { discussion } = view}<Later
      part={() => import('../class/Discussion.svelte')}
    >
      {#snippet children(Discussion)}<Discussion {model} {discussion} />{/snippet}
    </Later>{/if}
{/snippet}

{#snippet editor({ view, step, onchange }: EditorProps<'vote'>)}
  <Later part={() => import('../questions/QuestionForm.svelte')}>
    {#snippet children(QuestionForm)}
      <p class="muted small">{m.own_question_vote_hint()}</p>
      <QuestionForm
        question={step.question}
        of={view.settings.room}
        onchange={(question) => onchange({ ...step, question })}
      />
    {/snippet}
  </Later>
{/snippet}
