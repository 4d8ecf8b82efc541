<script lang="ts">
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import Page from '#client/ui/parts/Page.svelte';
  import RoomNote from '#client/ui/parts/RoomNote.svelte';
  import { route } from '#client/platform/browser/navigation.ts';
  import LessonEditor from './LessonEditor.svelte';
  import { nameOf } from './new-lesson.ts';
  import { ownLessons } from '#client/learning/lessons/own-lessons.svelte.ts';

  const kept = $derived(ownLessons.find(String(route.params.id ?? '')));
</script>

<!-- Another tab may have changed the lesson. -->
<svelte:window onfocus={() => ownLessons.look()} />

<Page title={kept === null ? m.own_lessons_title() : nameOf(kept)}>
  {#snippet bar()}<a class="button plain" href={withBase('/lessons/edit')}>{m.own_lessons_title()}</a>{/snippet}
  {#if kept === null}
    <RoomNote heading={m.own_lesson_unknown()} words={m.own_lesson_unknown_words()}>
      <a class="button primary" href={withBase('/lessons/edit')}>{m.own_lessons_title()}</a>
    </RoomNote>
  {:else}
    <article class="page-body stack-5">
      {#if !ownLessons.lasting}<p class="callout" role="alert">{m.own_lesson_not_lasting()}</p>{/if}
      {#key kept.key}<LessonEditor own={ownLessons} {kept} />{/key}
    </article>
  {/if}
</Page>
