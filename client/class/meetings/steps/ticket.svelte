<script lang="ts" module>
  import { QUESTION_LIMITS, type OwnQuestion } from '#shared/class/base/questions.ts';
  import { conceptsOf } from '#shared/learning/questions/concepts.ts';
  import ConceptChoice from '../../evidence/ConceptChoice.svelte';
  import { isAnsweredCell } from '../../evidence/grids/answer-rows.ts';
  import { watchTicket } from './ticket/ticket-results.svelte.ts';
  import TicketGrid from './ticket/TicketGrid.svelte';
  import type { Lecture } from '../../base/protocol-parts.ts';
  import { formatMinutes } from '../step-times.ts';
  import { m } from '#messages';
  import QuestionList from '#client/learning/questions/QuestionList.svelte';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import { firstLine } from '#client/ui/words/first-line.ts';
  import type { StepPanelProps, EditorProps, ProjectorProps, StepInfo } from './step-views.ts';
  import { sentences } from '#client/ui/words/text.ts';
  import AnswerSwitches from '../../evidence/AnswerSwitches.svelte';
  import StepLayout from '../rooms/StepLayout.svelte';
  import { dashboardPanels } from './panels.ts';

  export const info: StepInfo<'ticket'> = {
    about: m.plan_about_ticket,
    summary({ concepts, questions: { length: count } = [] }) {
      if (count > 0)
        return concepts?.length === 0 ? m.plan_ticket_own({ count }) : m.own_question_ticket_summary({ count });
      return concepts?.length ? concepts.map(conceptWords).join(m.list_comma()) : m.plan_ticket_words();
    },
    outline: ({ questions = [] }) => questions.map(({ text }) => firstLine(text)),
    material: ({ questions = [] }) => questions,
    blank: () => ({ kind: 'ticket', minutes: 6 }),
    notes: () => ({ goal: m.notes_ticket_goal, say: m.notes_ticket_say, tip: m.notes_ticket_tip }),
    start: m.plan_next_ticket,
    nextWarning: ({ view: { ticket, counting } }) =>
      ticket.finished < ticket.students
        ? sentences([
            m.plan_next_unfinished({ count: ticket.students - ticket.finished }),
            counting?.counts === true && m.plan_next_costs(),
          ])
        : '',
    backWarning: ({ view: { ticket } }) => (ticket.finished + ticket.finishing > 0 ? m.ticket_back() : ''),
  };

  export { projector, editor, termsTable };
</script>

<script lang="ts">
  let { model, view, onroom }: StepPanelProps<'ticket'> = $props();

  const { MostMissed } = dashboardPanels();
  // svelte-ignore state_referenced_locally (a dashboard keeps its model)
  const results = watchTicket(model, () => view);
  const { finished, students } = $derived(view.ticket);
  const notBegun = $derived(results.rows.filter(({ cells }) => cells.length > 0 && !cells.some(isAnsweredCell)).length);
</script>

<StepLayout {model} {view} {onroom} isDiscreet={!results.choices.showsAnswers}>
  {#snippet actions()}<AnswerSwitches bind:showsAnswers={results.choices.showsAnswers} />{/snippet}
  {#snippet status()}
    <span class={['chip', { 'soft-good': finished > 0 && finished === students }]}>
      {m.quiz_finished({ count: finished, all: students })}
    </span>
    {#if notBegun > 0}<span class="chip">{m.answers_not_begun({ count: notBegun })}</span>{/if}
  {/snippet}
  {#snippet aside()}<MostMissed {model} {view} {results} />{/snippet}
  <TicketGrid {model} {results} />
</StepLayout>

{#snippet projector({ view: { ticket }, protocol, left }: Omit<ProjectorProps<'ticket'>, 'step'>)}
  <div class="ticket">
    <div class="task on-valley">
      <h1>{m.plan_ticket()}</h1>
      {#if left !== null && left > 0}<p class="clock" role="timer">{formatMinutes(left)}</p>{/if}
      <p>{m.wall_ticket()}</p>
      <p class="bold" role="status">{m.quiz_finished({ count: ticket.finished, all: ticket.students })}</p>
    </div>
    {#if protocol.lecture}<div class="terms">{@render termsTable(protocol.lecture)}</div>{/if}
  </div>
{/snippet}

{#snippet termsTable({ terms }: Lecture)}
  <table>
    <thead>
      <tr>
        <th scope="col">{m.glossary_army()}</th>
        <th scope="col">{terms.heading()}</th>
      </tr>
    </thead>
    <tbody>
      {#each terms.rows as [story, textbook] (story)}
        <tr>
          <td>{story()}</td>
          <td><b>{textbook()}</b></td>
        </tr>
      {/each}
    </tbody>
  </table>
{/snippet}

<!-- svelte-ignore const_tag_deprecated (svelte-check can't export a snippet that uses $derived) -->
{#snippet editor({ view, protocol, step, checked, onchange }: EditorProps<'ticket'>)}
  {@const { fixed } = view.ticket}
  {@const all = conceptsOf(protocol.outline)}
  {@const { concepts = all, ...rest } = step}
  <ConceptChoice
    among={all}
    bind:chosen={
      () => [...concepts], (chosen) => onchange(chosen.length === all.length ? rest : { ...rest, concepts: chosen })
    }
  />
  {#if concepts.length === 0}<p class="small" role="status">{m.plan_ticket_only_own()}</p>{/if}
  <p class={fixed ? 'bold' : 'muted small'}>{fixed ? m.own_question_ticket_fixed() : m.own_question_ticket_hint()}</p>
  <QuestionList
    questions={step.questions ?? []}
    of={view.settings.room}
    {checked}
    most={QUESTION_LIMITS.inTicket}
    onchange={(questions: readonly OwnQuestion[]) => onchange({ ...step, questions })}
  />
{/snippet}

<style>
  .ticket {
    display: grid;
    grid-template-columns: minmax(0, 5fr) minmax(0, 7fr);
    min-height: 0;
  }
  .task,
  .terms {
    display: grid;
    align-content: center;
    gap: 2vh;
    padding: 2vh 4vw;
  }
  .task {
    font-size: 4vh;
    text-align: center;
  }
  h1 {
    font: 700 7vh / 1.2 var(--font-display);
  }
  .clock {
    color: var(--lantern);
    font: 700 min(18vh, 11vw) / 1 var(--font-display);
    font-variant-numeric: tabular-nums lining-nums;
  }
  table {
    border-collapse: collapse;
    font-size: min(3.5vh, 1.7vw);
    line-height: 1.25;
  }
  th {
    color: var(--ink-2);
    font: 400 1em / 1.25 var(--font-body);
    text-align: start;
  }
  th,
  td {
    padding: 1.2vh 0.6em;
    border-bottom: 1px solid var(--edge);
  }
</style>
