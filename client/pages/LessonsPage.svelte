<script lang="ts">
  import { onMount } from 'svelte';
  import { CHAPTERS, minutesOf, standingOf } from '../../shared/course/course.ts';
  import { showFragment } from '../browser/navigation.ts';
  import CourseItem from '../course/CourseItem.svelte';
  import CourseStart from '../course/CourseStart.svelte';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import Page from '../parts/Page.svelte';
  import { hasPagePart } from '../protocols.ts';
  import { chapterTitle } from '../words/course.ts';
  import { toPractise } from '../lessons/recommendation.ts';
  import { progress } from '../lessons/progress.svelte.ts';
  import ProgressFile from '../lessons/ProgressFile.svelte';
  import Said from '../lessons/Said.svelte';

  const { next, done, count } = $derived(standingOf((id) => progress.isDone(id)));
  const complete = $derived(done === count);
  const { best, goals } = $derived(progress.finished('exam') ?? {});
  const practise = $derived(toPractise(progress.kept.mistakes));

  onMount(showFragment);
</script>

{#snippet finish()}
  <section class="finish card pad-4" class:complete aria-labelledby="finish-heading">
    <Icon name="dawn" />
    <div class="stack-1">
      <h2 class="heading-5" id="finish-heading">{complete ? m.course_complete() : m.course_end()}</h2>
      <p>{complete ? m.course_complete_words() : m.course_end_words({ count: count - done })}</p>
      {#if best !== undefined && goals !== undefined}<p class="bold">{m.course_exam_result({ best, goals })}</p>{/if}
    </div>
  </section>
{/snippet}

<Page title={m.course_title()}>
  {#snippet bar()}<a class="button plain" href="/glossary">{m.glossary_title()}</a>{/snippet}
  <div class="course page-body stack-5">
    <header class="stack-3">
      <h1 class="heading-6">{m.course_title()}</h1>
      {#if complete}{@render finish()}{:else}<p class="large">{m.course_words()}</p>{/if}
      <CourseStart><a href="/practice">{m.practice_link()}</a></CourseStart>
    </header>
    {#if practise !== null}
      <section class="card stack-2 pad-4" aria-labelledby="practise-heading">
        <h2 class="heading-4" id="practise-heading">{m.lessons_practise()}</h2>
        <p>{m[`rule_${practise.rule}_right` as const]()}</p>
        <p class="wrap-2">
          {#if hasPagePart(practise, 'mistakes')}<a class="button" href="/retry">
              <Icon name="duel" />{m.retry_practise()}
            </a>{/if}
          {#if practise.lesson !== null}
            <a class="button" href="/lessons/{practise.lesson.id}"><Said text={practise.lesson.title} /></a>
          {/if}
        </p>
      </section>
    {/if}
    {#each CHAPTERS as chapter, i (chapter.id)}
      {@const minutes = minutesOf(chapter.items.filter(({ core }) => core))}
      <section class="stack-1" aria-labelledby="chapter-{chapter.id}">
        <p class="eyebrow">
          {m.course_chapter({ number: i + 1 })} · {minutes > 0 ? m.lesson_minutes({ minutes }) : m.course_optional()}
        </p>
        <h2 class="heading-5" id="chapter-{chapter.id}">{chapterTitle(chapter)}</h2>
        <ol>
          {#each chapter.items as item (item.id)}<CourseItem {item} isNext={item === next} />{/each}
        </ol>
        {#if chapter === CHAPTERS.at(-1)}<p><a class="button" href="/lab">{m.lab_title()}</a></p>{/if}
      </section>
    {/each}
    {#if !complete}{@render finish()}{/if}
    <p><a class="button" href="/lessons/edit"><Icon name="slip" />{m.own_lessons_link()}</a></p>
    <ProgressFile />
  </div>
</Page>

<style>
  .course {
    max-width: 42rem;
  }
  .finish {
    display: flex;
    gap: var(--s-4);
  }
  .finish > :global(.icon) {
    width: 2.5rem;
    height: 2.5rem;
  }
  .complete {
    background: var(--army-3-soft);
  }
</style>
