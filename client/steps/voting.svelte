<script lang="ts" module>
  /** Vote, talk, vote again and reveal: the presses and views that a discussion shares with an instructor's own question. */
  import { stageAfter } from '../../shared/class/state/discussion.ts';
  import type { DiscussionStage } from '../../shared/class/model/discussion.ts';
  import type { StepKind } from '../../shared/class/model/plan.ts';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import type { AtStep, PhoneProps, Press, StepViews } from './step-views.ts';

  type At = Pick<AtStep<StepKind>, 'model' | 'view'>;

  const STAGE_NAMES: Readonly<Record<DiscussionStage, () => string>> = {
    'first-vote': m.discuss_first_vote,
    talk: m.discuss_next_talk,
    'second-vote': m.discuss_next_vote,
    revealed: m.discuss_next_reveal,
  };

  function pressFor(discussion: number, stage: DiscussionStage): Press {
    return { name: STAGE_NAMES[stage](), command: { type: 'advance-discussion', discussion, stage } };
  }

  function next({ view: { discussion } }: At): Press | null {
    const stage = discussion && stageAfter(discussion.stage);
    if (discussion === null || stage === null) return null;
    const hint = stage === 'second-vote' ? m.discuss_next_vote_hint() : '';
    return { ...pressFor(discussion.number, stage), hint };
  }

  function back({ view: { discussion } }: At): Press | null {
    if (!discussion?.previous) return null;
    const warning = discussion.stage === 'revealed' ? m.discuss_seen() : '';
    return { ...pressFor(discussion.number, discussion.previous), warning };
  }

  export const voting = { next, back, dashboard, projector, phone } satisfies Partial<StepViews<StepKind>>;
</script>

{#snippet dashboard({ model, view }: At)}
  <Later part={() => import('./discuss/VoteNotes.svelte')}>
    {#snippet children(VoteNotes)}
      {#if view.discussion !== null}<VoteNotes {model} {view} discussion={view.discussion} />{/if}
    {/snippet}
  </Later>
{/snippet}

{#snippet projector({ view }: At)}
  <Later part={() => import('./discuss/VoteWall.svelte')}>
    {#snippet children(VoteWall)}<VoteWall {view} />{/snippet}
  </Later>
{/snippet}

<!-- The student's room stays off the page, because its verdict could give the answer away. -->
{#snippet phone({ model, view, notices }: PhoneProps)}
  {@render notices()}
  <Later part={() => import('./discuss/VotePhone.svelte')}>
    {#snippet children(VotePhone)}
      {#if view.discussion === null || view.discussion.watching}
        <h1 class="heading-5 waiting-note no-outline" tabindex="-1" {@attach (heading: HTMLElement) => heading.focus()}>
          {m.discuss_watch()}
        </h1>
      {:else}
        <VotePhone {model} discussion={view.discussion} />
      {/if}
    {/snippet}
  </Later>
{/snippet}
