<script lang="ts">
  import type { PuzzleAttempt } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';
  import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
  import { m } from '#messages';
  import AttemptTile from './AttemptTile.svelte';

  /** How far the class has come in a puzzle, and a tile for each student. A change of status doesn't move a tile. */
  interface Props {
    kit: PuzzleKit;
    puzzle: string;
    rows: readonly { readonly name: string; readonly attempt: PuzzleAttempt }[];
    onpick: (student: string) => void;
  }
  let { kit, puzzle, rows, onpick }: Props = $props();

  const STATUSES = [
    ['solved', m.attempts_solved],
    ['working', m.attempts_working],
    ['stuck', m.attempts_stuck],
    ['not-begun', m.attempts_not_begun],
  ] as const;

  let filter = $state<PuzzleAttempt['status'] | null>(null);

  const whoIs = (status: PuzzleAttempt['status']) => rows.filter(({ attempt }) => attempt.status === status);
</script>

<div class="stack-2" role="group" aria-label={m.attempts_filter()}>
  <div class="bar" aria-hidden="true">
    {#each STATUSES as [status] (status)}<i class={status} style:flex-grow={whoIs(status).length}></i>{/each}
  </div>
  <div class="wrap-2">
    {#each STATUSES as [status, name] (status)}
      <button
        class="button"
        aria-pressed={filter === status}
        onclick={() => (filter = filter === status ? null : status)}
      >
        <i class="key {status}"></i>{m.attempts_count({ status: name(), count: whoIs(status).length })}
      </button>
    {/each}
  </div>
</div>
<ul class="tiles" aria-label={m.attempts_boards()}>
  {#each filter === null ? rows : whoIs(filter) as { name, attempt } (attempt.student)}
    <AttemptTile {kit} {puzzle} {name} {attempt} onopen={() => onpick(attempt.student)} />
  {/each}
</ul>

<style>
  .bar {
    display: flex;
    height: 1rem;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-round);
  }
  i {
    background: var(--sunk);
    forced-color-adjust: none;
  }
  .key {
    width: 0.8rem;
    height: 0.8rem;
    border: 1px solid var(--line);
    border-radius: var(--r-round);
  }
  .solved {
    background: var(--army-3);
  }
  .working {
    background: var(--line);
  }
  .stuck {
    background: var(--focus);
  }
  [aria-pressed='true'] {
    border-color: var(--action);
    box-shadow: 0 0 0 1px var(--action);
  }
  ul {
    --tile: min(9.5rem, 48%);
  }
</style>
