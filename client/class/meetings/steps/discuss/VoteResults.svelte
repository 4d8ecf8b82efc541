<script lang="ts">
  import type { ClassCommand } from '#shared/class/whole/types.ts';
  import { isOwn } from '#shared/class/base/questions.ts';
  import {
    commonestWrongOption,
    votingRoundOf,
    tallyVotes,
  } from '#shared/class/meetings/discussion/open-discussion.ts';
  import type { DashboardDiscussion } from '#shared/class/meetings/discussion/discussion-views.ts';
  import { currentTraits } from '#shared/class/meetings/agenda/step-traits.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import AnswerOutcome from '#client/learning/questions/AnswerOutcome.svelte';
  import AnswerText from '#client/learning/questions/AnswerText.svelte';
  import PositionView from '#client/learning/questions/PositionView.svelte';
  import { answerWords, explanationWords, questionWords, splitText } from '#client/learning/questions/words.ts';
  import { moverWords, originWords } from '#client/ui/words/discussion.ts';
  import { onlineStudents } from '#client/ui/words/identities.ts';
  import { sentences } from '#client/ui/words/text.ts';
  import TickBox from '#client/ui/parts/TickBox.svelte';
  import ReasonList from './ReasonList.svelte';
  import VoteBars from './VoteBars.svelte';
  import VoteGrid from './VoteGrid.svelte';
  import { watchVotes } from './watch-votes.svelte.ts';
  import GameFilm from './GameFilm.svelte';
  import { firstPictureIndex } from './shots.ts';
  import WholeGame from './WholeGame.svelte';
  import AnswerSwitches from '#client/class/evidence/AnswerSwitches.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import StepLayout from '../../rooms/StepLayout.svelte';

  /**
   * The open question on the dashboard: how the class voted, who voted for what, and then the explanation. A different
   * question creates a new component, so that its answers start hidden.
   */
  interface Props extends DashboardProps {
    discussion: DashboardDiscussion;
    heading?: string | undefined;
    onroom: (code: string) => void;
  }
  let { model, view, discussion, heading, onroom }: Props = $props();

  const protocols = offeredProtocols();
  const STAGES = {
    'first-vote': m.discuss_first_vote,
    talk: m.discuss_talking,
    'second-vote': m.discuss_second_vote,
    revealed: m.discuss_revealed,
  };
  /** If this share of the class is right in the first vote, few students have a neighbour to convince. */
  const NEARLY_ALL = 0.8;

  // svelte-ignore state_referenced_locally (a dashboard keeps its model)
  const votes = watchVotes(
    model,
    () => view,
    () => discussion,
  );
  const { notes } = $derived(votes);
  const { number, stage, question, film, voted, outcome } = $derived(discussion);
  let showsAnswers = $state(false);

  const hasShortlist = $derived(currentTraits(view.agenda).votes === 'shortlist');
  const shot = $derived(film?.shot ?? null);
  const isFilming = $derived(shot !== null && stage === 'first-vote');
  const round = $derived(isFilming ? null : votingRoundOf(stage));
  const present = $derived(onlineStudents(view.students).length);
  /** Once the projector shows the key, there is no reason to hide it here. */
  const keyed = $derived(outcome?.question ?? (showsAnswers ? (notes?.question ?? null) : null));
  const origin = $derived(keyed && notes?.origin);

  const tallyIn = (when: 'first' | 'second') =>
    outcome?.[when] ??
    (notes &&
      tallyVotes(new Map(notes.votes.flatMap((vote) => (vote[when] === null ? [] : [[vote.student, vote[when]]])))));
  const rounds = $derived(
    (['first', 'second'] as const)
      .filter((when) => when === 'first' || round === when || voted[when] > 0)
      .map((when) => ({
        name: when === 'first' ? m.discuss_first() : m.discuss_second(),
        count: voted[when],
        tally: showsAnswers || votingRoundOf(stage) === null ? tallyIn(when) : null,
      })),
  );
  const right = $derived(notes?.votes.filter(({ first }) => first === notes.question.key).length ?? 0);
  const isSettled = $derived(round === 'first' && right > 0 && right >= NEARLY_ALL * Math.max(voted.first, present));
  const hasPosition = $derived(!isOwn(question) || splitText(question).rest !== '');
</script>

{#snippet press(name: string, command: ClassCommand)}
  <button class="button" type="button" onclick={() => void model.teach(command)}>{name}</button>
{/snippet}

<StepLayout {model} {view} {heading} {onroom} isDiscreet={!showsAnswers}>
  {#snippet status()}
    <span class="chip" role="status">
      {shot === null ? STAGES[stage]() : m.discuss_filming({ shot: shot + 1, shots: film?.shots.length ?? 0 })}
    </span>
  {/snippet}
  {#snippet actions()}
    {#if hasShortlist && outcome !== null}
      {@render press(m.discuss_another(), { type: 'show-shortlist', after: number, moment: null })}
    {/if}
    <AnswerSwitches bind:showsAnswers />
  {/snippet}
  <Fault of={votes.refusal} />
  {#if film !== null && shot !== null}
    <div class="film" inert>
      <GameFilm {model} {film} origin={outcome?.origin ?? null} />
    </div>
    <p>{@render press(m.discuss_stop_film(), { type: 'show-shot', discussion: number, shot: null })}</p>
  {:else}
    <section class="card stack-2 one-column pad-4 breaks">
      <h3 class="heading-4">{questionWords(protocols, question)}</h3>
      <div class="halves">
        {#if hasPosition}
          <div class="stack-2 one-column">
            {#if outcome?.table}
              <WholeGame {question} whole={outcome.table} />
            {:else}
              <PositionView {question} />
            {/if}
            {#if film !== null}
              {const name = $derived(outcome === null ? m.discuss_lead_up() : m.discuss_play_on())}
              <p>{@render press(name, { type: 'show-shot', discussion: number, shot: firstPictureIndex(film) })}</p>
            {/if}
          </div>
        {/if}
        <div class="stack-2 one-column">
          <VoteBars {question} {keyed} {rounds} all={present} />
          {#if outcome === null}
            <TickBox
              label={m.reasons_switch()}
              bind:checked={
                () => discussion.reasons !== undefined,
                (on) => void model.teach({ type: 'take-reasons', discussion: number, on })
              }
            />
          {/if}
          {#if stage === 'first-vote'}
            {const skip = $derived({
              type: 'advance-discussion',
              discussion: number,
              stage: 'revealed',
              skip: true,
            } as const)}
            <p class="reveal">{@render press(m.discuss_next_reveal(), skip)}</p>
          {/if}
          {#if discussion.seen && outcome === null}<p class="bold" role="status">{m.discuss_seen()}</p>{/if}
          {#if isSettled}<p class="bold" role="status">{m.discuss_settled({ count: right })}</p>{/if}
          {#if keyed !== null}
            <div>
              <b><AnswerText of={keyed} text={answerWords(protocols, keyed)} /></b>
              <AnswerText of={keyed} text={explanationWords(protocols, keyed)} />
            </div>
          {/if}
          {#if outcome !== null}
            <AnswerOutcome question={outcome.question} answer={commonestWrongOption(outcome)} lettered hasTable />
          {/if}
          {#if origin}
            <p class="small muted">
              {sentences([originWords(origin), showsAnswers && !hidden.names && moverWords(origin, view)])}
            </p>
          {/if}
        </div>
      </div>
    </section>
  {/if}
  {#if discussion.reasons !== undefined && (stage === 'second-vote' || voted.second > 0)}
    <ReasonList
      {model}
      {view}
      discussion={number}
      {question}
      reasons={votes.reasons}
      {showsAnswers}
      refresh={votes.refresh}
    />
  {/if}
  {#if notes !== null && !isFilming}
    <VoteGrid students={view.students} questions={votes.all} open={{ number, round }} bind:showsAnswers />
  {/if}
</StepLayout>

<style>
  .film {
    display: grid;
    max-width: 46rem;
    aspect-ratio: 16 / 9;
    overflow: hidden;
    border-radius: var(--r-control);
  }
  .halves {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: var(--s-4);
  }
  .halves > div {
    flex: 1 1 25rem;
  }
  .halves > :last-child {
    flex-grow: 20;
  }
  .reveal {
    text-align: end;
  }
</style>
