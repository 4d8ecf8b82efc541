<script lang="ts">
  import type { Snippet } from 'svelte';
  import { gameTimesOf, type GoalResult } from '#shared/learning/lessons/goals.ts';
  import type { GameTimes } from '#shared/learning/lessons/part.ts';
  import type { Verdict } from '#shared/protocols/paxos/judge/verdict.ts';
  import { delayScoreOf } from '#shared/protocols/paxos/lessons/score.ts';
  import { m } from '#messages';
  import Debrief from '#client/learning/course/Debrief.svelte';
  import { lessonRoleIn } from '#client/game/model/room-view.ts';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import Fold from '#client/ui/parts/Fold.svelte';
  import { stopsBefore } from '#client/game/model/red-army-view.ts';
  import { redGoalOf } from '#client/game/red-army/red-goal.ts';
  import type { LessonEndingProps } from '#client/game/room/protocol-parts.ts';
  import type { Headline } from '#client/ui/words/protocol-words.ts';
  import SeatName from '#client/ui/parts/SeatName.svelte';
  import AnswerLines from '../lessons/scripts/AnswerLines.svelte';
  import { scriptAnswers } from '../lessons/scripts/answers.ts';
  import { goalsHeadline } from '#client/ui/words/lesson-result.ts';
  import LessonScore from '../lessons/LessonScore.svelte';
  import { paxosIndexOf } from '../replayed-session.ts';
  import { ruleWords } from '#client/ui/words/by-id.ts';
  import { sentenceGap } from '#client/ui/words/text.ts';

  /** Adds Paxos's own parts to a lesson's debrief: the red army's score, saboteurs and fixed questions. */
  let {
    model,
    view,
    lesson,
    verdict,
    session,
    game,
    summary: told,
    layout,
    next,
  }: LessonEndingProps<Verdict> = $props();

  const index = $derived(game && paxosIndexOf(game.session));
  /** The game time at which a time was first chosen, if the record shows one. */
  const chosenAt = $derived(index?.events.find(({ seq }) => seq === verdict.chosen[0]?.seq)?.at ?? null);

  /** The seat that the player had in the finished game. The red army counts only in a lesson that has goals for it. */
  const role = $derived.by(() => {
    const played = model.play?.seat ?? lessonRoleIn(view);
    return played === 'red' && redGoalOf(lesson, view) === null ? null : played;
  });
  const plain = $derived(lesson.letters === 'announcements');

  const clock = $derived.by((): GameTimes | null => {
    if (index) return gameTimesOf(index.events);
    const end = view.game?.now ?? 0;
    const stopped = (before: number): number | null => (model.red ? stopsBefore(model.red.march, before) : null);
    // Without the record, the end of the game settles the goal unless a time was chosen and the game outlasted it.
    return verdict.chosen.length === 0 || end < (delay ?? 0) ? { at: () => end, end, stopped } : null;
  });
  const answers = $derived(scriptAnswers.of(session));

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
  const score = $derived(delay === null || !index ? null : delayScoreOf(index, delay));

  function headlineOf(goals: readonly GoalResult[], acted: boolean): Headline {
    if (role === null) return told.headline;
    if (role !== 'red') return goalsHeadline({ lesson, goals, acted }, told.headline.words);
    const held = delay === null ? told.headline.words : m.headline_red_held({ seconds: Math.round(delay / 1000) });
    return goalsHeadline({ lesson, goals, acted }, held, redFailureWords());
  }

  function redFailureWords(): string {
    if (overBudget) return m.headline_red_over_budget();
    if (verdict.chosen.length === 0) return m.headline_red_early();
    if (chosenAt === null) return told.headline.words;
    return m.headline_red_agreed_after({ seconds: Math.floor(chosenAt / 1000) });
  }

  /** A lone host in the red army's role is only a spectator, unless the lesson has a delay goal. */
  const counts = $derived(role !== 'red' || (delay !== null && Boolean(index)));
</script>

<Debrief
  {model}
  {view}
  {lesson}
  {verdict}
  {session}
  {role}
  {headlineOf}
  {next}
  {clock}
  lastAnswer={answers.at(-1)?.right}
  alwaysTold={plain || delay !== null}
  {counts}
  stopped={score?.stopped ?? null}
  retries={!plain}
>
  {#snippet ending(headline: Headline, lead: Snippet, summary: Snippet)}
    {#snippet more()}
      {#if delay !== null && index}
        <LessonScore {score} {delay} {budget} best={progress.climbed(lesson.id)?.fewest ?? null} />
      {/if}
      {#each view.lesson?.saboteurs ?? [] as { seat, rule } (seat)}
        <p class="saboteur">
          <SeatName who={seat} />
          {m.lesson_saboteur({ name: ruleWords(rule) })}{sentenceGap()}{m.lesson_secret_words()}
        </p>
      {/each}
      {@render summary()}
      {#if answers.length > 0}
        <Fold heading={m.lesson_answers()} kept><AnswerLines {answers} /></Fold>
      {/if}
    {/snippet}
    {@render layout(headline, lead, more)}
  {/snippet}
</Debrief>

<style>
  .saboteur {
    padding: var(--s-2) var(--s-3);
    border-left: 4px solid var(--violation);
    background: var(--violation-soft);
    line-height: 1.4;
  }
</style>
