<script lang="ts">
  import { courseAddress, type Item } from '#shared/learning/course/course.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '#messages';
  import CoursePosition from '../../ui/parts/CoursePosition.svelte';

  /** The header's link to the course, with this page's position in it. `item` is null outside the course. */
  let { item }: { item: Item | null } = $props();
</script>

<div>
  <a class="bold" href={withBase(courseAddress(item))}>{m.course_title()}</a>
  {#if item !== null}<CoursePosition {item} />{/if}
</div>

<style>
  div {
    position: relative;
    display: grid;
    align-content: center;
    min-height: var(--touch);
    padding-inline: var(--s-1);
  }
  a {
    min-height: 1.5rem;
    color: var(--ink);
    text-decoration: none;
  }
  a:hover {
    text-decoration: underline;
  }
  /* Both lines are the link's target. */
  a::after {
    content: '';
    position: absolute;
    inset: 0;
  }
</style>
