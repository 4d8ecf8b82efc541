<script lang="ts">
  import { itemAddress, type Item } from '#shared/learning/course/course.ts';
  import { nextInCourse } from '#shared/learning/course/paths.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '#messages';
  import { isFromExam } from './from-exam.ts';
  import { progress } from '../progress/progress.svelte.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { finishedWords, itemTitle, trackTitle } from '../../ui/words/course.ts';

  /** Marks the end of a finished chapter, and links to the next item of the course and to at most one alternative. */
  interface Props {
    /** The id of the item that the student is leaving. Null outside the course. */
    after: string | null;
    /** False if the page has a more important action. */
    primary?: boolean;
  }
  let { after: id, primary = true }: Props = $props();

  const isDone = (other: string): boolean => progress.isDone(other);
  const { next, track, way, finished, again } = $derived(nextInCourse(id, isDone));

  function linkWords(item: Item): string {
    const title = itemTitle(item);
    if (way === 'ahead') return m.course_next({ title });
    if (way === 'back') return m.course_next_skipped({ title });
    if (!item.core) return m.course_explore({ title });
    return way === 'new-track'
      ? m.course_next_track({ track: trackTitle(track) })
      : m.course_next_core({ track: trackTitle(track) });
  }
</script>

<div class="next screen-only">
  {#if isFromExam()}
    <a class="button primary" href={withBase('/course/exam')}>{m.exam_back()}</a>
  {:else}
    {#if finished !== null}
      <p class="finished"><Icon name="check" />{finishedWords(finished)}</p>
    {/if}
    <a
      class={['button', primary && 'primary main-button']}
      href={withBase(next === null ? '/lessons' : itemAddress(next))}
    >
      {next === null ? m.course_back() : linkWords(next)}<Icon name="forward" />
    </a>
    {#if again !== null}
      <a class="button" href={withBase(itemAddress(again))}>{m.course_next_again({ title: itemTitle(again) })}</a>
    {/if}
  {/if}
</div>

<style>
  .next {
    display: grid;
    gap: var(--s-2);
    width: 100%;
  }
  /* In a row of buttons, this label takes a line of its own above them. */
  .finished {
    display: flex;
    flex-basis: 100%;
    order: -1;
    align-items: center;
    justify-content: center;
    gap: var(--s-1);
    color: var(--army-3);
    font: 600 var(--text-1) / 1.25 var(--font-body);
  }
  .button {
    padding-block: var(--s-2);
    line-height: 1.15;
    text-align: center;
  }
</style>
