<script lang="ts">
  import type { StepResult } from '#shared/class/recap/taught-steps.ts';
  import { m } from '#messages';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { byName } from '../../base/by-name.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import Diagnosis from '../../marks/standings/Diagnosis.svelte';
  import PastPuzzle from './PastPuzzle.svelte';
  import PastVotes from './PastVotes.svelte';

  /** What lies behind a step's result: the puzzle's solutions, the votes with their reasons, or what to revisit. */
  interface Props extends DashboardProps {
    meeting: number;
    title: string;
    result: StepResult;
    onclose: () => void;
  }
  let { model, view, meeting, title, result, onclose }: Props = $props();

  const named = <One extends { readonly name: string | null }>(one: One, index: number): One =>
    hidden.names ? { ...one, name: m.recap_player({ number: index + 1 }) } : one;
</script>

<Dialog {title} roomy {onclose}>
  {#if result.of === 'ticket'}
    <Diagnosis {model} {view} scope={{ meeting }} />
  {:else}
    {#await withRetry(() => model.request('meeting', { meeting }))}
      <p class="muted" role="status">{m.keep_coming()}</p>
    {:then reply}
      {#if !reply.ok}
        <Fault of={reply} />
      {:else if result.of === 'puzzle'}
        <PastPuzzle puzzle={result.puzzle} students={reply.meeting.students?.toSorted(byName).map(named) ?? []} open />
      {:else}
        {const votes = $derived(reply.meeting.votes.filter(({ number }) => result.numbers.includes(number)))}
        <PastVotes {votes} protocol={reply.meeting.protocol} open />
      {/if}
    {/await}
  {/if}
</Dialog>
