<script lang="ts">
  import { ENOUGH_RIGHT, exerciseFor, type Exercise } from '../../shared/lessons/exercise.ts';
  import type { Decision } from '../../shared/lessons/lesson.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import { decisionWords, helpWords } from '../words/decisions.ts';
  import { letterWords, wayWords } from '../words/letters.ts';

  /** Repeats a wrong decision with other letters, until the player is right twice in a row. */
  let { decision, onright }: { decision: Decision; onright: () => void } = $props();

  const chance = (below: number): number => Math.floor(Math.random() * below);

  // svelte-ignore state_referenced_locally (another decision makes another component)
  let exercise = $state.raw<Exercise>(exerciseFor(decision.act, chance));
  let inARow = $state(0);
  let said = $state('');

  const asked = $derived(exercise.options[0]);
  const number = $derived(asked === undefined || !('n' in asked) ? 1 : asked.n);
  const act = $derived(decision.act === 'claim' ? 'accept' : decision.act);
  const rule = $derived(helpWords(act).at(-1) ?? '');

  function choose(option: number): void {
    const right = option === exercise.right;
    inARow = right ? inARow + 1 : 0;
    said = right ? m.again_right() : m.again_wrong();
    exercise = exerciseFor(decision.act, chance, exercise.right);
    if (inARow >= ENOUGH_RIGHT) onright();
  }
</script>

<section class="stack-3" aria-labelledby="again-heading">
  <div>
    <h3 class="heading-4" id="again-heading">{m.again_heading()}</h3>
    <p class="quiet">{m.again_words({ rule })}</p>
  </div>
  {#if said !== ''}
    <p class="said row-2" role="status"><Icon name={inARow > 0 ? 'check' : 'warn'} />{said}</p>
  {/if}
  {#if exercise.notebook?.accepted}
    {@const { promised, accepted } = exercise.notebook}
    <p>{m.again_notebook({ n: promised, accepted: accepted.n, value: accepted.value })}</p>
  {/if}
  <ul class="letters">
    {#each exercise.letters as letter (letter.id)}
      <li class="slip"><span class="small quiet capital">{wayWords(letter)}</span><b>{letterWords(letter)}</b></li>
    {/each}
  </ul>
  <p class="question">{decisionWords({ act, n: number })}</p>
  <div class="wrap-2">
    {#each exercise.options as option, i (option.id)}
      <button class="button" type="button" onclick={() => choose(i)}>{letterWords(option)}</button>
    {/each}
  </div>
</section>

<style>
  .letters {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-3);
  }
  .slip {
    display: grid;
    padding: var(--s-2) var(--s-3);
  }
  .question {
    font: 700 var(--text-4) / 1.3 var(--font-display);
  }
  .said {
    line-height: 1.35;
  }
</style>
