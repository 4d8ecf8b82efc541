/** The Students tab of a class after two weeks, with a server whose answers a test can change. */
import { render, screen, waitFor, within } from './render.ts';
import { SvelteMap } from 'svelte/reactivity';
import { expect, vi } from 'vitest';
import StudentsTab from '#client/class/whole/dashboard/students/StudentsTab.svelte';
import { marksOf } from '#shared/class/evidence/work-marks.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { dashboardView, fakeModel } from './dashboard.ts';
import { settled } from './fake-socket.ts';
import { bookOf, homework, meeting, pair, row } from './gradebook.ts';

export const weak = (uncleared = 2, rest = {}) => ({
  standing: 'needs-work',
  right: 0,
  missed: uncleared,
  uncleared,
  ...rest,
});
export const SOUND = { standing: 'understood', right: 3, missed: 0, uncleared: 0 };

const enrolled = (name: string, id: string, marks, rest = {}) =>
  row(name, { record: `r-${id}`, id, email: `${name.toLowerCase().replace(' ', '.')}@example.edu`, marks, ...rest });

/** Cy has no address and missed meeting 2. Ed needs no work, but has low marks. Flo has dropped the course. */
export const CLASS = bookOf(
  [
    enrolled('Ann Ray', '7001', [pair(90), pair(90), pair(90), pair(90)]),
    enrolled('Bob Lee', '7002', [pair(60), pair(60), pair(60, 50), pair(40, 50)], { pending: ['homework_2'] }),
    enrolled('Cy Oz', '7003', [pair(90), null, pair(90), null], { email: null, pending: ['homework_2'] }),
    enrolled('Di Ma', '7004', [null, pair(100), pair(100), pair(100)]),
    enrolled('Ed Ng', '7005', [pair(10), pair(10), pair(10), null], {
      adjusted: { homework_2: { adjustment: { excused: true }, computed: null } },
    }),
    enrolled('Flo Yu', '7006', [pair(80), null, null, null], { key: undefined, unlisted: 's6', dropped: true }),
  ],
  [meeting(1), meeting(2), homework(1), homework(2, { open: true, until: Date.UTC(2098, 0) })],
);

export const STANDINGS = {
  'r-7001': { choosing: SOUND, promising: SOUND },
  'r-7002': { choosing: weak(3, { rule: 'O3' }), promising: weak(2, { misconception: 'promise-is-final' }) },
  'r-7003': { choosing: weak(5) },
  'r-7004': { choosing: SOUND, promising: weak() },
  'r-7006': { choosing: weak() },
};

function addressAt(start) {
  const fields = new SvelteMap<string, string | null>(Object.entries(start));
  return {
    get filter() {
      return fields.get('filter') ?? null;
    },
    get student() {
      return fields.get('student') ?? null;
    },
    showStudents({ filter = null, student = null } = {}) {
      fields.set('filter', filter).set('student', student);
    },
    showStep: vi.fn(),
  };
}

/** `at` is the filter and the student in the page's address. `view` and `answers` override those of the class. */
export async function openStudents({
  book = CLASS,
  standings = STANDINGS,
  at = {},
  view: own = {},
  answers = {},
} = {}) {
  let view = dashboardView({ meeting: 3, meetings: [1, 2, 3].map(held), students: [], rooms: [], ...own });
  const { model, request, taught } = fakeModel(view);
  const replies = {
    gradebook: { gradebook: book },
    records: { records: book.rows },
    standings: { standings, week: 2 },
    studentWork: { week: 2, standings: {}, work: [], history: [] },
    evidence: { marks: { ...marksOf(PROTOCOLS), weakest: [] }, evidence: [] },
    links: { links: [] },
    ...answers,
  };
  request.mockImplementation((name: string) => Promise.resolve({ ok: true, ...replies[name] }));
  const address = addressAt(at);
  const { rerender } = render(StudentsTab, { model, view, address });
  await settled();
  const sent = (name: string) => request.mock.calls.filter(([one]) => one === name).map(([, payload]) => payload);

  /** The server now has these rows and standings. It resolves once the tab has fetched both. */
  async function change({ rows = replies.gradebook.gradebook.rows, standings = replies.standings.standings }) {
    const counts = () => ['gradebook', 'standings'].map((name) => sent(name).length);
    const expected = counts().map((count) => count + 1);
    replies.gradebook = { gradebook: { ...book, rows: [...rows] } };
    replies.records = { records: rows };
    replies.standings = { standings, week: 2 };
    view = { ...view, records: { ...view.records, changes: view.records.changes + 1 } };
    await rerender({ view });
    await waitFor(() => expect(counts()).toEqual(expected));
    await settled();
  }
  return { address, request, replies, sent, taught, change };
}

function held(number: number) {
  return { key: number, number, topic: null, protocol: 'paxos', began: null };
}

export const wordsOf = (element: Element) => element.textContent.replaceAll(/\s+/g, ' ').trim();
export const bodyRows = () => [...screen.getByRole<HTMLTableElement>('grid').querySelectorAll('tbody tr')];
export const listedNames = () => bodyRows().map((line) => wordsOf(line.querySelector('.name .name')));
export const panelOf = (name: string) => within(screen.getByRole('complementary', { name }));
