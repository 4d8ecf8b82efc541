<script lang="ts">
  import { trackProgressOf, TRACKS, type Track } from '#shared/learning/course/course.ts';
  import { m } from '#messages';
  import { progress } from '../progress/progress.svelte.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { trackTitle } from '../../ui/words/course.ts';

  let { chosen, onchoose }: { chosen: Track; onchoose: (track: Track) => void } = $props();
</script>

<div role="group" aria-label={m.course_tracks()}>
  {#each TRACKS as track (track.id)}
    {const { started, done, count, minutesLeft } = $derived(trackProgressOf(track, (id) => progress.isDone(id)))}
    <button class="button" aria-pressed={track === chosen} onclick={() => onchoose(track)}>
      <b>{trackTitle(track)}</b>
      <span class="small muted">
        {#if done === count}<Icon name="check" />{/if}
        {done === 0 || !started ? m.lesson_minutes({ minutes: minutesLeft }) : m.course_place({ number: done, count })}
      </span>
    </button>
  {/each}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(6rem, 1fr));
    gap: var(--s-2);
  }
  .button {
    display: grid;
    grid-template-rows: 1fr auto;
    gap: var(--s-1);
    padding: var(--s-2) var(--s-1);
    background: none;
    line-height: 1.15;
  }
  .button[aria-pressed='true'] {
    border-color: var(--ink);
    background: var(--raised);
    box-shadow: inset 0 -4px var(--ink);
    color: var(--ink);
  }
  span {
    display: flex;
    align-items: center;
    justify-content: center;
    font-weight: 400;
  }
</style>
