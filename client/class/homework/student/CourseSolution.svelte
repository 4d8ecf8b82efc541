<script lang="ts">
  import type { WorksheetCommand } from '#shared/class/homework/homework.ts';
  import { findItem } from '#shared/learning/course/course.ts';
  import { m } from '#messages';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import { solutionTo } from '#client/learning/progress/solutions.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fault from '#client/ui/parts/Fault.svelte';

  /** Offers to hand in what was solved in the course. It asks first, because a browser may be shared. */
  interface Props {
    id: string;
    title: string;
    send: (command: WorksheetCommand) => Promise<Failure | null>;
  }
  let { id, title, send }: Props = $props();

  const kind = $derived(findItem(id)?.kind);
  let solution = $derived(solutionTo(id));
  let refusal = $state.raw<Failure | null>(null);

  async function handIn(text: string, { currentTarget }: { currentTarget: HTMLElement }): Promise<void> {
    const task = currentTarget.closest('li')?.querySelector('button');
    refusal = await send(
      kind === 'workshop'
        ? { type: 'design', item: id, design: text }
        : { type: 'solve', puzzle: id, moves: text.split('.') },
    );
    if (refusal === null) task?.focus();
  }
</script>

<svelte:window onstorage={() => (solution = solutionTo(id))} />

{#if solution !== null}
  {const text = $derived(solution)}
  <button
    class="button"
    aria-label={m.assign_about({ what: m.homework_hand_in(), title })}
    onclick={(event) => void handIn(text, event)}
  >
    {m.homework_hand_in()}
  </button>
  <Fault of={refusal} />
{:else if progress.isDone(id)}
  <p class="small muted">{kind === 'lesson' ? m.homework_play_here() : m.homework_no_solution()}</p>
{/if}
