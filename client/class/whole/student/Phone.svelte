<script lang="ts">
  import type { Snippet } from 'svelte';
  import { unansweredSkips } from '#shared/class/base/questions.ts';
  import type { StudentView } from '#shared/wire/class-view.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import HomeworkList from '../../homework/student/HomeworkList.svelte';
  import MeetingMarks from '../../marks/student/MeetingMarks.svelte';
  import Quiz from '../../evidence/student/Quiz.svelte';
  import { m } from '#messages';
  import WithAnyProtocol from '#client/ui/parts/WithAnyProtocol.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import ClassScore from '../../meetings/steps/ClassScore.svelte';
  import PutRightPhone from '../../meetings/steps/discuss/PutRightPhone.svelte';
  import VotePhone from '../../meetings/steps/discuss/VotePhone.svelte';
  import PhoneSlide from '../../meetings/steps/PhoneSlide.svelte';
  import WarmUpPhone from '../../meetings/steps/warm-up/WarmUpPhone.svelte';
  import type { StepKind } from '#shared/class/meetings/agenda/agenda.ts';

  /** What a student sees at each step. It is separate from the steps' modules, so phones load no dashboard code. */
  interface Props {
    model: ClassModel;
    view: StudentView;
    /** The student's room with the notices, or the waiting room if they have none. */
    room: Snippet;
    /** A screen that doesn't show `room` begins with these. */
    notices: Snippet;
  }
  let { model, view, room, notices }: Props = $props();

  const SCREENS: Readonly<Record<StepKind, 'room' | 'slide' | 'vote' | 'puzzle' | 'ticket' | 'wrap-up'>> = {
    arrive: 'room',
    brief: 'slide',
    slides: 'slide',
    'warm-up': 'puzzle',
    battles: 'room',
    missions: 'room',
    play: 'room',
    discuss: 'vote',
    vote: 'vote',
    ticket: 'ticket',
    end: 'wrap-up',
  };
  const screen = $derived(SCREENS[view.activity.kind]);
</script>

{#if screen === 'slide'}
  {@render notices()}
  <PhoneSlide {view} />
{:else if screen === 'vote'}
  <!-- The student's room stays off the page, because its verdict could give the answer away. -->
  {@render notices()}
  {#if view.discussion === null || view.discussion.watching}
    <h1 class="heading-5 waiting-note no-outline" tabindex="-1" {@attach (heading: HTMLElement) => heading.focus()}>
      {m.discuss_watch()}
    </h1>
  {:else if view.discussion.putRight && view.discussion.outcome?.origin}
    {#key view.discussion.number}<PutRightPhone {model} origin={view.discussion.outcome.origin} />{/key}
  {:else}
    {const discussion = $derived(view.discussion)}
    <WithAnyProtocol of={view}><VotePhone {model} {discussion} /></WithAnyProtocol>
  {/if}
{:else if screen === 'puzzle'}
  {@render notices()}
  {#if view.warmUp !== null}
    {const warmUp = $derived(view.warmUp)}
    <WithAnyProtocol of={view}>
      {#snippet children({ outline, puzzleKit: kit })}
        {#if kit !== undefined}
          {#key warmUp.puzzle}<WarmUpPhone {model} {outline} {kit} {warmUp} owner="{view.code}/{view.student}" />{/key}
        {/if}
      {/snippet}
    </WithAnyProtocol>
  {/if}
{:else if (screen === 'ticket' || screen === 'wrap-up') && view.quiz?.purpose === 'ticket'}
  {const quiz = $derived(view.quiz)}
  {@render notices()}
  <div class="page-body narrow question-page one-column stack-3">
    <h1 class="eyebrow">{m.plan_ticket()}</h1>
    {#if screen === 'wrap-up'}<p role="status">{m.quiz_extra_time()}</p>{/if}
    <WithAnyProtocol of={view}>
      <Quiz {quiz} send={model.study}><HomeworkList {view} /></Quiz>
    </WithAnyProtocol>
  </div>
  <!-- A student who has answered or skipped every question sees their marks, because they may mean to leave the blanks. -->
  {#if screen === 'wrap-up' && quiz.answered > 0 && quiz.answered + unansweredSkips(quiz).length >= quiz.size}
    <WithAnyProtocol of={view}><MeetingMarks {model} {view} /></WithAnyProtocol>
  {/if}
{:else if view.ending !== undefined && view.marks.activities.offered === 0}
  {const { score, began } = $derived(view.ending)}
  {@render notices()}
  <div class="page-body narrow stack-3">
    <h1 class="eyebrow">{m.end_well_played()}</h1>
    {#if score}<ClassScore {score} />{/if}
    <HomeworkList {view} />
    <Later part={() => import('../../meetings/student/OwnGames.svelte')}>
      {#snippet children(OwnGames)}<OwnGames code={view.code} since={began} />{/snippet}
    </Later>
  </div>
{:else if screen === 'wrap-up'}
  {const hasMarks = $derived(view.marks.activities.offered > 0)}
  {const isGame = $derived(view.place !== null && !model.rooms.get(view.place.room)?.view?.mission)}
  <!-- A ticket's results matter more than the game before it, and the last night was probably cut short. -->
  {const showsRoom = $derived(!hasMarks || (isGame && !view.marks.graded?.answered))}
  {#if !showsRoom}
    {@render notices()}
    <h1 class="hidden">{m.plan_end()}</h1>
  {/if}
  {#if view.homework.length > 0 && (!showsRoom || view.place)}
    <div class="page-body"><HomeworkList {view} /></div>
  {/if}
  {#if hasMarks}
    <WithAnyProtocol of={view}><MeetingMarks {model} {view} /></WithAnyProtocol>
  {/if}
  {#if showsRoom}{@render room()}{/if}
{:else}
  {@render room()}
{/if}
