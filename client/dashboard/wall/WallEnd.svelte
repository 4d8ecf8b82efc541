<script lang="ts">
  import { lessonWith } from '../../../shared/lessons/ladder.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Said from '../../lessons/Said.svelte';

  /** Takeaways that apply to every game. */
  const WITHOUT_LESSON = [m.wall_remember_promise, m.wall_remember_report, m.wall_remember_chosen];

  /** The takeaways of the last lesson played. */
  let { view }: { view: DeskView } = $props();

  const last = $derived(view.played.findLast(({ assignment }) => assignment === undefined));
  const cards = $derived(lessonWith(last?.lesson ?? '')?.cards.slice(0, 3) ?? []);
</script>

<div class="paper">
  {#if cards.length > 0 || last?.lesson === null}
    <h1>{m.wall_remember()}</h1>
    <ol>
      {#each cards as { text }, i (i)}<li><Said {text} /></li>
      {:else}
        {#each WITHOUT_LESSON as words, i (i)}<li>{words()}</li>{/each}
      {/each}
    </ol>
    <p>{m.wall_thanks()}</p>
  {:else}
    <h1>{m.wall_thanks()}</h1>
  {/if}
</div>

<style>
  .paper {
    display: grid;
    align-content: center;
    gap: 4vh;
    min-height: 0;
    padding: 3vh 6vw;
  }
  h1 {
    font: 400 5vh / 1.2 var(--font-display);
    color: var(--ink-2);
  }
  ol {
    display: grid;
    gap: 4vh;
    padding-left: 1.6em;
    list-style: decimal;
    font: 700 min(5.5vh, 3.1vw) / 1.25 var(--font-display);
  }
  p {
    font-size: 3.6vh;
  }
</style>
