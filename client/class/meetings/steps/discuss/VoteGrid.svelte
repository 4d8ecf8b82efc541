<script lang="ts">
  import type { DiscussionNotes } from '#shared/class/meetings/discussion/discussion-views.ts';
  import type { DashboardView, Student } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import { optionLabel } from '#client/learning/questions/words.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import { answerRowsOf, type AnswerCell } from '#client/class/evidence/grids/answer-rows.ts';
  import AnswerDialog from '#client/class/evidence/AnswerDialog.svelte';
  import AnswerGrid from '#client/class/evidence/grids/AnswerGrid.svelte';

  interface Props {
    students: DashboardView['students'];
    questions: readonly DiscussionNotes[];
    /** The question and the round that students can vote in now. */
    open: { readonly number: number; readonly round: 'first' | 'second' | null };
    showsAnswers: boolean;
  }
  let { students, questions, open, showsAnswers = $bindable() }: Props = $props();

  const protocols = offeredProtocols();
  const shuffle = String(Math.random());

  const records = $derived(new Map(students.map(({ student, record }) => [student, record])));
  const columns = $derived(
    questions.flatMap(({ number, question, votes }, i) =>
      (['first', 'second'] as const).flatMap((round) => {
        const isOpen = number === open.number && round === open.round;
        const cast = votes.filter((vote) => vote[round] !== null);
        const picks = new Map(cast.map((vote) => [records.get(vote.student), vote[round]]));
        if (round === 'second' && !isOpen && votes.every(({ second }) => second === null)) return [];
        const name = round === 'first' ? m.discuss_first() : m.discuss_second();
        const heading = questions.length === 1 ? name : m.answers_vote_column({ number: i + 1, round: name });
        return { heading, question, picks, isOpen };
      }),
    ),
  );

  function cellsOf(student: Student): readonly AnswerCell[] {
    return columns.map(({ question, picks, isOpen }) => {
      const option = picks.get(records.get(student)) ?? null;
      if (option === null) return { state: isOpen ? 'working' : 'blank' };
      return { state: option === question.key ? 'right' : 'wrong', letter: optionLabel(protocols, question, option) };
    });
  }

  const rows = $derived(answerRowsOf(students, cellsOf, { showsAnswers, shuffle: hidden.names ? shuffle : null }));
  let cell = $state.raw<{ readonly student: Student; readonly column: number } | null>(null);
  const row = $derived(rows.find(({ student }) => student === cell?.student));
  const column = $derived(columns[cell?.column ?? -1]);
</script>

<AnswerGrid
  label={m.answers_votes_grid()}
  headings={columns.map(({ heading }) => heading)}
  {rows}
  {showsAnswers}
  oncell={(student: Student, index: number) => (cell = { student, column: index })}
/>
{#if row !== undefined && column !== undefined}
  <AnswerDialog
    name={row.name}
    heading={column.heading}
    asked={{ question: column.question, answer: column.picks.get(records.get(row.student)) ?? null }}
    bind:showsAnswers
    onclose={() => (cell = null)}
  />
{/if}
