import { cleanup, fireEvent, render, screen, within, waitFor } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import GradeBook from '../../client/dashboard/results/GradeBook.svelte';
import { marksOf } from '../../shared/class/marks.ts';
import type { Evidence } from '../../shared/class/evidence.ts';
import { NO_CLASS } from '../../shared/class/state.ts';
import { workView } from '../../shared/wire/marks-view.ts';
import type { DeskView, PlayedGame } from '../../shared/wire/class-view.ts';
import { begin, end, saved } from './support/sessions-board.ts';
import { deskView, fakeModel, ROOM, student } from './support/dashboard.ts';
import { rollOf } from '../../client/words/identities.ts';
import { classRows } from '../../client/dashboard/results/grade-rows.ts';

afterEach(end);

const game = (session: string, rest: Partial<PlayedGame> = {}): PlayedGame => ({
  ...{ round: 1, room: ROOM, session, at: null, lesson: null, gone: false },
  ...rest,
});
const VIEW = deskView({
  roster: [
    { name: 'Ann', id: '0012', email: null, username: null },
    { name: 'Zoe', id: '0014', email: null, username: null },
  ],
  students: [student('s1', 'Ann'), student('s2', 'Bob')],
  played: [game('a'), game('b'), game('c', { gone: true }), game('d', { assignment: 1 }), game('e')],
});
const activity = (who: string, acted: boolean) => ({ student: who, acted, broken: 0, lasted: 60_000 });

const proposal = (rule: 'O3' | null): Evidence => ({
  ...{ concept: 'choosing', right: rule === null, helped: false },
  source: {
    ...{ kind: 'move', session: 'c', seq: 9, seat: 'P1', decision: 'move 3', rule, stopped: rule !== null },
    command: { type: 'accept', to: ['A1'], n: 1, value: '06:00' },
  },
});
const ANN = { evidence: [proposal(null), proposal('O3')], activities: { ticket: true } };

async function open(view: DeskView = VIEW, legacy = false) {
  begin();
  const { model, request } = fakeModel(view);
  const answers: Record<string, object> = {
    deeds: { games: { a: [activity('s1', true), activity('s2', false), activity('s9', true)], b: null } },
    marks: { marks: { s1: marksOf(ANN) }, legacy, sessions: ['a', 'b', 'e'] },
    evidence: workView({ ...NO_CLASS, portfolio: new Map([['meeting 1', new Map([['s1', ANN]])]]) }, { meeting: 1 }, 's1'),
  };
  request.mockImplementation((name: string) => Promise.resolve({ ok: true, ...answers[name] }));
  render(GradeBook, { model, view });
  await waitFor(() => screen.getByText('Made no moves'));
  return request;
}

const cells = () =>
  within(screen.getByRole('table'))
    .getAllByRole('row')
    .map((row) => [...row.children].map((cell) => cell.textContent.replaceAll(/\s+/g, ' ').trim()));

async function moodleFile(): Promise<string | undefined> {
  await fireEvent.click(screen.getByRole('button', { name: /^For Moodle/ }));
  return saved[0]?.blob.text();
}

test('each student has both marks and a cell for each concept, which opens the moves of a deleted game', async () => {
  await open();
  expect(cells()).toEqual([
    ['Student', 'Understanding', 'Participation', 'Picking the time'],
    ['Ann 0012', '33', '100', '1/2'],
    ['Bob not on the roster', 'Made no moves'],
    ['Zoe 0014', 'Absent'],
  ]);
  await fireEvent.click(screen.getByRole('button', { name: 'Ann, Picking the time: 1 of 2 right, weakest concept' }));
  expect(await screen.findByText(/The referee objected to this move \(rule O3\)/)).toBeTruthy();
  expect(screen.getAllByText('As officer 1, wrote “accept #1, 06:00”.')).toHaveLength(2);
});

test('one press assigns practice on the weakest concept', async () => {
  const { model, request, taught } = fakeModel(VIEW);
  request.mockResolvedValue({ ok: true, marks: { s1: marksOf(ANN) }, legacy: false, sessions: [] });
  render(GradeBook, { model, view: VIEW });
  await fireEvent.click(await screen.findByRole('button', { name: 'Assign practice: Picking the time' }));
  await screen.findByText(/^Assigned to the class/);
  expect(taught).toContainEqual({
    ...{ type: 'assign', title: 'Practice: Picking the time', until: null },
    task: { kind: 'questions', concepts: ['choosing'], count: 6 },
  });
});

test('the grade is the mark that the instructor picked', async () => {
  await open({ ...VIEW, marking: { ...VIEW.marking, gradeBy: 'participation' } });
  expect(await moodleFile()).toContain('0012,100');
});

test('a grade that an earlier release gave stays', async () => {
  await open(VIEW, true);
  expect(cells()[1]).toEqual(['Ann 0012', '100', '33', '100', '1/2']);
  expect(await moodleFile()).toContain('0012,100');
  expect(screen.queryByRole('radiogroup')).toBeNull();
});

test('what does not count is said: games that cannot be read, and whoever has left', async () => {
  await open(VIEW, true);
  expect(screen.getByText(/^The grades leave out what couldn’t be read/)).toBeTruthy();
  expect(screen.getByText(/^1 student has left the class, .* removed\.$/)).toBeTruthy();
});

test('while not all is known that counts, no file is saved', async () => {
  begin();
  const { model, request } = fakeModel(VIEW);
  request.mockResolvedValue({ ok: false, code: 'not-instructor', params: {} });
  render(GradeBook, { model, view: VIEW });
  await screen.findByRole('alert');
  for (const button of screen.getAllByRole<HTMLButtonElement>('button', { name: /^(For|As) / }))
    expect(button.disabled).toBe(true);
});

test('the file for Moodle leaves out who has no id, and the page names them', async () => {
  await open();
  expect(screen.getByText(/^Not on the roster: Bob\. .* will get 0/)).toBeTruthy();
  expect(screen.queryByText(/The Moodle file leaves out/)).toBeNull();
  await fireEvent.click(screen.getByRole('button', { name: /^For Moodle/ }));
  expect(saved[0]?.name).toBe('three-armies-K7Q4MX-moodle.csv');
  expect(await saved[0]?.blob.text()).toBe('ID number,Three Armies K7Q4MX\r\n0012,33\r\n0014,0');
});

test('without any id there is nothing for Moodle, and the page says what it takes', async () => {
  await open({ ...VIEW, roster: [] });
  expect(screen.queryByRole('button', { name: /^For Moodle/ })).toBeNull();
  expect(screen.getByText(/Upload a roster that includes one of these/)).toBeTruthy();
  cleanup();
});

test('the instructor says who of the roster a student is', async () => {
  const request = await open();
  const form = within(screen.getByRole('form', { name: 'Bob' }));
  expect(form.getAllByRole('option').map((one) => one.textContent)).toEqual(['Match to…', 'Zoe · 0014']);
  await fireEvent.change(form.getByRole('combobox'), { target: { value: 'id:0014' } });
  await fireEvent.click(form.getByRole('button'));
  expect(request).toHaveBeenLastCalledWith('nameStudent', { student: 's2', name: 'Zoe', key: 'id:0014' });
});

test.each([
  [['Jose Late', '00126', 'lukasz'], []],
  [['Late, Jose', '王 伟'], []],
  [['Le'], ['Le']],
  [['Jose Late', 'José Late', 'Lê'], ['Jose Late']],
])(
  'a name without accents or in another order, or an id, finds its line where only one fits: %j',
  (typed, unlisted) => {
    const names = ['José Late', 'Dana', 'Łukasz', 'Lê', 'Lệ', '王伟'];
    const roster = names.map((name, i) => ({ name, id: `0012${5 + i}`, email: null, username: null }));
    const rows = classRows({ roster, students: typed.map((name, i) => student(`s${i}`, name)), asks: [] }, []);
    expect(rows.filter(({ id }) => id === null).map(({ name }) => name)).toEqual(unlisted);
    expect(rows.filter(({ grade }) => grade.standing !== 'absent')).toHaveLength(typed.length);
  },
);

test('the Moodle steps use the labels of the import form, and include the grade column', async () => {
  await open();
  const steps = screen.getByText(/^In Moodle/).textContent;
  expect(steps).toContain('set both “Map from” and “Map to” to “ID number”');
  expect(steps).toContain('set “Three Armies K7Q4MX” to “New grade item”');
});

test('the roll shows who has joined, and tells namesakes apart', () => {
  const roster = ['Ann', 'Li', 'Li'].map((name, i) => ({ name, id: `${i}`, email: null, username: null }));
  const students = [student('s1', 'ANN'), { ...student('s2', 'Li'), key: 'id:2' }, student('s3', 'Dua')];
  expect(rollOf({ roster, students }).map((one) => [one.label, one.student?.student])).toEqual([
    ['Ann', 's1'],
    ['Li · 1', undefined],
    ['Li · 2', 's2'],
  ]);
});
