<script lang="ts">
  import type { LessonForPlayers } from '#shared/learning/lessons/for-players.ts';
  import type { RoomView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import Icon from '../../ui/parts/Icon.svelte';
  import { lessonChapterTitle } from '../../ui/words/course.ts';
  import { lessonRoleIn } from '../../game/model/room-view.ts';
  import Said from '../../ui/parts/Said.svelte';

  /** The bar above a lesson for people without a seat: the red army and spectators. */
  let { view, lesson }: { view: RoomView; lesson: LessonForPlayers | null } = $props();

  const chapter = $derived(lesson === null ? '' : lessonChapterTitle(lesson.id));

  let telling = $state(false);
</script>

{#if lesson !== null}
  <section class="spread" aria-labelledby="lesson-heading">
    <h2 class="heading-4" id="lesson-heading">
      {#if chapter !== ''}<span class="eyebrow">{chapter}</span>{/if}
      <Said text={lesson.title} />
    </h2>
    <button class="button" onclick={() => (telling = true)}><Icon name="slip" />{m.lesson_story()}</button>
  </section>
  {#if telling}
    <Dialog title={m.lesson_story()} onclose={() => (telling = false)}>
      {#each lesson.before as paragraph, i (i)}
        <p><Said text={paragraph} /></p>
      {/each}
      {#if lessonRoleIn(view) === 'red'}<p class="muted">{m.lesson_red()}</p>{/if}
    </Dialog>
  {/if}
{/if}

<style>
  section {
    padding: var(--s-2) var(--s-5);
    border-bottom: 1px solid var(--edge);
    background: var(--raised);
  }
  .eyebrow {
    display: block;
  }
  @media not all and (min-width: 62rem) {
    section {
      padding: var(--s-2) 0.75rem;
    }
  }
</style>
