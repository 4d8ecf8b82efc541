<script lang="ts">
  import { addressOf, after } from '../../shared/course/course.ts';
  import { m } from '../i18n/generated/messages.js';
  import { progress } from './progress.svelte.ts';
  import Icon from '../parts/Icon.svelte';
  import { itemTitle } from '../words/course.ts';

  /** The link to the next item of the course, and a note on the optional items that it skips. */
  interface Props {
    /** The id of the item that the student is leaving. Null outside the course. */
    after: string | null;
    /** False if the page has a more important action. */
    primary?: boolean;
  }
  let { after: id, primary = true }: Props = $props();

  const { next, skipped } = $derived(after(id));
  const [detour, ...more] = $derived(skipped.filter((item) => !progress.isDone(item.id)));
</script>

<div class="next screen-only">
  <a class={['button', primary && 'primary main-button']} href={next === null ? '/lessons' : addressOf(next)}>
    {next === null ? m.course_back() : m.course_next({ title: itemTitle(next) })}<Icon name="forward" />
  </a>
  {#if detour !== undefined}
    <p class="muted">
      {m.course_skipped()}
      <a href={addressOf(detour)}>{itemTitle(detour)}</a>
      {#if more.length > 0}<a href="/lessons#{detour.id}">{m.course_skipped_more({ count: more.length })}</a>{/if}
    </p>
  {/if}
</div>

<style>
  .next {
    display: grid;
    width: 100%;
  }
  .button {
    padding-block: var(--s-2);
    line-height: 1.15;
    text-align: center;
  }
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: center;
    column-gap: var(--s-2);
  }
  p a {
    padding-block: var(--s-2);
    color: inherit;
  }
</style>
