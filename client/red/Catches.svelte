<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { castHere } from '../parts/cast.ts';

  /** The red army's near edge in a campaign: its goal, the catches that it has left, and a line of advice or news. */
  let { left, budget, line }: { left: number; budget: number; line: string } = $props();

  const cast = castHere();
</script>

<section class="stack-1" aria-label={m.red_night_bar()}>
  <p class="goal">{cast.redGoal()}</p>
  <div class="row-2">
    <p class="bold" role="status">{m.red_budget({ left, budget })}</p>
    {#each { length: budget }, i (i)}<i class:spent={i >= left}></i>{/each}
  </div>
  <p class="line small muted">{line}</p>
</section>

<style>
  .goal {
    font: 700 1rem / 1.2 var(--font-display);
  }
  .bold {
    margin-right: auto;
    white-space: nowrap;
  }
  i {
    flex: 0 1 1.5rem;
    aspect-ratio: 1;
    border: 2px solid var(--captured);
    border-radius: 50%;
    background: var(--captured);
    forced-color-adjust: none;
  }
  .spent {
    border-style: dashed;
    background: none;
  }
  /* Two lines are kept free, so that the valley never moves. */
  .line {
    min-height: 2.5em;
    line-height: 1.25;
  }
</style>
