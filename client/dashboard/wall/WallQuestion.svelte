<script lang="ts">
  import type { AskView } from '../../../shared/wire/class-view.ts';
  import { TOLD, toldWords } from '../../words/told.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import { questionWords } from '../../words/class-answers.ts';

  /** Shows the two questions and how many students have answered. It hides their answers and the correct ones. */
  let { ask }: { ask: AskView } = $props();

  const answered = $derived(ask.guesses.length);
  const count = $derived(ask.asked.length);
</script>

<div class="night">
  <p class="still"><Icon name="freeze" />{m.wall_still()}</p>
  <div class="questions">
    {#each ['chosen', 'open'] as const as question (question)}
      <section>
        <h1>{questionWords(question)}</h1>
        <ul class="answers">
          {#each TOLD as told (told)}<li class="capital">{toldWords(told)}</li>{/each}
        </ul>
      </section>
    {/each}
  </div>
  <div class="counted">
    <p role="status"><b>{answered}</b>{m.wall_answered({ count })}</p>
    <ul class="letters" aria-hidden="true">
      {#each ask.asked as { student }, i (student)}<li class:sealed={i < answered}><Icon name="slip" /></li>{/each}
    </ul>
  </div>
</div>

<style>
  .night {
    display: grid;
    align-content: center;
    gap: 4vh;
    min-height: 0;
    padding: 3vh 5vw;
    background: var(--valley);
    color: var(--on-valley);
  }
  .still {
    display: flex;
    align-items: center;
    gap: 1vw;
    color: var(--on-valley-2);
    font-size: 3.6vh;
  }
  .still :global(.icon) {
    width: 4vh;
    height: 4vh;
  }
  .questions {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 4vw;
  }
  section {
    display: grid;
    grid-template-rows: 1fr auto;
    gap: 3vh;
  }
  h1 {
    font: 700 min(7.5vh, 4.4vw) / 1.15 var(--font-display);
    text-wrap: balance;
  }
  .answers {
    display: flex;
    gap: 1vw;
  }
  .answers li {
    flex: 1 1 auto;
    padding: 1.5vh 0.8vw;
    background: #fdf9f0;
    color: #241d14;
    font: 700 min(3.8vh, 2.1vw) / 1.2 var(--font-display);
    text-align: center;
  }
  .counted {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 2fr);
    align-items: center;
    gap: 3vw;
  }
  .counted p {
    font-size: 3.4vh;
  }
  b {
    display: block;
    font: 700 13vh / 1 var(--font-display);
    font-variant-numeric: lining-nums;
  }
  .letters {
    display: flex;
    flex-wrap: wrap;
    gap: 0.6vh 0.8vw;
    max-height: 24vh;
    overflow: hidden;
  }
  .letters li {
    color: var(--valley-line);
  }
  .letters .sealed {
    color: var(--lantern);
  }
  .letters :global(.icon) {
    width: 5vh;
    height: 5vh;
  }
</style>
