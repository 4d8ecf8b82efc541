<script lang="ts">
  import type { Snippet } from 'svelte';
  import { itemAddress, FIRST_TRACK, trackProgressOf, type Track } from '#shared/learning/course/course.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '#messages';
  import { progress } from '../progress/progress.svelte.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { itemTitle, trackTitle } from '../../ui/words/course.ts';

  /** The course's Start or Continue button. Both take the same space, because the prerendered page shows Start. */
  interface Props {
    /** Defaults to the track that the student is on. */
    track?: Track;
    /** For a page that has a more important action. */
    compact?: boolean;
    children?: Snippet;
  }
  let { track: given, compact = false, children }: Props = $props();

  const track = $derived(given ?? progress.track);
  const name = $derived({ track: trackTitle(track) });
  const { next, started, done, count, minutesLeft } = $derived(trackProgressOf(track, (id) => progress.isDone(id)));
</script>

<div class={['start', { compact }]}>
  {#if next !== null}
    <a class={['button', { 'main-button': !compact, primary: !compact }]} href={withBase(itemAddress(next))}>
      {#if !compact}<Icon name="play" />{/if}
      {#if !started}
        {track === FIRST_TRACK ? m.course_start() : m.course_start_track(name)}
      {:else if done < count}
        {m.course_continue_with({ title: itemTitle(next) })}
      {:else}
        {m.course_explore({ title: itemTitle(next) })}
      {/if}
    </a>
  {/if}
  <progress class={{ unused: !started }} max={count} value={done} aria-label={m.course_progress()}></progress>
  <p class="spread muted">
    <span>
      {#if !started}
        {m.course_length({ minutes: minutesLeft })}
      {:else if done < count}
        {m.course_standing({ done, count, minutes: minutesLeft })}
      {:else}
        {m.course_complete(name)}
      {/if}
    </span>
    {@render children?.()}
  </p>
</div>

<style>
  .start {
    display: grid;
  }
  .button {
    min-height: 3.5rem;
    padding-block: var(--s-1);
    line-height: 1.1;
  }
  progress {
    width: 100%;
    height: 0.375rem;
    margin-top: var(--s-2);
    overflow: hidden;
    border: 0;
    border-radius: var(--r-round);
    background: var(--edge);
    appearance: none;
  }
  progress::-webkit-progress-bar {
    background: none;
  }
  progress::-webkit-progress-value {
    background: var(--army-3);
  }
  progress::-moz-progress-bar {
    background: var(--army-3);
  }
  .unused {
    visibility: hidden;
  }
  p {
    min-height: 2rem;
    column-gap: var(--s-3);
  }
  p :global(a) {
    padding-block: var(--s-1);
    color: var(--ink);
    font-weight: 600;
    text-underline-offset: 3px;
  }
  .compact .button {
    min-height: 3rem;
    padding-inline: var(--s-2);
    text-align: center;
  }
  .compact progress {
    height: 0.25rem;
    margin-top: var(--s-1);
  }
  .compact p {
    font-size: var(--text-2);
  }
  .compact p span {
    order: 1;
  }
  @media (forced-colors: active) {
    progress {
      outline: 1px solid;
    }
    progress::-webkit-progress-value {
      background: Highlight;
    }
    progress::-moz-progress-bar {
      background: Highlight;
    }
  }
</style>
