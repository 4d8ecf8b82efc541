<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { itemAddress, courseAddress, findItem } from '#shared/learning/course/course.ts';
  import { nextInCourse } from '#shared/learning/course/paths.ts';
  import type { Verdict } from '#shared/engine/game/verdict.ts';
  import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
  import { isAsExpected } from '#shared/learning/lessons/expectation.ts';
  import type { LessonForPlayers } from '#shared/learning/lessons/for-players.ts';
  import {
    goalsReached,
    ownMistakes,
    type OwnContribution,
    type GoalResult,
    type LessonRole,
  } from '#shared/learning/lessons/goals.ts';
  import type { GameTimes } from '#shared/learning/lessons/part.ts';
  import type { RoomView } from '#shared/wire/room-view.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import NextInCourse from '../lessons/NextInCourse.svelte';
  import { pageProtocol } from '../../protocol.ts';
  import { replayPartOf } from '../../replay/viewer/replay-part.ts';
  import { isComparedLesson, rememberRaidRecord } from './one-raid.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { RoomModel } from '../../game/model/room-model.svelte.ts';
  import ReplayButton from '../../game/room/ReplayButton.svelte';
  import { itemTitle } from '../../ui/words/course.ts';
  import { goalResultWords } from '../../ui/words/lesson-result.ts';
  import { withLang } from '../../ui/words/lesson-texts.ts';
  import type { Headline } from '../../ui/words/protocol-words.ts';
  import { areDecisionsRight, sceneAnswers, lessonMistakesIn } from '../lessons/choices.ts';
  import DecideAgain from '../lessons/DecideAgain.svelte';
  import { definitionName, isDefinition } from '../../ui/words/definitions.ts';
  import { isOnlyPlayer } from '../../game/model/room-view.ts';
  import { progress } from '../progress/progress.svelte.ts';
  import Said from '../../ui/parts/Said.svelte';
  import SceneQuestion from '../lessons/SceneQuestion.svelte';
  import { ruleWords } from '../../ui/words/by-id.ts';

  /** The debrief of a lesson: the player's result, links to continue, the closing story and the key points. */
  interface Props {
    model: RoomModel;
    view: RoomView;
    lesson: LessonForPlayers;
    verdict: Verdict;
    session: string;
    /** Null for a reader whom the lesson gives no goals. */
    role: LessonRole | null;
    /** `acted`: the player made at least one move. */
    headlineOf: (goals: readonly GoalResult[], acted: boolean) => Headline;
    /** Lays out the protocol's account of the game around the result and the story. */
    ending: Snippet<[headline: Headline, result: Snippet, summary: Snippet]>;
    next: Snippet;
    /** For goals that depend on the game time. */
    clock?: GameTimes | null;
    /** Whether the last of a version-1 lesson's questions was answered correctly. */
    lastAnswer?: boolean | undefined;
    /** True if the closing story applies however the game went. */
    alwaysTold?: boolean;
    /** False while the result can't be counted as progress. */
    counts?: boolean;
    /** How many messengers the red army had to stop, where that is the score. */
    stopped?: number | null;
    /** A mistake can be retried from where it was made. */
    retries?: boolean;
  }
  let {
    model,
    view,
    lesson,
    verdict,
    session,
    role,
    headlineOf,
    ending,
    next,
    clock = null,
    lastAnswer,
    alwaysTold = false,
    counts = true,
    stopped = null,
    retries = false,
  }: Props = $props();

  const protocol = pageProtocol();
  const { lessons } = protocol;

  /** The most key points shown. Learners do not remember more. */
  const LINES = 3;

  let asking = $state<boolean>(false);
  /** The closing questions come after the result, and before everything that counts or explains their answers. */
  const isClosing = $derived(view.phase === 'playing' || asking);

  /** A custom lesson is outside the course, whatever its id. */
  const item = $derived(view.lesson?.own === null ? lesson.id : null);
  const decisions = $derived(lesson.decisions ?? []);
  const readNotes = () => ({
    slips: lessons === undefined ? [] : lessonMistakesIn(lessons, decisions, session),
    asked: sceneAnswers.of(session),
    decided: areDecisionsRight(session),
  });
  /** Browser storage isn't reactive, so these are reread after the questions and after each corrected mistake. */
  let notes = $derived.by(() => {
    void isClosing;
    return readNotes();
  });
  let mended = $state(0);
  /** The server scores homework from its record, so the questions are only practice and correct no mistakes. */
  const isHomework = $derived(view.attempt !== null);
  const erred = $derived(notes.slips[isHomework ? mended : 0] ?? null);
  const own = $derived.by((): OwnContribution => {
    const acted = model.play === null ? role === 'red' : lessons?.hasPlayed(model.play.view) === true;
    const { asked, decided } = notes;
    const answered = asked.length > 0 ? asked.every(({ right }) => right) : lastAnswer;
    return { acted, decided, answered: answered ?? (isOnlyPlayer(view) ? false : null) };
  });
  /** The room names its saboteurs only once the game is over. */
  const isSaboteur = $derived(
    view.phase === 'playing'
      ? Boolean(view.you.part?.breaks)
      : view.lesson?.saboteurs.some(({ seat }) => seat === role) !== false,
  );
  /** A player is marked only on what was asked of them. In a full room, that differs from seat to seat. */
  const asked = $derived(
    lesson.goals.filter(({ kind }) => {
      if (kind === 'break') return isSaboteur;
      if (kind === 'decide') return decisions.some(({ by }) => by === role);
      return kind !== 'answer' || (own.answered !== null && !isClosing);
    }),
  );
  const goals = $derived(role === null ? [] : goalsReached(protocol, asked, role, verdict, clock, own));
  const reached = $derived(goals.filter((one) => one.reached === true).length);
  /** Violations that a secret order asked for do not count as mistakes. */
  const ordered = $derived(lesson.goals.flatMap((goal) => (goal.kind === 'break' ? [goal.rule] : [])));
  const mistaken = $derived({ ...verdict, violations: replayPartOf(protocol).account(verdict, null).mistakes });
  const broken = $derived(
    role === null ? [] : ownMistakes(protocol.outline, role, mistaken).filter(({ rule }) => !ordered.includes(rule)),
  );

  const headline = $derived({ ...headlineOf(goals, own.acted), ...(!isClosing && { idea: withLang(lesson.idea) }) });
  const canRestart = $derived(view.you.host && view.class === null);
  /** After a missed goal, another try is the main action, unless a decision can be made again on this page. */
  const shouldRestart = $derived(canRestart && headline.won === false && erred === null);

  /**
   * Whether the lesson's closing story is true of this game. If not, it is shown as what was meant to happen. A
   * host's own lesson sends no `expect`, so its goals decide.
   */
  const isTold = $derived.by(() => {
    const expected = view.lesson?.own === null ? findBuiltInLesson([protocol], lesson.id)?.expect : undefined;
    if (expected === undefined) return reached === goals.length;
    return alwaysTold || isAsExpected(protocol, expected, verdict);
  });

  $effect(() => {
    // A goal may have to wait for the record.
    if (role === null || isClosing || !counts || goals.some((one) => one.reached === null)) return;
    const rules = broken.map(({ rule }) => rule);
    const result = { lesson: lesson.id, session, reached, goals: goals.length, broken: rules, stopped };
    untrack(() => progress.note(result));
  });

  /** The first half of a two-part lesson links to the second, even in an assignment. */
  const sequel = $derived(isComparedLesson(item) ? nextInCourse(item, () => false).next : null);
  const isCompared = $derived(sequel !== null && role !== null && isTold && view.record);
  $effect(() => {
    if (isCompared) void untrack(keepRecord);
  });

  async function keepRecord(): Promise<void> {
    const { id } = lesson;
    const reply = await model.record();
    if (reply.ok) rememberRaidRecord(id, reply.text);
  }
</script>

{#snippet lead()}
  {#if isClosing && model.play !== null}
    <div class="closing stack-3 one-column"><SceneQuestion {model} play={model.play} closing bind:open={asking} /></div>
  {:else}
    {@render result()}
  {/if}
{/snippet}

{#snippet more()}{#if !isClosing}{@render summary()}{/if}{/snippet}

{#snippet result()}
  <div class="stack-1">
    <h2 class={role === null ? 'hidden' : 'heading-3'} id="lesson-over">
      {role === null
        ? m.lesson_over()
        : reached === goals.length
          ? m.lesson_all_reached()
          : m.lesson_reached({ reached, goals: goals.length })}
    </h2>
    {#if role !== null}
      <ul class="stack-1">
        {#each goals as one, i (i)}
          <li class={['item-line', { reached: one.reached === true, bold: one.reached === false }]}>
            <Icon name={one.reached === true ? 'check' : one.reached === false ? 'close' : 'wait'} />
            <span>
              {goalResultWords(one, own.acted)}
              <span class="hidden">
                {one.reached === true
                  ? m.lesson_goal_reached()
                  : one.reached === false
                    ? m.lesson_goal_missed()
                    : m.lesson_goal_unknown()}
              </span>
            </span>
          </li>
        {/each}
      </ul>
      {#each new Set(broken.map(({ rule }) => rule)) as rule (rule)}
        <p class="fault-text">{m.lesson_you_broke({ name: ruleWords(rule) })}</p>
      {/each}
      {#if !own.acted}<p class="quiet">{m.lesson_goals_need_you()}</p>{/if}
    {/if}
  </div>
  <div class="actions wrap-2 screen-only">
    {#if shouldRestart}{@render again()}{/if}
    {#if view.class === null}
      <NextInCourse after={item} primary={!shouldRestart} />
    {:else if sequel !== null && view.attempt !== null}
      <a class="button" href={withBase(itemAddress(sequel))}>{m.course_next({ title: itemTitle(sequel) })}</a>
    {/if}
    <ReplayButton {model} {view} />
    {#if canRestart && !shouldRestart}{@render again()}{/if}
    {#if model.ownSession !== null && broken.length > 0 && retries}
      <a class="button" href={withBase(`/replay/${encodeURIComponent(model.ownSession)}/retry`)}>
        <Icon name="duel" />{m.retry_title()}
      </a>
    {/if}
  </div>
  {#if erred !== null}
    {#key mended}
      <DecideAgain
        concept={erred.concept}
        practice={isHomework}
        onright={() => {
          if (!isHomework) erred.makeUp();
          notes = readNotes();
          mended += 1;
        }}
      />
    {/key}
  {:else if mended > 0}
    <p role="status">{m.again_done()}</p>
  {/if}
  {#if !view.you.host}<div class="screen-only">{@render next()}</div>{/if}
{/snippet}

{#snippet again()}
  <button
    class={['button', shouldRestart && 'primary main-button']}
    onclick={() => void model.arrange({ type: 'start' })}
  >
    <Icon name="first" />{m.lesson_again()}
  </button>
{/snippet}

{#snippet summary()}
  <div class="stack-2">
    <h3 class="heading-4">{isTold ? m.lesson_closing() : m.lesson_closing_meant()}</h3>
    {#each lesson.after as paragraph, i (i)}
      <p class="large readable"><Said text={paragraph} /></p>
    {/each}
  </div>
  {#if lesson.cards.length > 0}
    <div class="stack-2">
      <h3 class="heading-4">{m.lesson_take()}</h3>
      <ol class="stack-2">
        {#each lesson.cards.slice(0, LINES) as { cites, text }, i (i)}
          <li>
            <Said {text} />
            <a
              class="quiet screen-only"
              href={withBase(`/glossary#${cites}`)}
              aria-label={isDefinition(cites) ? definitionName(cites) : ruleWords(cites)}
            >
              <Icon name="ask" />
            </a>
          </li>
        {/each}
      </ol>
    </div>
  {/if}
  {#if item !== null && view.class === null}
    <p class="screen-only"><a class="tap-line" href={withBase(courseAddress(findItem(item)))}>{m.course_title()}</a></p>
  {/if}
{/snippet}

<section class={{ asking: isClosing }} aria-labelledby={isClosing ? undefined : 'lesson-over'}>
  {@render ending(headline, lead, more)}
</section>

<style>
  .closing {
    padding-top: var(--s-3);
    border-top: 1px solid var(--edge);
  }
  /* On a phone the question needs the room, so the result's cause waits until it is answered. */
  @media (max-width: 36rem), (max-height: 500px) {
    .asking :global(.cause) {
      display: none;
    }
  }
  .actions > :global(*) {
    flex: 1 1 auto;
  }
  .actions > .primary {
    flex-basis: 100%;
  }
  .reached :global(.icon) {
    color: var(--army-3);
  }
  ol {
    padding-left: 1.4rem;
    list-style: decimal;
    font-size: var(--text-3);
    line-height: 1.4;
  }
  li a {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    width: 1.75rem;
    height: 1.5rem;
    vertical-align: middle;
  }
  ol ::marker {
    font-family: var(--font-display);
    font-weight: 700;
    color: var(--ink-3);
  }
</style>
