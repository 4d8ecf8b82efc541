<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import { unansweredSkips, type QuizCommand } from '#shared/class/base/questions.ts';
  import { masteredIn } from '#shared/class/evidence/mastery.ts';
  import type { QuizView } from '#shared/class/evidence/quiz.ts';
  import { m } from '#messages';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import AnswersInView from '#client/learning/questions/AnswersInView.svelte';
  import QuestionCard from '#client/learning/questions/QuestionCard.svelte';
  import { questionWords } from '#client/learning/questions/words.ts';
  import { markingSchemeWords } from '#client/ui/words/marks.ts';
  import { sentences } from '#client/ui/words/text.ts';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import MasteryProgress from './MasteryProgress.svelte';
  import { quizNews, type NumberedQuestion, type QuizNews } from './quiz-news.ts';
  import Fault from '#client/ui/parts/Fault.svelte';

  /** Questions that the server poses and marks one at a time: an exit ticket or homework. */
  interface Props {
    quiz: QuizView;
    send: (command: QuizCommand) => Promise<Failure | null>;
    /** The homework accepts no more answers, so none is asked for. */
    isClosed?: boolean;
    children?: Snippet;
  }
  let { quiz, send, isClosed = false, children }: Props = $props();

  const NEWS_WORDS: Readonly<Record<QuizNews, () => string>> = {
    answered: m.quiz_answered_elsewhere,
    'last-answered': m.quiz_last_answered_elsewhere,
    'moved-on': m.quiz_moved_on_elsewhere,
  };

  const protocols = offeredProtocols();
  let busy = $state(false);
  let refusal = $state.raw<Failure | null>(null);
  /** The option that is on its way to the server, so that a second tap can't send another. */
  let picked = $state.raw<{ readonly question: string; readonly option: string } | null>(null);
  /** The number of the skipped question to which the student has gone back, or a higher one after the last of them. */
  let revisited = $state<number | null>(null);
  let heading = $state<HTMLElement>();
  let news = $state<QuizNews | null>(null);
  const sent: QuizCommand[] = [];
  /** The id of the last question that the student has asked here to leave. */
  let left: string | undefined;

  const { size, answered, right, skipped = [], mastery } = $derived(quiz);
  const clock = new PolledValue(() => performance.now());
  const readyAt = $derived(mastery?.waitMs ? performance.now() + mastery.waitMs : 0);
  const seconds = $derived(
    readyAt && Math.max(0, Math.ceil((readyAt - Math.max(clock.now, performance.now())) / 1000)),
  );
  const blank = $derived(unansweredSkips(quiz));
  const passed = $derived(answered + blank.length);
  /** The question on screen. There is none before the first, or once the last has been skipped. */
  const current = $derived.by((): NumberedQuestion | null => {
    if (revisited !== null) return skipped.find(({ number }) => number === revisited) ?? null;
    // Another device may have skipped the question that is answered here. It stays, so that its explanation can be read.
    const held = skipped.find((one) => one.id === picked?.question);
    if (held !== undefined) return held;
    const latest = quiz.current;
    if (latest === null || blank.some((one) => one.id === latest.id)) return null;
    if (isClosed && latest.answer === null) return null;
    return { ...latest, number: passed + Number(latest.answer === null) };
  });
  const id = $derived(current?.id);
  const sealedWords = $derived(quiz.purpose === 'ticket' ? m.ticket_sealed : m.homework_sealed);
  const nextBlank = $derived(blank.find(({ number }) => number > (revisited ?? size))?.number);
  const isDone = $derived(passed >= size && current?.answer !== null && nextBlank === undefined);

  let shown = untrack(() => current);
  $effect.pre(() => {
    if (current?.id === shown?.id && current?.answer === shown?.answer) return;
    news = quizNews(quiz, shown, current, { sent, hasLeft: left === shown?.id, isRevisiting: revisited !== null });
    shown = current;
  });

  async function run(command: QuizCommand): Promise<void> {
    busy = true;
    sent.push(command);
    refusal = await send(command);
    busy = false;
    if (refusal !== null) picked = null;
  }

  function pick(question: string, option: string): void {
    if (picked?.question === question || current?.answer !== null) return;
    picked = { question, option };
    void run({ type: 'pick', question, option });
  }

  /** Ignores a double tap, which would skip the explanation, because Next appears where the confirm button was. */
  function next({ detail }: MouseEvent): void {
    if (!busy && seconds === 0 && detail < 2) goOn({ type: 'pose' });
  }

  /** While the student revisits skipped questions, moving on is local, because the server has nothing new to record. */
  function goOn(command: QuizCommand): void {
    left = id;
    picked = null;
    if (revisited === null) void run(command);
    else revisited = nextBlank ?? size + 1;
  }

  $effect(() => {
    if (id === undefined && passed < size && !isClosed) untrack(() => void run({ type: 'pose' }));
  });

  /** Waits for the question's card, which scrolls to its explanation. */
  function reveal(notice: HTMLElement): void {
    void tick().then(() => notice.scrollIntoView({ block: 'center' }));
  }

  const asked = $derived(current === null ? '' : questionWords(protocols, current.question));

  $effect(() => {
    if (!heading || asked === '') return;
    heading.focus({ preventScroll: true });
    scrollTo(0, 0);
  });
</script>

{#snippet notice()}
  {#key news}
    {#if news !== null}<p class="callout bold" role="alert" {@attach reveal}>{NEWS_WORDS[news]()}</p>{/if}
  {/key}
{/snippet}

<div class="stack-3 one-column breaks">
  {#if current !== null}
    {const { number } = $derived(current)}
    {#key id}
      {#if mastery}
        <MasteryProgress {mastery} current={current.question.concept ?? ''} />
      {:else}
        <p class="muted small">
          {m.practice_position({ number, count: size })}{#if number === 1}<br />{markingSchemeWords(quiz)}{/if}
        </p>
      {/if}
      <AnswersInView isAnswered={current.answer !== null}>
        {@render notice()}
        <h2 class="heading-4 no-outline" tabindex="-1" bind:this={heading}>{asked}</h2>
        <QuestionCard
          question={current.question}
          answer={current.answer ?? (picked?.question === current.id ? picked.option : null)}
          onanswer={(option: string) => pick(current.id, option)}
          onskip={mastery ? undefined : () => busy || goOn({ type: 'skip', question: current.id })}
          fillsPage
          confirms
        />
      </AnswersInView>
    {/key}
  {:else}
    {@render notice()}
  {/if}
  <Fault of={refusal} />
  {#if isClosed && answered < size}
    <p>
      {mastery
        ? m.mastery_count({ count: masteredIn(mastery).length, all: Object.keys(mastery.runs).length })
        : m.quiz_answered({ count: answered, all: size })}
    </p>
  {:else if isDone}
    {const score = $derived(
      mastery ? m.mastery_all() : right === null ? sealedWords() : m.practice_score({ right, count: answered }),
    )}
    {const isUnfinished = $derived(quiz.purpose === 'homework' && blank.length > 0)}
    <div class="card stack-2 pad-4">
      <p class="bold no-outline" tabindex="-1" {@attach (end: HTMLElement) => void (current === null && end.focus())}>
        {answered === 0 ? m.quiz_all_skipped() : sentences([isUnfinished ? m.quiz_unfinished() : m.quiz_done(), score])}
      </p>
      {#if !mastery && right !== null && right > 0 && right < answered}
        <p class="small muted">
          {m.quiz_mark_lower()}
        </p>
      {/if}
      {#if blank.length > 0}
        <button class="button" onclick={({ detail }) => detail < 2 && (revisited = blank[0]?.number ?? null)}>
          {m.quiz_back_to_skipped({ count: blank.length })}
        </button>
      {/if}
      {@render children?.()}
    </div>
  {:else if current === null ? refusal !== null : current.answer !== null}
    {#if current !== null && !('key' in current.question)}<p class="muted" role="status">{sealedWords()}</p>{/if}
    <button class="button primary pinned-next" aria-disabled={busy || seconds > 0} onclick={next}>
      {seconds > 0 ? m.mastery_wait({ seconds }) : m.practice_next()}
    </button>
  {/if}
</div>
