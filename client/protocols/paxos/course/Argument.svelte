<script lang="ts">
  import { acceptorOf } from '#shared/engine/game/seats.ts';
  import { keepPageState } from '#client/learning/course/page-state.svelte.ts';
  import Step from '#client/learning/course/Step.svelte';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import Note from '#client/learning/puzzles/Note.svelte';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Star from '#client/ui/parts/Star.svelte';
  import RoundTable from '../boards/RoundTable.svelte';
  import { CHOSEN, GENERALS, LINKS, PREDICTIONS, TIMES, WISH, type Claim } from './argument.ts';
  import BallotGrid from './BallotGrid.svelte';

  const QUESTIONS = PREDICTIONS.length + LINKS.length;

  let index = $state(0);
  /** The questions that have had a wrong answer. */
  let missed = $state.raw<readonly number[]>([]);
  /** The wrong time or claim that the picture is showing. */
  let wrong = $state<string | null>(null);
  keepPageState('argument', {
    read: () => ({ index, missed }),
    restore: (saved) => ({ index, missed } = saved),
    isAtEnd: () => index === QUESTIONS,
  });

  const prediction = $derived(PREDICTIONS[index]);
  const link = $derived(LINKS[index - PREDICTIONS.length]);
  const refutation = $derived(link?.claims.find(({ id }) => id === wrong)?.refutation);
  /** The right answers that stand beneath the picture: the last prediction, and then the links so far. */
  const settled = $derived.by(() => {
    const predicted = PREDICTIONS[index - 1];
    if (predicted !== undefined) return [m.argument_carries(predicted.next)];
    const links = LINKS.slice(0, Math.max(0, index - PREDICTIONS.length));
    return links.flatMap(({ claims }) => claims.filter(isRight)).map(({ words }) => words());
  });
  const heading = $derived(prediction ? m.argument_predict() : (link?.question() ?? m.highest_proof_heading()));

  function isRight({ refutation }: Claim): boolean {
    return refutation === undefined;
  }

  function answer({ detail: taps }: MouseEvent, id: string, right: boolean): void {
    // The second half of a double tap would answer the next question.
    if (taps > 1) return;
    wrong = right ? null : id;
    if (right) index += 1;
    else if (!missed.includes(index)) missed = [...missed, index];
    if (index === QUESTIONS) progress.finish('argument', { best: QUESTIONS - missed.length, goals: QUESTIONS });
  }

  function restart(): void {
    index = 0;
    missed = [];
  }
</script>

<Step {index} count={QUESTIONS + 1} {heading}>
  {#snippet picture()}
    {#if refutation !== undefined}
      <RoundTable table={refutation.game} generals={GENERALS.map(acceptorOf)} headed />
    {:else if index < QUESTIONS}
      {const { rows, next } = $derived(prediction ?? PREDICTIONS[0])}
      <BallotGrid
        {rows}
        generals={GENERALS}
        chosenAt={CHOSEN.n}
        marked
        asked={next.asked}
        rival={prediction ? wrong : null}
        onask={undefined}
      />
    {/if}
    <div aria-live="polite">
      {#if index === QUESTIONS}
        <ol class="card pad-4 stack-1">
          {#each settled as words (words)}<li>{words}</li>{/each}
        </ol>
      {:else if settled.length > 0 && refutation === undefined}
        <ul class="so-far small">
          {#each settled as words (words)}
            <li class="item-line"><Icon name="check" />{words}</li>
          {/each}
        </ul>
      {/if}
    </div>
  {/snippet}

  <div class="no-gap" role="status">
    {#if wrong !== null}
      <Note tone="bad">
        {refutation?.words() ?? (wrong === WISH ? m.argument_own_why() : m.argument_old_why())}
      </Note>
    {/if}
  </div>
  {#if prediction !== undefined}
    {#if wrong === null}<p>{prediction.question()}</p>{/if}
    <div class="equal-columns" role="group" aria-label={prediction.question()}>
      {#each TIMES as time (time)}
        <button
          class={['button', { tried: time === wrong }]}
          data-move={time}
          onclick={(event) => answer(event, time, time === prediction.next.value)}
        >
          {time}
        </button>
      {/each}
    </div>
  {:else if link !== undefined}
    <div class="claims stack-2 one-column" role="group" aria-label={heading}>
      {#each link.claims as claim (claim.id)}
        <button
          class={['button', { tried: claim.id === wrong }]}
          data-move={claim.id}
          onclick={(event) => answer(event, claim.id, isRight(claim))}
        >
          {claim.words()}
        </button>
      {/each}
    </div>
  {:else}
    <p class="row-2 bold" style:--star="1.75rem">
      <Star earned={missed.length === 0} />
      {#if missed.length === 0}
        {m.argument_star()}
      {:else}
        <button class="button" onclick={restart}>{m.argument_no_star()}</button>
      {/if}
    </p>
    <NextInCourse after="argument" />
  {/if}
</Step>

<style>
  ol {
    padding-inline-start: 2.2em;
    list-style: decimal;
  }
  .so-far {
    margin-top: var(--s-2);
  }
  .so-far :global(.icon) {
    color: var(--army-3);
  }
  .equal-columns {
    gap: var(--s-2);
  }
  .claims .button {
    justify-content: start;
    padding: var(--s-1) var(--s-3);
    font-weight: 400;
    line-height: 1.25;
    text-align: start;
  }
  .tried {
    border-style: dashed;
    background: var(--sunk);
    color: var(--ink-2);
  }
</style>
