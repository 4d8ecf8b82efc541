<script lang="ts">
  import { untrack } from 'svelte';
  import type { Verdict } from '../../shared/judge/verdict.ts';
  import { hasPlayed } from '../../shared/lessons/decisions.ts';
  import { isAsExpected } from '../../shared/lessons/expectation.ts';
  import type { LessonForPlayers } from '../../shared/lessons/for-players.ts';
  import { goalsReached, ownViolations, type Clock, type OwnPart } from '../../shared/lessons/goals.ts';
  import { lessonWith } from '../../shared/lessons/ladder.ts';
  import { scoreOf } from '../../shared/lessons/score.ts';
  import type { SessionIndex } from '../../shared/replay/session-index.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Fold from '../parts/Fold.svelte';
  import Icon from '../parts/Icon.svelte';
  import SeatName from '../parts/SeatName.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { answers as kept } from './answers.ts';
  import AnswerLines from './AnswerLines.svelte';
  import { erredAt, hasDecidedWell, noteMended } from './choices.ts';
  import DecideAgain from './DecideAgain.svelte';
  import { definitionName, isDefinition } from './glossary.ts';
  import { isAlone, roleIn } from './lesson-at.ts';
  import { goalWords } from '../words/lessons.ts';
  import LessonScore from './LessonScore.svelte';
  import { lessonAfter } from './recommendation.ts';
  import { progress } from './progress.svelte.ts';
  import Said from './Said.svelte';

  /** The debrief of a lesson: its goals, its key points, and links to continue. */
  interface Props {
    model: RoomModel;
    view: RoomView;
    /** The lesson that was played. */
    lesson: LessonForPlayers;
    verdict: Verdict;
    session: string;
    /** Null while the record is loading, or if this player may not see it. */
    index: SessionIndex | null;
  }
  let { model, view, lesson, verdict, session, index }: Props = $props();

  /** The most key points shown. Learners do not remember more. */
  const LINES = 3;

  /** The player's seat in the finished game, even if the player has changed seats since. */
  const role = $derived(model.play?.seat ?? roleIn(view));
  const next = $derived(lessonAfter(lesson.id));

  const clock = $derived.by((): Clock | null => {
    if (index === null) return null;
    const times = new Map(index.events.map(({ seq, at }) => [seq, at]));
    return { at: (seq) => times.get(seq) ?? 0, end: index.events.at(-1)?.at ?? 0 };
  });
  const decisions = $derived(lesson.decisions ?? []);
  /** Counts corrected decisions. They are in browser storage, so this counter triggers the update. */
  let mended = $state(0);
  const erred = $derived(mended >= 0 && role !== null && role !== 'red' ? erredAt(decisions, session) : null);
  const own = $derived.by((): OwnPart => {
    const acted = model.play === null ? role === 'red' : hasPlayed(model.play.view);
    return {
      acted,
      decided: mended >= 0 && hasDecidedWell(session),
      answered: answers.at(-1)?.right ?? (isAlone(view) ? false : null),
    };
  });
  /** A goal to break a rule applies only to the seat that had the secret order. */
  const asked = $derived(
    lesson.goals.filter(
      (goal) => goal.kind !== 'break' || view.lesson?.saboteurs.some(({ seat }) => seat === role) !== false,
    ),
  );
  const goals = $derived(role === null ? [] : goalsReached(asked, role, verdict, clock, own));
  const reached = $derived(goals.filter((one) => one.reached === true).length);
  /** Violations that a secret order asked for do not count as mistakes. */
  const ordered = $derived(lesson.goals.flatMap((goal) => (goal.kind === 'break' ? [goal.rule] : [])));
  const broken = $derived(
    role === null
      ? []
      : ownViolations(role, verdict).filter(({ rule, severity }) => severity !== 'odd' && !ordered.includes(rule)),
  );
  const answers = $derived(kept.of(session));

  /**
   * Whether to show the lesson's closing story. It describes the planned outcome, so the game must match the plan. The
   * goals decide instead in two cases: the red army changes outcomes, and a host's own lesson sends no `expect`.
   */
  const isTold = $derived.by(() => {
    const expected = view.lesson?.own === null && role !== 'red' ? lessonWith(lesson.id)?.expect : undefined;
    return expected === undefined ? reached === goals.length : isAsExpected(expected, verdict);
  });

  /** How long the red army must keep everyone undecided; null if that is not the player's goal. */
  const delay = $derived(role === 'red' ? (lesson.goals.find((goal) => goal.kind === 'delay')?.for ?? null) : null);
  const score = $derived(delay === null || index === null ? null : scoreOf(index, delay));

  /**
   * Whether the result counts as progress. A goal or the score may have to wait for the record. A lone host in the red
   * army's role is only a spectator, unless the lesson has a delay goal.
   */
  const counts = $derived(
    goals.every((one) => one.reached !== null) && (role !== 'red' || (delay !== null && index !== null)),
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

<section class="stack-4" aria-labelledby="lesson-over">
  <div class="stack-1">
    <h2 class="heading-4" id="lesson-over">
      {role === null
        ? m.lesson_over()
        : reached === goals.length
          ? m.lesson_all_reached()
          : m.lesson_reached({ reached, goals: goals.length })}
    </h2>
    {#if role !== null}
      <ul>
        {#each goals as one, i (i)}
          <li class="item-line" class:reached={one.reached === true}>
            <Icon name={one.reached === true ? 'check' : one.reached === false ? 'close' : 'wait'} />
            <span>
              {goalWords(one.goal)}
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
      {#if !own.acted}<p class="quiet">{m.lesson_goals_need_you()}</p>{/if}
    {/if}
  </div>
  {#if erred !== null}
    {#key erred}
      <DecideAgain
        decision={erred}
        onright={() => {
          noteMended(decisions, session, erred);
          mended += 1;
        }}
      />
    {/key}
  {:else if mended > 0}
    <p role="status">{m.again_done()}</p>
  {/if}
  {#if delay !== null && index !== null}
    <LessonScore {score} {delay} best={progress.climbed(lesson.id)?.fewest ?? null} />
  {/if}
  {#each view.lesson?.saboteurs ?? [] as { seat, rule } (seat)}
    <p class="saboteur">
      <SeatName who={seat} />
      {m.lesson_saboteur({ rule, name: m[`rule_${rule}_name` as const]() })}
      {m.lesson_secret_words()}
    </p>
  {/each}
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
  <div class="stack-2 screen-only">
    {#if next !== null}
      <a class="button primary main-button" href="/lessons/{next.id}"><Icon name="forward" />{m.lesson_next()}</a>
    {/if}
    <p class="wrap-2">
      {#if view.you.host && view.class === null}
        <button class="button" onclick={() => void model.arrange({ type: 'start' })}>
          <Icon name="play" />{m.lesson_again()}
        </button>
      {/if}
      {#if model.ownSession !== null}
        {@const replay = encodeURIComponent(model.ownSession)}
        <a class="button" href="/replay/{replay}"><Icon name="back" />{m.library_replay()}</a>
        {#if broken.length > 0}
          <a class="button" href="/replay/{replay}/retry"><Icon name="duel" />{m.lesson_retry()}</a>
        {/if}
      {/if}
      <a class="button plain" href="/lessons">{m.lessons_title()}</a>
    </p>
  </div>
  {#if isTold || answers.length > 0}
    <div class="stack-2">
      {#if isTold}
        <Fold heading={m.lesson_whole_story()} kept>
          <div class="stack-3">
            {#each lesson.after as paragraph, i (i)}<p class="story"><Said text={paragraph} /></p>{/each}
          </div>
        </Fold>
      {/if}
      {#if answers.length > 0}<Fold heading={m.lesson_answers()} kept><AnswerLines {answers} /></Fold>{/if}
    </div>
  {/if}
</section>

<style>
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
