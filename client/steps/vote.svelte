<script lang="ts" module>
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import type { DashboardProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';

  export const vote: StepViews<'vote'> = {
    name: m.plan_vote,
    summary: ({ question }) => question.text,
    blank: () => ({ kind: 'vote', minutes: 4, question: { text: '', options: ['', ''], answer: 0 } }),
    notes: () => ({ goal: m.notes_discuss_goal, say: m.notes_discuss_say, tip: m.notes_discuss_tip }),
    start: m.plan_vote,
    dashboard,
    projector,
    phone,
    editor: null,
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
