<script lang="ts">
  import { lessonItem } from '#shared/learning/course/course.ts';
  import { protocolOfLesson } from '#shared/learning/course/lesson-outlines.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import type { LessonRole } from '#shared/learning/lessons/goals.ts';
  import CourseBar from '../learning/course/CourseBar.svelte';
  import { withBase } from '../platform/browser/base.ts';
  import { m } from '#messages';
  import Icon from '../ui/parts/Icon.svelte';
  import Page from '../ui/parts/Page.svelte';
  import RoomNote from '../ui/parts/RoomNote.svelte';
  import { route } from '../platform/browser/navigation.ts';
  import WithProtocol from '../ui/parts/WithProtocol.svelte';
  import { playableProtocols } from '../protocol.ts';
  import { lessonChapterTitle } from '../ui/words/course.ts';
  import { progress } from '../learning/progress/progress.svelte.ts';
  import RoleChoice from '../learning/lessons/RoleChoice.svelte';
  import Said from '../ui/parts/Said.svelte';
  import LessonIntro from '../learning/lessons/LessonIntro.svelte';
  import StartButton from '../learning/lessons/StartButton.svelte';
  import { localized } from '../ui/words/lesson-texts.ts';
  import Soon from '../ui/parts/Soon.svelte';

  const id = $derived(String(route.params.id ?? ''));
  const protocols = playableProtocols();
  const named = $derived(protocolOfLesson(id));
  const live = $derived(protocolIn(protocols, named).live.value);
  const lesson = $derived(live?.lessons?.builtIn.find((one) => one.id === id) ?? null);
  const Sheet = $derived(live?.lessonSheet);

  let chosen = $state<LessonRole | null>(null);
  const role = $derived(lesson?.seats.find((one) => one === chosen) ?? lesson?.seats[0] ?? null);

  function choose(seat: LessonRole | null): void {
    chosen = seat;
  }
</script>

<Page title={lesson ? localized(lesson.title) : m.course_title()}>
  {#snippet bar()}<CourseBar item={lessonItem(id)} />{/snippet}
  <WithProtocol of={named}>
    {#if lesson === null}
      <RoomNote heading={m.lesson_unknown()} words={m.lesson_unknown_words()}>
        <a class="button primary" href={withBase('/lessons')}>{m.course_title()}</a>
      </RoomNote>
    {:else}
      <LessonIntro {lesson} {role}>
        {#snippet heading()}
          <div>
            <p class="eyebrow">{lessonChapterTitle(lesson.id)}</p>
            <h1 class="heading-6"><Said text={lesson.title} /></h1>
          </div>
        {/snippet}
        {#snippet chips()}
          {#if progress.isDone(lesson.id)}
            <span class="chip soft-good"><Icon name="check" />{m.lesson_done()}</span>
          {/if}
        {/snippet}
        <div class="start wrap-2-4 screen-only">
          <RoleChoice of={lesson} seats={lesson.seats} bind:role={() => role, choose} />
          <StartButton {lesson} {role}>{m.lesson_start()}</StartButton>
        </div>
        {#snippet below()}
          <Soon>
            <Sheet {lesson} />
          </Soon>
        {/snippet}
      </LessonIntro>
    {/if}
  </WithProtocol>
</Page>

<style>
  /* The start button stays in view, however long the story is. */
  .start {
    position: sticky;
    bottom: 0;
    align-items: center;
    margin: 0 calc(-1 * var(--s-4));
    padding: var(--s-3) var(--s-4);
    border-top: 1px solid var(--edge);
    background: var(--paper);
  }
  .start > :global(.primary) {
    flex: 1 1 6rem;
    min-height: 3.5rem;
  }
  @media (max-height: 500px) {
    .start {
      position: static;
    }
  }
</style>
