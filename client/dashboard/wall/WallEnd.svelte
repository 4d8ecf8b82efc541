<script lang="ts">
  import { isTaking } from '../../../shared/class/assignments.ts';
  import { lessonWith } from '../../../shared/lessons/built-in.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Said from '../../lessons/Said.svelte';
  import WallHomework from './WallHomework.svelte';
  import WallTerms from './WallTerms.svelte';
  import { classPart } from '../../class/load-parts.ts';

  /** The takeaways, beside the open homework or else the textbook's terms. A class of single games gets those of its last lesson. */
  let { view }: { view: DeskView } = $props();

  const takeaways = $derived(classPart(view.settings.room, 'dashboard')?.lecture.takeaways ?? []);
  const last = $derived(view.played.findLast(({ assignment }) => assignment === undefined));
  const isPrepared = $derived(view.plan.steps.some(({ kind }) => kind === 'missions'));
  const cards = $derived(isPrepared ? [] : (lessonWith(last?.lesson ?? '')?.cards.slice(0, 3) ?? []));
  /** The newest two, because more QR codes would be too small to scan. */
  const homework = $derived(
    view.assignments.filter((one) => one.records === undefined && isTaking(one, Date.now())).slice(-2),
  );
</script>

<div class="paper">
  <div class="points">
    {#if isPrepared || cards.length > 0 || last?.lesson === null}
      <h1>{m.wall_remember()}</h1>
      <ol>
        {#each cards as { text }, i (i)}<li><Said {text} /></li>
        {:else}
          {#each takeaways as words, i (i)}<li>{words()}</li>{/each}
        {/each}
      </ol>
      <p>{m.wall_thanks()}</p>
    {:else}
      <h1>{m.wall_thanks()}</h1>
    {/if}
  </div>
  {#if homework.length > 0}<WallHomework {view} {homework} />{:else}<WallTerms of={view.settings.room} />{/if}
</div>

<style>
  .paper {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 4vw;
    min-height: 0;
    padding: 2vh 4vw;
  }
  .points {
    display: grid;
    gap: 3vh;
  }
  h1 {
    font: 400 5vh / 1.2 var(--font-display);
    color: var(--ink-2);
  }
  ol {
    display: grid;
    gap: 3vh;
    padding-left: 1.6em;
    list-style: decimal;
    font: 700 min(3.9vh, 2.2vw) / 1.25 var(--font-display);
  }
  p {
    font-size: min(3.2vh, 1.9vw);
  }
</style>
