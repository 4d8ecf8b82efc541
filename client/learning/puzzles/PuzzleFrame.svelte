<script lang="ts">
  import type { Snippet } from 'svelte';
  import { courseAddress, findItem } from '#shared/learning/course/course.ts';
  import CoursePosition from '../../ui/parts/CoursePosition.svelte';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import Page from '../../ui/parts/Page.svelte';

  /** The page around a puzzle. Its header is compact, so that the board fits on a phone. `id` identifies the course item. */
  let { id, title, score, children }: { id: string; title: string; score: string; children: Snippet } = $props();

  const item = $derived(findItem(id));
</script>

<Page {title} footer={false}>
  {#snippet seat()}
    <a class="button plain square" href={withBase(courseAddress(item))} aria-label={m.course_back()}>
      <Icon name="down" />
    </a>
    <div class="about">
      <h1 class="heading-3-tight full-row">{title}</h1>
      {#if item !== null}<CoursePosition {item} />{/if}
      <span class="small muted">{score}</span>
    </div>
  {/snippet}
  {#snippet bar()}
    <a class="button plain" href={withBase('/glossary')}>{m.glossary_title()}</a>
  {/snippet}
  {@render children()}
</Page>

<style>
  .square.square {
    margin: 0 calc(-1 * var(--s-3)) 0 calc(-1 * var(--s-4));
    rotate: 90deg;
  }
  .about {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr) auto;
    column-gap: var(--s-2);
  }
  span {
    line-height: 1.3;
    white-space: nowrap;
  }
  /* Keeps even the longest title on one line. */
  @media (max-width: 36rem) {
    h1 {
      font-size: var(--text-2);
    }
  }
</style>
