<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { hintsFor, obstaclesIn, unmatchedVotes, type Obstacle } from '../../shared/paxos/puzzles/advice.ts';
  import { hasPromises, type LineId } from '../../shared/paxos/puzzles/plan.ts';
  import type { Move } from '../../shared/paxos/puzzles/position.ts';
  import { m } from '../i18n/generated/messages.js';
  import { goalWords, hintWords, linesRun, lossWords, obstacleWords, turnWords } from '../paxos/puzzles/words.ts';
  import type { Attempt } from './attempt.svelte.ts';
  import Board from '../paxos/puzzles/Board.svelte';
  import ChosenTimes from '../paxos/puzzles/ChosenTimes.svelte';
  import Note from './Note.svelte';
  import Screen from './Screen.svelte';
  import { Search } from './search.svelte.ts';

  interface Props {
    attempt: Attempt;
    /** Shown before the first move. */
    intro: string;
    /**
     * For a plan that may have no break. Its controls replace the hints, and the student isn't told when the game is
     * lost, only which rules are in the way.
     */
    unaided?: Snippet | undefined;
    /** The heading, the faulty line, the text and the controls after a win. */
    won: { readonly heading: string; readonly faulty?: LineId | undefined; readonly words: string };
    onward: Snippet;
    /** Opens the explanation of why votes under different numbers don't add up. */
    onunmatched?: () => void;
    /** Leaves a side challenge without winning it. */
    onleave?: () => void;
  }
  let { attempt, intro, unaided, won, onward, onunmatched, onleave }: Props = $props();

  const { challenge, position, positions, moves, isWon } = $derived(attempt);
  const { plan } = $derived(challenge);
  let screen = $state<ReturnType<typeof Screen>>();

  const search = new Search();
  $effect(() => (unaided === undefined && !isWon ? search.start(challenge, moves) : undefined));
  const undo = $derived(search.result?.undo ?? null);

  /** How many hints the student has asked for. The latest is shown until the next move. */
  let asked = $state(0);
  let askedAfter = $state.raw<readonly Move[] | null>(null);
  const hints = $derived(search.win === null || isWon ? [] : hintsFor(challenge, position, search.win, won.faulty));
  const hint = $derived(askedAfter === moves ? hints[Math.min(asked, hints.length) - 1] : undefined);

  const obstacle = $derived(unaided && position.chosen.length > 0 ? obstacleNow() : undefined);
  const unmatched = $derived(unmatchedVotes(position));

  /** Only what stops the officer who has just moved, or else the next one to start. */
  function obstacleNow(): Obstacle | undefined {
    const mover = position.last?.chose === undefined ? position.last?.move.officer : undefined;
    return obstaclesIn(challenge, position).find(({ officer }) => mover === undefined || officer === mover);
  }

  function askHint(): void {
    if (search.failed) search.start(challenge, moves);
    asked += 1;
    askedAfter = moves;
  }

  /** A control that leaves with the change hands the focus to the heading. */
  $effect(() => {
    void [isWon, undo, moves];
    void tick().then(tick).then(screen?.focus);
  });
</script>

<Screen
  bind:this={screen}
  heading={isWon ? won.heading : goalWords(challenge.goal, position)}
  code={isWon && won.faulty
    ? { plan, active: [won.faulty], faulty: [won.faulty] }
    : { plan, active: hint?.kind === 'line' ? [hint.line] : linesRun(plan, position.last) }}
>
  {#snippet status()}<ChosenTimes {position} />{/snippet}
  {#snippet board()}
    <Board
      setup={challenge}
      {positions}
      onmove={isWon ? undefined : (move) => attempt.play(move)}
      hinted={hint?.kind === 'move' ? hint.move : undefined}
    />
  {/snippet}
  <div class="stack-1" role="status">
    {#if isWon}
      <Note tone="good">{won.words}</Note>
    {:else if undo !== null}
      <Note tone="bad">
        <b>{m.puzzle_lost()}</b>
        {lossWords(challenge, positions.slice(0, positions.length - undo + 1))}
      </Note>
    {:else if hint !== undefined}
      <Note>{hintWords(plan, hint)}</Note>
    {:else if search.failed && askedAfter === moves}
      <Note tone="bad">{m.puzzle_search_failed()}</Note>
    {:else if moves.length === 0}
      <p>{intro}</p>
    {:else}
      <p>{turnWords(challenge, positions)}</p>
      {#if obstacle !== undefined}
        <Note>{obstacleWords(plan, obstacle)}</Note>
      {:else if unmatched !== null && challenge.goal.kind !== 'choose'}
        <Note>
          {m.puzzle_unmatched({ value: unmatched[0].value })}
          {#if onunmatched && hasPromises(plan)}
            <button class="why bare-button bold" onclick={onunmatched}>{m.puzzle_unmatched_why()}</button>
          {/if}
        </Note>
      {/if}
    {/if}
  </div>
  {#snippet actions()}
    {#if isWon}
      {@render onward()}
    {:else}
      <button class="button" aria-disabled={moves.length === 0} onclick={() => attempt.undo()}>
        {m.puzzle_undo()}
      </button>
      {#if onleave && moves.length === 0}
        <button class="button" onclick={onleave}>{m.sandbox_back()}</button>
      {:else}
        <button class="button" aria-disabled={moves.length === 0} onclick={() => attempt.undo(moves.length)}>
          {m.puzzle_restart()}
        </button>
      {/if}
      {#if unaided}
        {@render unaided()}
      {:else if undo !== null}
        <button class="button primary" onclick={() => attempt.undo(undo)}>{m.puzzle_undo_lost({ count: undo })}</button>
      {:else}
        <button class="button" onclick={askHint}>
          {asked === 0 ? m.puzzle_hint() : asked + 1 < hints.length ? m.puzzle_hint_more() : m.puzzle_hint_show()}
        </button>
      {/if}
    {/if}
  {/snippet}
</Screen>

<style>
  .why {
    padding: 0;
    text-decoration: underline;
  }
</style>
