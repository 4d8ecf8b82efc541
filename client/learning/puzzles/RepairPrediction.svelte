<script lang="ts">
  import { m } from '#messages';
  import type { PuzzleRun } from './puzzle-run.svelte.ts';
  import Screen from './Screen.svelte';

  /** Shows the moment at which the attack meets the repair, and asks what happens next. The answer starts the replay. */
  let { run, repair }: { run: PuzzleRun; repair: string } = $props();

  const { kit } = $derived(run);
  const { challenge, added, positions } = $derived(run.trial(repair));
  const { at, move, question, options, isTapped = false } = $derived(run.prediction(repair));
  const shown = $derived(positions.slice(0, Math.max(1, at)));
  /** The board outlines the camp and the road of the move that is asked about, not those of the move before. */
  const picture = $derived.by(() => {
    const now = kit.boardPositionOf(challenge, shown);
    const next = kit.boardPositionOf(challenge, positions.slice(0, at + 1));
    return 'Board' in now || 'Board' in next ? now : { ...now, active: next.active, used: next.used };
  });

  /** The index of the selected option, which is a bit mask of the camps tapped so far. */
  let tapped = $state(0);
  const picking = {
    isPicked: (camp: number): boolean => (tapped & (1 << camp)) !== 0,
    toggle: (camp: number): void => void (tapped ^= 1 << camp),
  };
</script>

<Screen
  heading={question}
  headingAs="lead"
  isFitted
  board={{ picture, hinted: move, picking: isTapped ? picking : undefined }}
  code={{ plan: kit.planOf(challenge, shown), added, active: run.rule === undefined ? [] : [run.rule] }}
>
  {#snippet actions()}
    <div role="group" aria-label={question}>
      {#if isTapped}
        <button
          class={['button', { primary: tapped > 0 }]}
          data-guess={tapped}
          onclick={() => run.predict(repair, tapped)}
        >
          {m.puzzle_predict_answer({ answer: options[tapped] ?? '' })}
        </button>
      {:else}
        {#each options as option, index (index)}
          <button class="button" data-guess={index} onclick={() => run.predict(repair, index)}>{option}</button>
        {/each}
      {/if}
    </div>
  {/snippet}
</Screen>
