<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { Verdict } from '../../shared/paxos/judge/verdict.ts';
  import { hasPlayed } from '../../shared/paxos/lessons/decisions.ts';
  import { isAsExpected } from '../../shared/lessons/expectation.ts';
  import type { LessonForPlayers } from '../../shared/lessons/for-players.ts';
  import { clockOf, goalsReached, ownMistakes, type OwnPart } from '../../shared/lessons/goals.ts';
  import type { Clock } from '../../shared/lessons/part.ts';
  import { lessonWith } from '../../shared/lessons/built-in.ts';
  import { scoreOf } from '../../shared/paxos/lessons/score.ts';
  import type { SessionIndex } from '../../shared/paxos/replay/session-index.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import NextInCourse from '../course/NextInCourse.svelte';
  import Ending from '../paxos/film/Ending.svelte';
  import Fold from '../parts/Fold.svelte';
  import Icon from '../parts/Icon.svelte';
  import { seatLabel } from '../words/judge.ts';
  import { capitalised } from '../words/text.ts';
  import { stopsBefore } from '../play/red-army-view.ts';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { redGoalOf } from '../red/red-goal.ts';
  import ReplayButton from '../room/ReplayButton.svelte';
  import { lessonHeadline, reachedWords } from '../words/lesson-result.ts';
  import { answers as kept } from '../paxos/lessons/answers.ts';
  import AnswerLines from '../paxos/lessons/AnswerLines.svelte';
  import { hasDecidedWell, sceneAnswers, slipsIn } from '../lessons/choices.ts';
  import DecideAgain from '../lessons/DecideAgain.svelte';
  import { definitionName, isDefinition } from '../lessons/glossary.ts';
  import { isAlone, roleIn } from '../lessons/lesson-at.ts';
  import LessonScore from '../paxos/lessons/LessonScore.svelte';
  import { progress } from '../lessons/progress.svelte.ts';
  import Said from '../lessons/Said.svelte';
  import type { Headline } from '../words/protocol-words.ts';

  /** The debrief of a lesson: the player's result, links to continue, the closing story and the key points. */
  interface Props {
    model: RoomModel;
    view: RoomView;
    /** The lesson that was played. */
    lesson: LessonForPlayers;
    verdict: Verdict;
    session: string;
    /** Null if this player may not have the record. Undefined while it loads. */
    index: SessionIndex | null | undefined;
    /** The game time at which a time was first chosen, if the record shows one. */
    chosenAt: number | null;
    /** The headline for a reader whom the lesson gives no goals. */
    headline: Headline;
    /** What a guest or a class does next. */
    children: Snippet;
  }
  let { model, view, lesson, verdict, session, index, chosenAt, headline: general, children }: Props = $props();

  /** The most key points shown. Learners do not remember more. */
  const LINES = 3;

  /**
   * The player's seat in the finished game, even if the player has changed seats since. The red army has goals only in
   * a lesson about preventing agreement.
   */
  const role = $derived.by(() => {
    const played = model.play?.seat ?? roleIn(view);
    return played === 'red' && redGoalOf(lesson, view) === null ? null : played;
  });
  /** A custom lesson is outside the course, whatever its id. */
  const item = $derived(view.lesson?.own === null ? lesson.id : null);
  const plain = $derived(lesson.letters === 'announcements');

  const clock = $derived.by((): Clock | null => {
    if (index) return clockOf(index.events);
    const end = view.game?.now ?? 0;
    const stopped = (before: number): number | null => (model.red ? stopsBefore(model.red.march, before) : null);
    // Without the record, the end of the game settles the goal unless a time was chosen and the game outlasted it.
    return verdict.chosen.length === 0 || end < (delay ?? 0) ? { at: () => end, end, stopped } : null;
  });
  const decisions = $derived(lesson.decisions ?? []);
  /** Counts the slips that were made up for. They are in browser storage, so this counter triggers the update. */
  let mended = $state(0);
  const erred = $derived(mended >= 0 ? (slipsIn(lesson, decisions, session)[0] ?? null) : null);
  const own = $derived.by((): OwnPart => {
    const acted = model.play === null ? role === 'red' : hasPlayed(model.play.view as Parameters<typeof hasPlayed>[0]);
    const asked = mended >= 0 ? sceneAnswers.of(session) : [];
    const answered = asked.length > 0 ? asked.every(({ right }) => right) : answers.at(-1)?.right;
    return {
      acted,
      decided: mended >= 0 && hasDecidedWell(session),
      answered: answered ?? (isAlone(view) ? false : null),
    };
  });
  /** A player is marked only on what was asked of them. In a full room, that differs from seat to seat. */
  const asked = $derived(
    lesson.goals.filter(({ kind }) => {
      if (kind === 'break') return view.lesson?.saboteurs.some(({ seat }) => seat === role) !== false;
      if (kind === 'decide') return decisions.some(({ by }) => by === role);
      return kind !== 'answer' || own.answered !== null;
    }),
  );
  const goals = $derived(role === null ? [] : goalsReached(asked, role, verdict, clock, own));
  const reached = $derived(goals.filter((one) => one.reached === true).length);
  /** Violations that a secret order asked for do not count as mistakes. */
  const ordered = $derived(lesson.goals.flatMap((goal) => (goal.kind === 'break' ? [goal.rule] : [])));
  const broken = $derived(
    role === null ? [] : ownMistakes(role, verdict).filter(({ rule }) => !ordered.includes(rule)),
  );
  const answers = $derived(kept.of(session));

  /** How long the red army must keep everyone undecided; null if that is not the player's goal. */
  const delay = $derived(role === 'red' ? (lesson.goals.find((goal) => goal.kind === 'delay')?.for ?? null) : null);
  const budget = $derived(lesson.goals.find((goal) => goal.kind === 'delay')?.budget ?? null);
  /** The red army held out for long enough, but stopped too many messengers. */
  const overBudget = $derived(
    delay !== null &&
      budget !== null &&
      clock !== null &&
      (chosenAt ?? clock.end) >= delay &&
      (clock.stopped(delay) ?? 0) > budget,
  );
  const score = $derived(delay === null || !index ? null : scoreOf(index, delay));

  const headline = $derived(
    role === null ? general : lessonHeadline({ lesson, role, verdict, goals, acted: own.acted, chosenAt, overBudget }),
  );
  const canRestart = $derived(view.you.host && view.class === null);
  /** After a missed goal, another try is the main action, unless a decision can be made again on this page. */
  const shouldRestart = $derived(canRestart && headline.won === false && erred === null);

  /**
   * Whether the lesson's closing story is true of this game. If not, it is shown as what was meant to happen. A
   * host's own lesson sends no `expect`, so its goals decide. The built-in stories about announcements and about the
   * red army are true of any game.
   */
  const isTold = $derived.by(() => {
    const expected = view.lesson?.own === null ? lessonWith(lesson.id)?.expect : undefined;
    if (expected === undefined) return reached === goals.length;
    return plain || delay !== null || isAsExpected(expected, verdict);
  });

  /**
   * Whether the result counts as progress. A goal or the score may have to wait for the record. A lone host in the red
   * army's role is only a spectator, unless the lesson has a delay goal.
   */
  const counts = $derived(
    goals.every((one) => one.reached !== null) && (role !== 'red' || (delay !== null && Boolean(index))),
  );
  $effect(() => {
    if (role === null || !counts) return;
    const result = {
      lesson: lesson.id,
      session,
      reached,
      goals: goals.length,
      broken: broken.map(({ rule }) => rule),
      stopped: score?.stopped ?? null,
    };
    untrack(() => progress.note(result));
  });
</script>

{#snippet lead()}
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
          <li class="item-line" class:reached={one.reached === true} class:bold={one.reached === false}>
            <Icon name={one.reached === true ? 'check' : one.reached === false ? 'close' : 'wait'} />
            <span>
              {reachedWords(one)}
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
        <p class="fault-text">{m.lesson_you_broke({ name: m[`rule_${rule}_name` as const]() })}</p>
      {/each}
      {#if !own.acted}<p class="quiet">{m.lesson_goals_need_you()}</p>{/if}
    {/if}
  </div>
  <p class="idea"><Said text={lesson.idea} /></p>
  <div class="actions wrap-2 screen-only">
    {#if shouldRestart}{@render again()}{/if}
    {#if view.class === null}<NextInCourse after={item} primary={!shouldRestart} />{/if}
    <ReplayButton {model} {view} />
    {#if canRestart && !shouldRestart}{@render again()}{/if}
    {#if model.ownSession !== null && broken.length > 0 && !plain}
      <a class="button" href="/replay/{encodeURIComponent(model.ownSession)}/retry">
        <Icon name="duel" />{m.lesson_retry()}
      </a>
    {/if}
  </div>
  {#if erred !== null}
    {#key mended}
      <DecideAgain
        concept={erred.concept}
        onright={() => {
          erred.makeUp();
          mended += 1;
        }}
      />
    {/key}
  {:else if mended > 0}
    <p role="status">{m.again_done()}</p>
  {/if}
  {#if !view.you.host}<div class="screen-only">{@render children()}</div>{/if}
{/snippet}

{#snippet again()}
  <button
    class={['button', shouldRestart && 'primary main-button']}
    onclick={() => void model.arrange({ type: 'start' })}
  >
    <Icon name="back" />{m.lesson_again()}
  </button>
{/snippet}

<section aria-labelledby="lesson-over">
  <Ending
    {headline}
    {verdict}
    {index}
    seat={model.play?.seat ?? null}
    {plain}
    {lead}
    intended={headline.won === true && lesson.headline !== undefined && verdict.outcome === 'undecided'}
  >
    {#if delay !== null && index}
      <LessonScore {score} {delay} {budget} best={progress.climbed(lesson.id)?.fewest ?? null} />
    {/if}
    {#each view.lesson?.saboteurs ?? [] as { seat, rule } (seat)}
      <p class="saboteur">
        <b>{capitalised(seatLabel(seat))}</b>
        {m.lesson_saboteur({ rule, name: m[`rule_${rule}_name` as const]() })}
        {m.lesson_secret_words()}
      </p>
    {/each}
    <div class="stack-2">
      <h3 class="heading-4">{isTold ? m.lesson_closing() : m.lesson_closing_meant()}</h3>
      {#each lesson.after as paragraph, i (i)}<p class="story"><Said text={paragraph} /></p>{/each}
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
                href="/glossary#{cites}"
                aria-label={isDefinition(cites) ? definitionName(cites) : m[`rule_${cites}_name` as const]()}
              >
                <Icon name="ask" />
              </a>
            </li>
          {/each}
        </ol>
      </div>
    {/if}
    {#if answers.length > 0}<Fold heading={m.lesson_answers()} kept><AnswerLines {answers} /></Fold>{/if}
    {#if item !== null && view.class === null}
      <p class="screen-only"><a class="tap-line" href="/lessons">{m.course_title()}</a></p>
    {/if}
  </Ending>
</section>

<style>
  .idea {
    padding-left: var(--s-3);
    border-left: 4px solid var(--line);
    font: 700 var(--text-3) / 1.3 var(--font-display);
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
  .story {
    max-width: 46rem;
    font-size: var(--text-3);
    line-height: 1.55;
  }
  .saboteur {
    padding: var(--s-2) var(--s-3);
    border-left: 4px solid var(--violation);
    background: var(--violation-soft);
    line-height: 1.4;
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
