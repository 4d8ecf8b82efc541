<script lang="ts">
  import type { LessonForPlayers } from '../../../shared/learning/lessons/for-players.ts';
  import Said from '../../ui/parts/Said.svelte';
  import Icon from '../../ui/parts/Icon.svelte';
  import { lessonChapterTitle } from '../../ui/words/course.ts';
  import { aimWords } from '../../ui/words/lessons.ts';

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
