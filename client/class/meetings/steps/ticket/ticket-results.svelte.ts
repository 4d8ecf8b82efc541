/** The current meeting's exit ticket as the dashboard shows it. It is kept current while the calling component is mounted. */
import { TICKET_CELLS, type TicketColumn } from '#shared/class/meetings/ticket/ticket-answers.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { m } from '#messages';
import { LiveQuery } from '#client/class/base/fetched.svelte.ts';
import { conceptWords } from '#client/ui/words/by-id.ts';
import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
import { hidden } from '#client/class/base/hidden.svelte.ts';
import { mostMissedColumn, answerRowsOf, type AnswerCell } from '#client/class/evidence/grids/answer-rows.ts';

const CELLS = new Map(Object.entries(TICKET_CELLS).map(([state, code]) => [code as string, { state } as AnswerCell]));
const BLANK: AnswerCell = { state: 'blank' };

/** A larger class's grid changes all the time, so it is fetched less often. */
const PAUSE_MS = { least: 1000, perStudent: 15 };

function headingOf(column: TicketColumn): string {
  if ('own' in column) return m.answers_own({ number: column.own + 1 });
  const concept = conceptWords(column.concept);
  return column.nth === 1 ? concept : m.answers_again({ concept, nth: column.nth });
}

export type TicketResults = ReturnType<typeof watchTicket>;

export function watchTicket(model: ClassModel, viewOf: () => DashboardView) {
  const view = $derived(viewOf());
  const shuffle = String(Math.random());
  const choices = $state({ showsAnswers: false, column: null as number | null });

  function changes(): string | null {
    const { marking, records, students, agenda, ticket } = view;
    if (model.status.state !== 'online') return null;
    return [
      marking.changes,
      records.changes,
      students.length,
      agenda.steps[agenda.at]?.minutes,
      ticket.own.length,
    ].join();
  }
  const fetched = new LiveQuery(() => model.request('ticketAnswers', {}), changes, {
    pause: ({ rows }) => Math.max(PAUSE_MS.least, PAUSE_MS.perStudent * Object.keys(rows).length),
  });

  const columns = $derived(fetched.answer?.columns ?? []);
  const headings = $derived(columns.map(headingOf));
  const rows = $derived(
    answerRowsOf(
      view.students,
      (student) => columns.map((_, i) => CELLS.get(fetched.answer?.rows[student]?.[i] ?? '') ?? BLANK),
      {
        showsAnswers: choices.showsAnswers,
        shuffle: hidden.names ? shuffle : null,
      },
    ),
  );
  const worst = $derived(mostMissedColumn(rows));

  return {
    fetched,
    choices,
    get columns() {
      return columns;
    },
    get headings() {
      return headings;
    },
    get rows() {
      return rows;
    },
    get worst() {
      return worst;
    },
    get selected() {
      return choices.showsAnswers ? (choices.column ?? worst) : null;
    },
  };
}
