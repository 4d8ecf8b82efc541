<script lang="ts">
  import type { Student } from '#shared/wire/class-view.ts';
  import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
  import { m } from '#messages';
  import type { Reply } from '#client/platform/net/response.ts';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import AnswerDialog from '#client/class/evidence/AnswerDialog.svelte';
  import AnswerGrid from '#client/class/evidence/grids/AnswerGrid.svelte';
  import type { TicketResults } from './ticket-results.svelte.ts';
  import Fault from '#client/ui/parts/Fault.svelte';

  interface Props {
    model: ClassModel;
    results: TicketResults;
    /** True if there is no panel beside the grid to describe a column, so none can be selected. */
    isAlone?: boolean;
  }
  let { model, results, isAlone = false }: Props = $props();

  const { fetched, choices, headings, rows } = $derived(results);
  let cell = $state.raw<{ readonly student: Student; readonly column: number } | null>(null);
  let reply = $state.raw<Reply<'ticketAnswers'> | null>(null);
  const row = $derived(rows.find(({ student }) => student === cell?.student));

  async function open(student: Student, column: number): Promise<void> {
    const pressed = { student, column };
    cell = pressed;
    reply = null;
    const answer = await withRetry(() => model.request('ticketAnswers', { cell: pressed }));
    if (cell === pressed) reply = answer;
  }
</script>

<Fault of={fetched.refusal} />
{#if fetched.answer === null}
  {#if fetched.refusal === null}<p class="muted">{m.keep_coming()}</p>{/if}
{:else}
  <AnswerGrid
    label={m.answers_ticket_grid()}
    {headings}
    {rows}
    showsAnswers={choices.showsAnswers}
    selected={results.selected}
    oncolumn={choices.showsAnswers && !isAlone ? (column: number) => (choices.column = column) : undefined}
    oncell={(student: Student, column: number) => void open(student, column)}
  />
{/if}
{#if cell !== null && row !== undefined}
  <AnswerDialog
    name={row.name}
    heading={headings[cell.column] ?? ''}
    asked={
      reply === null
        ? m.keep_coming()
        : reply.ok
          ? (reply.asked ?? m.answers_not_opened({ name: row.name }))
          : refusalWords(reply)
    }
    bind:showsAnswers={choices.showsAnswers}
    onclose={() => (cell = null)}
  />
{/if}
