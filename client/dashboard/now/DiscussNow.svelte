<script lang="ts">
  import { untrack } from 'svelte';
  import { roundOf, type DeskDiscussion, type DiscussionNotes } from '../../../shared/class/discussion.ts';
  import type { DeskView, Student } from '../../../shared/wire/class-view.ts';
  import type { DebriefPlace } from '../../../shared/wire/debrief.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Fold from '../../parts/Fold.svelte';
  import OptionStamps from '../../questions/OptionStamps.svelte';
  import PositionView from '../../questions/PositionView.svelte';
  import { optionLetter, originWords, sourceWords, votedWords } from '../../words/discussion.ts';
  import { explanationWords, misconceptionWords, questionWords } from '../../questions/words.ts';
  import { nameWords } from '../seats/seat-options.ts';

  /** The instructor's notes on the current question: the answer, the usual wrong one, and who voted for what. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    discussion: DeskDiscussion;
    /** Opens the presenter's page for a game. */
    onlead: (session: string, from: DebriefPlace) => void;
  }
  let { model, view, discussion, onlead }: Props = $props();

  const ROUNDS = [
    ['first', m.discuss_first],
    ['second', m.discuss_second],
  ] as const;
  /** The notes are in no view, so they are fetched again at this interval while new votes come in. */
  const REFRESH_MS = 2000;
  /** A changed vote doesn't show in the view's count, so they are also fetched after this many intervals. */
  const QUIET_INTERVALS = 5;

  let fetched = $state.raw<DiscussionNotes | null>(null);
  let open = $state(true);

  const { number, stage, question } = $derived(discussion);
  const round = $derived(roundOf(stage));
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

  function votersFor(option: string, when: 'first' | 'second'): readonly Student[] {
    return notes?.votes.flatMap((vote) => (vote[when] === option ? vote.student : [])) ?? [];
  }

  function namesOf(students: readonly Student[]): string {
    const nameOf = (student: Student) =>
      nameWords(view.students.find((one) => one.student === student) ?? { name: null });
    return students.map(nameOf).join(m.list_comma());
  }

  async function refresh(): Promise<void> {
    const reply = await model.request('discussion', {});
    if (reply.ok) fetched = reply.notes;
  }

  $effect(() => {
    void [number, stage];
    untrack(() => void refresh());
    let intervals = 0;
    const timer = setInterval(() => {
      intervals += 1;
      if (isStale || (round !== null && intervals % QUIET_INTERVALS === 0)) void refresh();
    }, REFRESH_MS);
    return () => clearInterval(timer);
  });

  // The Next button has begun the replay, and its controls are on the presenter's page.
  $effect(() => {
    const { leading, cursor } = model.debrief;
    if (leading && cursor !== null) untrack(() => onlead(cursor.session, cursor));
  });
</script>

<section class="discussion">
  <div class="stack-2">
    <p class="eyebrow">{sourceWords(discussion)}</p>
    <h2 class="heading-5">{questionWords(question)}</h2>
    <PositionView {question} />
    {#if round !== null}
      <p class="bold">{votedWords(discussion, view.students)}</p>
      {#if missing.length > 0}
        <p class="muted small">{m.discuss_missing({ names: namesOf(missing.map(({ student }) => student)) })}</p>
      {/if}
    {/if}
    <p class="wrap-2">
      <button class="button" type="button" onclick={() => void model.teach({ type: 'discuss', after: number })}>
        {m.discuss_another()}
      </button>
    </p>
  </div>
  <Fold heading={m.discuss_notes()} beside={m.discuss_notes_private()} bind:open>
    {#if notes !== null}
      {@const { key, explanation } = notes.question}
      <div class="stack-2">
        <p><b>{m.discuss_answer({ letter: optionLetter(question, key) })}</b> {explanationWords(notes.question)}</p>
        {#if usual !== undefined}<p class="bold">{m.discuss_usual({ letter: optionLetter(question, usual) })}</p>{/if}
        <OptionStamps {question} {key} lettered>
          {#snippet below(id)}
            {@const belief = explanation.misconceptions[id]}
            <div class="small breaks">
              {#if belief !== undefined}
                <p class="muted">{m.discuss_belief({ belief: misconceptionWords(belief) })}</p>
              {/if}
              {#each ROUNDS as [when, name] (when)}
                {@const voters = votersFor(id, when)}
                {#if voters.length > 0}<p><b>{name()} ({voters.length})</b> {namesOf(voters)}</p>{/if}
              {/each}
            </div>
          {/snippet}
        </OptionStamps>
        {#if notes.origin !== null}
          {@const { students } = notes.origin}
          <p class="muted">
            {originWords(notes.origin)}
            {students.length === 0 ? '' : m.discuss_whose({ names: namesOf(students) })}
          </p>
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
