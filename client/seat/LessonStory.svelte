<script lang="ts">
  import type { LessonForPlayers } from '../../shared/lessons/for-players.ts';
  import Said from '../lessons/Said.svelte';
  import Icon from '../parts/Icon.svelte';
  import { lessonChapterTitle } from '../words/course.ts';
  import { aimWords } from '../words/lessons.ts';

  /** A lesson's story and goals. */
  let { lesson }: { lesson: LessonForPlayers } = $props();

  const chapter = $derived(lessonChapterTitle(lesson.id));
</script>

{#if chapter !== ''}<p class="eyebrow">{chapter}</p>{/if}
<h3 class="heading-4"><Said text={lesson.title} /></h3>
<ul class="stack-1">
  {#each lesson.goals as goal, i (i)}<li class="item-line"><Icon name="attack" />{aimWords(goal)}</li>{/each}
</ul>
{#each lesson.before as paragraph, i (i)}<p class="large"><Said text={paragraph} /></p>{/each}
