<script lang="ts">
  import type { ClassCommand } from '../../../../shared/class/model/commands.ts';
  import { isOwn } from '../../../../shared/class/model/questions.ts';
  import { roundOf, tallyOf } from '../../../../shared/class/state/discussion.ts';
  import type { DeskDiscussion } from '../../../../shared/class/questions/discussion-views.ts';
  import { traitsAt } from '../../../../shared/class/steps/traits.ts';
  import type { DeskView } from '../../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import { hidden } from '../../model/hidden.svelte.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { offeredProtocols } from '../../../protocol.ts';
  import AnswerText from '../../../learning/questions/AnswerText.svelte';
  import PositionView from '../../../learning/questions/PositionView.svelte';
  import { answerWords, explanationWords, questionWords, splitText } from '../../../learning/questions/words.ts';
  import { moverWords, originWords, sourceWords } from '../../../ui/words/discussion.ts';
  import { refusalWords } from '../../../ui/words/refusals.ts';
  import { sentences } from '../../../ui/words/text.ts';
  import AnswersLayout from '../../results/AnswersLayout.svelte';
  import VoteBars from './VoteBars.svelte';
  import VoteGrid from './VoteGrid.svelte';
  import { watchVotes } from './watch-votes.svelte.ts';
  import NightFilm from './NightFilm.svelte';

  /**
   * The open question on the dashboard: how the class voted, who voted for what, and then the explanation. A different
   * question creates a new component, so that its answers start hidden.
   */
  interface Props {
    model: ClassModel;
    view: DeskView;
    discussion: DeskDiscussion;
    heading: string;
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
  /** When this share of the class is right at the first vote, few have anybody to convince. */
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

  const hasShortlist = $derived(traitsAt(view.agenda).votes === 'shortlist');
  const shot = $derived(film?.shot ?? null);
  const isFilming = $derived(shot !== null && stage === 'first-vote');
  const round = $derived(isFilming ? null : roundOf(stage));
  const present = $derived(view.students.filter(({ is }) => is === 'here').length);
  /** Once the projector shows the key, there is no reason to hide it here. */
  const keyed = $derived(outcome?.question ?? (showsAnswers ? (notes?.question ?? null) : null));
  const origin = $derived(keyed && notes?.origin);

  const tallyIn = (when: 'first' | 'second') =>
    outcome?.[when] ??
    (notes &&
      tallyOf(new Map(notes.votes.flatMap((vote) => (vote[when] === null ? [] : [[vote.student, vote[when]]])))));
  const rounds = $derived(
    (['first', 'second'] as const)
      .filter((when) => when === 'first' || round === when || voted[when] > 0)
      .map((when) => ({
        name: when === 'first' ? m.discuss_first() : m.discuss_second(),
        count: voted[when],
        tally: showsAnswers || roundOf(stage) === null ? tallyIn(when) : null,
      })),
  );
  const right = $derived(notes?.votes.filter(({ first }) => first === notes.question.key).length ?? 0);
  const isSettled = $derived(round === 'first' && right > 0 && right >= NEARLY_ALL * Math.max(voted.first, present));
  const hasPosition = $derived(!isOwn(question) || splitText(question).rest !== '');
</script>

{#snippet press(name: string, command: ClassCommand)}
  <button class="button" type="button" onclick={() => void model.teach(command)}>{name}</button>
{/snippet}

{#snippet explanation()}
  <section class="card stack-2 pad-4 breaks">
    <h3 class="eyebrow">{sourceWords(discussion)}</h3>
    {#if keyed !== null}
      <div>
        <b><AnswerText of={keyed} text={answerWords(protocols, keyed)} /></b>
        <AnswerText of={keyed} text={explanationWords(protocols, keyed)} />
      </div>
    {/if}
    {#if origin}
      <p class="small muted">
        {sentences([originWords(origin), showsAnswers && !hidden.names && moverWords(origin, view)])}
      </p>
    {/if}
    <div class:board={!isOwn(question)}><PositionView {question} /></div>
  </section>
{/snippet}

<AnswersLayout
  {model}
  {view}
  {onroom}
  {heading}
  bind:showsAnswers
  aside={hasPosition || keyed !== null ? explanation : undefined}
>
  {#snippet status()}
    <span class="chip" role="status">
      {shot === null ? STAGES[stage]() : m.discuss_filming({ shot: shot + 1, shots: film?.shots.length ?? 0 })}
    </span>
  {/snippet}
  {#snippet actions()}
    {#if isFilming}
      {@render press(m.discuss_skip_film(), { type: 'show-shot', discussion: number, shot: null })}
    {:else if stage === 'first-vote'}
      {@render press(m.discuss_reveal_now(), {
        type: 'advance-discussion',
        discussion: number,
        stage: 'revealed',
        skip: true,
      })}
    {/if}
    {#if hasShortlist}
      {@render press(m.discuss_another(), { type: 'show-shortlist', after: number, moment: null })}
    {/if}
  {/snippet}
  {#if votes.refusal !== null}<p class="fault-text" role="alert">{refusalWords(votes.refusal)}</p>{/if}
  {#if film !== null && shot !== null}
    {#if isFilming}<p class="bold">{m.discuss_not_open()}</p>{/if}
    <div class="film" inert>
      {#key film.session}<NightFilm {model} {film} origin={outcome?.origin ?? null} />{/key}
    </div>
  {/if}
  <section class="card stack-2 pad-4">
    <h3 class="heading-4 breaks">{questionWords(protocols, question)}</h3>
    {#if !isFilming}<VoteBars {question} {keyed} {rounds} all={present} />{/if}
    {#if discussion.seen && stage !== 'revealed'}<p class="bold" role="status">{m.discuss_seen()}</p>{/if}
    {#if isSettled}<p class="bold" role="status">{m.discuss_settled({ count: right })}</p>{/if}
  </section>
  {#if notes !== null && !isFilming}
    <VoteGrid students={view.students} questions={votes.all} open={{ number, round }} bind:showsAnswers />
  {/if}
</AnswersLayout>

<style>
  section {
    grid-template-columns: minmax(0, 1fr);
  }
  .film {
    display: grid;
    max-width: 46rem;
    aspect-ratio: 16 / 9;
    overflow: hidden;
    border-radius: var(--r-control);
  }
  /* Five generals need the side column's whole width. */
  .board {
    margin: 0 calc(-1 * var(--s-4)) calc(-1 * var(--s-4));
  }
</style>
