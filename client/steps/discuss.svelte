<script lang="ts" module>
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { stageAfter } from '../../shared/class/discussion.ts';
  import type { DashboardProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';

  export const discuss: StepViews<'discuss'> = {
    name: m.plan_discuss,
    about: m.plan_about_discuss,
    summary: () => m.plan_discuss_words(),
    blank: () => ({ kind: 'discuss', minutes: 5 }),
    notes: () => ({ goal: m.notes_discuss_goal, say: m.notes_discuss_say, tip: m.notes_discuss_tip }),
    start: m.plan_next_discuss,
    next: ({ view: { discussion } }) => {
      if (discussion === null) return { name: m.plan_next_discuss(), command: { type: 'discuss', after: 0 } };
      const stage = stageAfter(discussion.stage);
      const names = {
        'first-vote': m.plan_next_discuss,
        talk: m.discuss_next_talk,
        'second-vote': m.discuss_next_vote,
        revealed: m.discuss_next_reveal,
      };
      return (
        stage && { name: names[stage](), command: { type: 'advance-discussion', discussion: discussion.number, stage } }
      );
    },
    dashboard,
    projector,
    phone,
    editor: null,
  };
</script>

{#snippet dashboard({ model, view, onlead }: DashboardProps<'discuss'>)}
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

{#snippet projector({ view }: ProjectorProps<'discuss'>)}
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
