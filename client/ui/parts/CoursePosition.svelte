<script lang="ts">
  import type { Item } from '#shared/learning/course/course.ts';
  import { positionOnPath } from '#shared/learning/course/paths.ts';
  import { rootClass } from '../../platform/browser/root-class.ts';
  import { m } from '#messages';
  import { pathNames } from '../words/course.ts';

  /** One line of a header, such as "6 of 13 · Paxos". A header that has this line stays on screen. */
  let { item }: { item: Item } = $props();

  const { path, number, count } = $derived(positionOnPath(item));
</script>

<p class="course-place small muted" data-cuts {@attach rootClass('in-course')}>
  <b>{m.course_place({ number, count })}</b>
  {#each pathNames(path) as name (name)}<span>&nbsp;· {name}</span>{/each}
</p>

<style>
  /* A name that has no room wraps out of sight, where a screen reader still finds it. */
  p {
    display: flex;
    flex-wrap: wrap;
    height: 1.3em;
    overflow: hidden;
    line-height: 1.3;
    white-space: nowrap;
  }
  p > * {
    line-height: inherit;
  }
  b {
    color: var(--ink);
  }
</style>
