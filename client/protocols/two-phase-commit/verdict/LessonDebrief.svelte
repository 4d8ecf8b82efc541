<script lang="ts">
  import type { GoalResult } from '#shared/learning/lessons/goals.ts';
  import type { Verdict } from '#shared/protocols/two-phase-commit/judge.ts';
  import Debrief from '#client/learning/course/Debrief.svelte';
  import type { LessonEndingProps } from '#client/game/room/protocol-parts.ts';
  import { goalsHeadline } from '#client/ui/words/lesson-result.ts';
  import type { Headline } from '#client/ui/words/protocol-words.ts';

  let { model, view, lesson, session, verdict, summary, layout, next }: LessonEndingProps<Verdict> = $props();

  const seat = $derived(model.play?.seat ?? null);
  /** A split matters more than which goal was missed. */
  const split = $derived(summary.upset === 'broken' ? summary.outcome : undefined);

  const headlineOf = (goals: readonly GoalResult[], acted: boolean): Headline =>
    seat === null ? summary.headline : goalsHeadline({ lesson, goals, acted }, summary.outcome, split);
</script>

<Debrief {model} {view} {lesson} {verdict} {session} role={seat} {headlineOf} {next} ending={layout} />
