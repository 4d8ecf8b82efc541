<script lang="ts">
  import { untrack } from 'svelte';
  import type { ClassCommand } from '../../../../shared/class/model/commands.ts';
  import { roundOf } from '../../../../shared/class/state/discussion.ts';
  import type { DeskDiscussion, DiscussionNotes } from '../../../../shared/class/questions/discussion-views.ts';
  import type { DeskView, Student } from '../../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Fold from '../../../ui/parts/Fold.svelte';
  import { offeredProtocols } from '../../../protocol.ts';
  import OptionStamps from '../../../learning/questions/OptionStamps.svelte';
  import PositionView from '../../../learning/questions/PositionView.svelte';
  import { moverWords, namesWords, originWords, sourceWords, votedWords } from '../../../ui/words/discussion.ts';
  import {
    answerWords,
    optionLabel,
    explanationWords,
    misconceptionWords,
    questionWords,
  } from '../../../learning/questions/words.ts';
  import AnswerText from '../../../learning/questions/AnswerText.svelte';
  import { sentences } from '../../../ui/words/text.ts';

  /** The instructor's notes on the current question: the answer, the usual wrong one, and who voted for what. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    discussion: DeskDiscussion;
  }
  let { model, view, discussion }: Props = $props();

  const protocols = offeredProtocols();
  const ROUNDS = [
    ['first', m.discuss_first],
    ['second', m.discuss_second],
  ] as const;
  /** The notes are in no view, so they are fetched again at this interval while new votes come in. */
  const REFRESH_MS = 2000;
  /** A changed vote doesn't show in the view's count, so they are also fetched after this many intervals. */
  const QUIET_INTERVALS = 5;

  /** When this share of the class is right at the first vote, few have anybody to convince. */
  const NEARLY_ALL = 0.8;

  let fetched = $state.raw<DiscussionNotes | null>(null);
  let open = $state(true);

  const { number, stage, question, film } = $derived(discussion);
  /** An edit of the plan may correct the answer. */
  const { steps } = $derived(view.agenda);
  const shot = $derived(film?.shot ?? null);
  const isFilming = $derived(shot !== null && stage === 'first-vote');
  const round = $derived(isFilming ? null : roundOf(stage));
  const notes = $derived(fetched?.number === number ? fetched : null);
  const isStale = $derived(
    notes === null ||
      (round !== null && notes.votes.filter((vote) => vote[round] !== null).length !== discussion.voted[round]),
  );
  const missing = $derived(
    view.students.filter(
      ({ student, is }) =>
        round !== null && is === 'here' && !notes?.votes.some((one) => one.student === student && one[round] !== null),
    ),
  );
  /** The wrong option with the most first votes. Before anybody errs, it is the form's first misconception. */
  const usual = $derived(
    Object.keys(notes?.question.explanation.misconceptions ?? {}).toSorted(
      (a, b) => votersFor(b, 'first').length - votersFor(a, 'first').length,
    )[0],
  );
  const right = $derived(notes === null ? 0 : votersFor(notes.question.key, 'first').length);
  const isSettled = $derived(
    round === 'first' && right > 0 && right >= NEARLY_ALL * (discussion.voted.first + missing.length),
  );

  function votersFor(option: string, when: 'first' | 'second'): readonly Student[] {
    return notes?.votes.flatMap((vote) => (vote[when] === option ? vote.student : [])) ?? [];
  }

  async function refresh(): Promise<void> {
    const reply = await model.request('discussion', {});
    if (reply.ok) fetched = reply.notes;
  }

  $effect(() => {
    void [number, stage, steps];
    untrack(() => void refresh());
    let intervals = 0;
    const timer = setInterval(() => {
      intervals += 1;
      if (model.status.state !== 'online' || model.isSlow) return;
      if (isStale || (round !== null && intervals % QUIET_INTERVALS === 0)) void refresh();
    }, REFRESH_MS);
    return () => clearInterval(timer);
  });
</script>

{#snippet press(name: string, command: ClassCommand)}
  <button class="button" type="button" onclick={() => void model.teach(command)}>{name}</button>
{/snippet}

<section class="discussion breaks">
  <div class="stack-2">
    {#if shot !== null}
      <p class="bold" role="status">{m.discuss_filming({ shot: shot + 1, shots: film?.shots.length ?? 0 })}</p>
    {:else if discussion.seen && stage !== 'revealed'}
      <p class="bold" role="status">{m.discuss_seen()}</p>
    {/if}
    {#if round !== null}
      <p class="bold">{votedWords(discussion, view.students)}</p>
      {#if missing.length > 0}
        <p class="muted small">
          {m.discuss_missing({
            names: namesWords(
              missing.map(({ student }) => student),
              view,
            ),
          })}
        </p>
      {/if}
    {/if}
    <p class="wrap-2">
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
      {#if view.agenda.steps[view.agenda.at]?.kind === 'discuss'}
        {@render press(m.discuss_another(), { type: 'show-shortlist', after: number, moment: null })}
      {/if}
    </p>
    <p class="eyebrow">{sourceWords(discussion)}</p>
    <h2 class="heading-5">{questionWords(protocols, question)}</h2>
    <PositionView {question} />
  </div>
  <Fold heading={m.discuss_notes()} beside={m.discuss_notes_private()} bind:open>
    {#if notes !== null}
      {@const { key, explanation } = notes.question}
      <div class="stack-2">
        <div>
          <b><AnswerText of={question} text={answerWords(protocols, notes.question)} /></b>
          <AnswerText of={notes.question} text={explanationWords(protocols, notes.question)} />
        </div>
        {#if isSettled}<p class="soft-good pad-4" role="status">{m.discuss_settled({ count: right })}</p>{/if}
        {#if usual !== undefined}<p class="bold">
            {(votersFor(usual, 'first').length > 0 ? m.discuss_usual : m.discuss_likely)({
              letter: optionLabel(protocols, question, usual),
            })}
          </p>{/if}
        <OptionStamps {question} {key} lettered>
          {#snippet below(id: string)}
            {@const belief = explanation.misconceptions[id]}
            <div class="small breaks">
              {#if belief !== undefined}
                <p class="muted">{m.discuss_belief({ belief: misconceptionWords(protocols, belief) })}</p>
              {/if}
              {#each ROUNDS as [when, name] (when)}
                {@const voters = votersFor(id, when)}
                {#if voters.length > 0}<p><b>{name()} ({voters.length})</b> {namesWords(voters, view)}</p>{/if}
              {/each}
            </div>
          {/snippet}
        </OptionStamps>
        {#if notes.origin !== null}
          <p class="muted">{sentences([originWords(notes.origin), moverWords(notes.origin, view)])}</p>
        {/if}
      </div>
    {/if}
  </Fold>
</section>

<style>
  .discussion {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    align-items: start;
    gap: var(--s-4);
  }
</style>
