<script lang="ts">
  import { untrack } from 'svelte';
  import type { FixedQuestion } from '#shared/protocols/paxos/lessons/scripts/format.ts';
  import { lessons } from '#shared/protocols/paxos/lessons/lessons.ts';
  import type { Refused } from '#shared/wire/refusal.ts';
  import type { RoomView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import AskSheet from '#client/ui/parts/AskSheet.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { RoomModel } from '#client/game/model/room-model.svelte.ts';
  import {
    isRightReply,
    hasSeenEvent,
    fixedAnswerKey,
    type OldAnswer,
  } from '#shared/protocols/paxos/lessons/scripts/questions.ts';
  import { scriptAnswers, type ScriptAnswer } from './answers.ts';
  import AskForm from './AskForm.svelte';
  import { isOnlyPlayer, lessonFromView } from '#client/game/model/room-view.ts';
  import { askWords, answerFeedbackWords } from './script-words.ts';
  import type { PlayerGame } from '../../player-game.ts';
  import { positionFromView } from '#shared/protocols/paxos/questions/knowledge.ts';
  import { pictureOfPosition } from '../../questions/picture.ts';
  import { reasonWords } from '../../questions/words.ts';
  import PositionBoard from '#client/learning/questions/PositionBoard.svelte';

  /** Asks a solo player the lesson's questions at their set moments. The game pauses for each question. */
  let { model, view, session }: { model: RoomModel; view: RoomView; session: string } = $props();

  // svelte-ignore state_referenced_locally (another game makes another component)
  let answered = $state.raw<readonly ScriptAnswer[]>(scriptAnswers.of(session));
  /** The latest answer, kept until the player has read its grade. */
  let graded = $state.raw<ScriptAnswer | null>(null);

  /** The view changes in place, so it is read through the game each time. */
  const game = $derived(model.play as PlayerGame | null);
  const questions = $derived(
    view.lesson === null || !isOnlyPlayer(view)
      ? []
      : ((lessonFromView(lessons, view.lesson)?.questions ?? []) as readonly FixedQuestion[]),
  );
  /** The index of the due, unanswered question; -1 for none. */
  const index = $derived.by(() => {
    const play = game?.view;
    if (play === undefined || play.ended) return -1;
    if (graded !== null) return graded.index;
    return questions.findIndex(({ at }, i) => !answered.some((one) => one.index === i) && hasSeenEvent(play, at));
  });
  const question = $derived(questions[index] ?? null);

  /** The last question for which a pause was requested, so that it is requested once although the view lags. */
  let stopped = -1;
  /** The result of the last pause request. The view's running state may be older. */
  let stopping: Promise<Refused | null> = Promise.resolve(null);
  /** The game is paused for a question. */
  let holds = false;
  $effect(() => {
    if (question === null) {
      if (holds) untrack(() => void release());
      return;
    }
    holds = true;
    if (view.game?.running !== true || stopped === index) return;
    stopped = index;
    stopping = model.rule({ type: 'pause' });
  });

  /** Resumes the game when the question is answered or gone, for example because another person joined. */
  async function release(): Promise<void> {
    holds = false;
    const stood = stopped !== -1 && (await stopping) === null;
    if (question !== null || model.play?.view.ended === true) return;
    if (stood || view.game?.running === false) void model.rule({ type: 'resume' });
    stopped = -1;
  }

  /** The grade uses only the letters that this player has read. */
  function answer(given: OldAnswer): void {
    if (question === null || game === null) return;
    const right = isRightReply(game.view, question.ask, given);
    const one: ScriptAnswer = { index, ask: question.ask, answer: given, right };
    scriptAnswers.keep(session, one);
    // Also reports the answer to the person who assigned the lesson.
    if (view.attempt !== null) void model.arrange({ type: 'reply', question: one.index, answer: given });
    answered = [...answered, one];
    graded = one;
  }
</script>

{#if question !== null}
  {#key index}
    <AskSheet heading={askWords(question.ask)}>
      {#if game !== null}
        <PositionBoard picture={pictureOfPosition(positionFromView(game.view), 'is-chosen')} />
        {#if graded === null}
          {#if question.ask !== 'sure'}<p class="quiet">{m.def_chosen_means()}</p>{/if}
          <AskForm ask={question.ask} armies={view.armies} onanswer={answer} />
        {/if}
        <!-- Screen readers announce a status only if its element exists before its text appears. -->
        <div class="no-gap stack-1" role="status">
          {#if graded !== null}
            {const key = $derived(fixedAnswerKey(game.view, graded.ask))}
            <p class="row-2 heading-4">
              <span class={['row-2', { 'fault-text': !graded.right }]}>
                <Icon name={graded.right ? 'check' : 'warn'} />
              </span>
              {answerFeedbackWords(graded, key.answer)}
            </p>
            <p>{reasonWords(key.reason, view.armies)}</p>
            {#if graded.ask === 'known'}<p>{m.lesson_why_known()}</p>{/if}
          {/if}
        </div>
        {#if graded !== null}
          <button class="button primary" onclick={() => (graded = null)}>{m.lesson_ask_go_on()}</button>
        {/if}
      {/if}
    </AskSheet>
  {/key}
{/if}
