<script lang="ts">
  import { untrack } from 'svelte';
  import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
  import { isAboutOwnGame } from '#shared/learning/questions/concepts.ts';
  import type { Question } from '#shared/learning/questions/question.ts';
  import type { Refused } from '#shared/wire/refusal.ts';
  import { showNewScreen } from '../../platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import type { RoomModel } from '../../game/model/room-model.svelte.ts';
  import AnswersInView from '../questions/AnswersInView.svelte';
  import QuestionCard from '../questions/QuestionCard.svelte';
  import AskSheet from '../../ui/parts/AskSheet.svelte';
  import { seatNamesOf } from '../../ui/words/named-cast.ts';
  import { useCast, provideCast } from '../../ui/parts/cast.ts';
  import { questionWords } from '../questions/words.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import { sceneAnswers } from './choices.ts';
  import { progress } from '../progress/progress.svelte.ts';
  import type { PlayerGame } from '../../ui/board/player-game.ts';
  import { offeredProtocols, pageProtocol } from '../../protocol.ts';

  /** Asks the question that the scene is waiting on, and shows the explanation until the player has read it. */
  interface Props {
    model: RoomModel;
    play: PlayerGame;
    /** The question stands under the game's result, instead of on a sheet over the board. */
    closing?: boolean;
    /** The question is on screen. The game may end behind it. */
    open: boolean;
  }
  let { model, play, closing = false, open = $bindable() }: Props = $props();

  const protocols = offeredProtocols();
  const protocol = pageProtocol();
  const cast = useCast();
  provideCast(
    () => play.header,
    () => seatNamesOf(model.view ?? { seats: [] }),
  );

  let asked = $state.raw<{ readonly step: number; readonly question: Question; readonly own: boolean } | null>(null);
  let answer = $state<string | null>(null);
  let refused = $state.raw<Refused | null>(null);
  let sending = false;

  /** In homework, the answer is marked, so it is confirmed and can be left blank. */
  const confirms = $derived((model.view?.attempt ?? null) !== null);

  /** The step whose question is due. */
  const due = $derived.by(() => {
    const { cue, ended } = play.view;
    return cue?.task === 'ask' && !ended ? cue.step : null;
  });

  $effect(() => {
    if (answer === null && asked?.step !== due) void untrack(() => pose(due));
  });

  async function pose(step: number | null): Promise<void> {
    let question = step === null ? null : cuedQuestion(protocol, play.view);
    const own = isAboutOwnGame(protocols, play.view.cue?.topic ?? '');
    if (question !== null && !own && !closing) {
      // If the result is already settled, it is shown first, and the result page asks the question.
      await model.fetchEnding();
      if (model.ending !== null) question = null;
    }
    // The cue also goes when this page's own answer reaches the log.
    if (sending || answer !== null || due !== step) return;
    asked = step === null || question === null ? null : { step, question, own };
  }

  $effect(() => {
    open = asked !== null;
    return () => (open = false);
  });

  /** The explanation is shown only once the answer is in the log, so reloading the page gives no second try. */
  async function choose(option: string | null): Promise<void> {
    if (asked === null || sending) return;
    const { step, question } = asked;
    sending = true;
    refused = await model.act({ type: 'choose', step, option });
    sending = false;
    if (refused !== null) {
      if (due !== step) asked = null;
      return;
    }
    if (option === null) return goOn();
    const right = option === question.key;
    // A plain lesson is played before its protocol's concepts are taught, so its answers count towards none.
    const concept = cast.isPlain?.(play.header) === true ? null : question.concept;
    sceneAnswers.keep(play.header.id, { index: step, right, concept });
    if (concept !== null) progress.answered(concept, right);
    answer = option;
  }

  function goOn(): void {
    asked = null;
    answer = null;
    if (closing) void showNewScreen();
  }
</script>

{#snippet card(question: Question, own: boolean)}
  <QuestionCard
    {question}
    {answer}
    {own}
    {confirms}
    onanswer={(option: string) => void choose(option)}
    onskip={() => void choose(null)}
  />
  {#if refused !== null}<p class="fault-text" role="alert">{refusalWords(refused)}</p>{/if}
  {#if answer !== null}<button class="button primary" onclick={goOn}>{m.lesson_ask_go_on()}</button>{/if}
{/snippet}

{#if asked !== null}
  {const { step, question, own } = $derived(asked)}
  {const heading = $derived(questionWords(protocols, question))}
  {#key step}
    {#if closing}
      <AnswersInView isAnswered={answer !== null}>
        <div>
          <p class="bold muted">{m.question_closing()}</p>
          <h2 class="heading-3">{heading}</h2>
        </div>
        {@render card(question, own)}
      </AnswersInView>
    {:else}
      <AskSheet {heading} eyebrow={own ? m.question_own_game() : m.question_other_game()}>
        {@render card(question, own)}
      </AskSheet>
    {/if}
  {/key}
{/if}

<style>
  /* The button stays in reach under a long explanation. */
  button {
    position: sticky;
    bottom: 0;
  }
  @media (max-height: 500px) {
    button {
      position: static;
    }
  }
</style>
