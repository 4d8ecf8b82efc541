<script lang="ts">
  import { addressOf, after, STORY } from '../../shared/course/course.ts';
  import { m } from '../i18n/generated/messages.js';
  import { isFromExam } from './from-exam.ts';
  import { progress } from './progress.svelte.ts';
  import Icon from '../parts/Icon.svelte';
  import { itemTitle } from '../words/course.ts';

  /** The link to the next item of the course, and to a scene of the story that it passes. */
  interface Props {
    /** The id of the item that the student is leaving. Null outside the course. */
    after: string | null;
    /** False if the page has a more important action. */
    primary?: boolean;
  }
  let { after: id, primary = true }: Props = $props();

  const { next, scene } = $derived(after(id, (other) => progress.isDone(other)));
</script>

<div class="next screen-only">
  {#if isFromExam()}
    <a class="button primary" href="/course/exam">{m.exam_back()}</a>
  {:else}
    <a class={['button', primary && 'primary main-button']} href={next === null ? '/lessons' : addressOf(next)}>
      {next === null ? m.course_back() : m.course_next({ title: itemTitle(next) })}<Icon name="forward" />
    </a>
  {/if}
  {#if scene !== null && !isFromExam()}
    <a class="button" href={addressOf(scene)}>
      {m.course_scene_offer({ number: STORY.indexOf(scene) + 1 })}
    </a>
  {/if}
</div>

<style>
  .next {
    display: grid;
    gap: var(--s-2);
    width: 100%;
  }
  .button {
    padding-block: var(--s-2);
    line-height: 1.15;
    text-align: center;
  }
</style>
