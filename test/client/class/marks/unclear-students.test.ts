/** The list of students who may be somebody else, and the exports and sendings that stop at it. */
import { cleanup, fireEvent, render, screen, waitFor, within } from '../../support/render.ts';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { setHiddenOnScreen } from '#client/class/base/hidden.svelte.ts';
import AttemptsDownload from '#client/class/marks/exports/AttemptsDownload.svelte';
import ConflictCard from '#client/class/marks/cell/ConflictCard.svelte';
import DashboardNotices from '#client/class/whole/dashboard/DashboardNotices.svelte';
import MarksTab from '#client/class/whole/dashboard/MarksTab.svelte';
import * as files from '#client/platform/browser/save-file.ts';
import { refused } from '#shared/wire/refusal.ts';
import { dashboardView, fakeAddress, fakeModel } from '../../support/dashboard.ts';
import { settled } from '../../support/fake-socket.ts';
import { bookOf, homework, meeting, pair, row } from '../../support/gradebook.ts';

afterEach(() => {
  cleanup();
  setHiddenOnScreen('names', false);
  vi.restoreAllMocks();
});

const enrolled = (name, rest = {}) => row(name, { id: `${name.length}00`, marks: [pair(50), null], ...rest });
const stranger = (name, rest = {}) => row(name, { key: undefined, unlisted: 's9', marks: [null, pair(90)], ...rest });
const fit = (name, mustChoose = false) => ({ record: `r-${name}`, mustChoose });
const entry = (name, takenBy, fits = [], rest = {}) => ({
  record: `r-${name}`,
  columns: ['homework_1'],
  fits,
  takenBy,
  ...rest,
});

const FIRST = { who: 'p1', name: 'Bob Lee', done: 5, size: 5, marks: pair(40), counts: true };
const SECOND = { who: 'p2', name: 'Bob Le', done: 4, size: 5, marks: pair(90) };
const ROWS = [
  ...['Ana Garcia', 'Bob Lee', 'Cy Oz', '王小明'].map((name) => enrolled(name)),
  ...['Ana Gracia', 'Ana Garcia (2)', 'Bob Le', 'C Oz', 'Guest', 'Xiaoming Wang'].map((name) => stranger(name)),
];
const TYPO = entry('Ana Gracia', 'merge-all', [fit('Ana Garcia')]);
const TWO_TRIES = entry('Bob Le', null, [fit('Bob Lee', true)]);
const GUEST = entry('Guest', 'keep-all-apart');
const ASSISTANT = { id: 't1', role: 'assistant', sections: null };

const press = async (name, place = screen) => fireEvent.click(await place.findByRole('button', { name }));
const region = async (name) => within(await screen.findByRole('region', { name }));

/** A class whose list loses the entries that a command is about. `heldByOthers`: a colleague's list has an entry too. */
function serve({ students = [], cells = [], rows = ROWS, tries = {}, heldByOthers = false, view: own = {} }) {
  let list = { students, cells };
  const view = dashboardView({ unclear: students.length + cells.length, ...own });
  const { model, request } = fakeModel(view);
  const isHeld = () => heldByOthers || list.students.length + list.cells.length > 0;
  const answers = {
    unclear: () => list,
    records: () => ({ records: rows }),
    gradebook: () => ({ gradebook: bookOf(rows, [meeting(1), homework(1, isHeld() && { unclear: true })]) }),
    mergeTries: () => ({ tries }),
    links: () => ({ links: rows.map(({ record }) => ({ record, link: 'secret' })) }),
    results: () => ({ attempts: [] }),
    sentGrades: () => ({ sending: null }),
    previewGrades: () => (isHeld() ? refused('unclear-students') : { preview: PREVIEW }),
  };
  request.mockImplementation((name, { command }) => {
    const isLeft = ({ record }) => ![command?.from, command?.record, ...(command?.records ?? [])].includes(record);
    if (command?.type === 'unmerge') list = { students, cells };
    else list = { students: list.students.filter(isLeft), cells: list.cells.filter(isLeft) };
    return Promise.resolve({ ok: true, ...answers[name]?.() });
  });
  const commands = () => request.mock.calls.flatMap(([, { command }]) => command ?? []);
  return { model, view, request, commands };
}

const PREVIEW = { columns: [], replaced: [], over100: [], notInCourse: [], sealed: [], newcomers: [], digest: '' };

async function openList(options) {
  const served = serve(options);
  render(DashboardNotices, served);
  await press('Review');
  await screen.findByText(/^Marks stay as they are/);
  return served;
}

describe('the list', () => {
  test('shows a student’s work, merges them with their match in one press, and undoes that in another', async () => {
    const { commands } = await openList({ students: [TYPO] });
    const ana = await region('Ana Gracia');
    ana.getByText('not on the roster · Homework 1');
    await press('Merge with Ana Garcia', ana);
    await screen.findByText('Nobody is left on the list.');
    expect(document.activeElement.textContent).toMatch('Ana Gracia is now merged with Ana Garcia.');
    await press('Undo merge');
    await region('Ana Gracia');
    expect(commands()).toEqual([
      { type: 'merge', from: 'r-Ana Gracia', into: 'r-Ana Garcia' },
      { type: 'unmerge', record: 'r-Ana Gracia' },
    ]);
  });

  test('keeps one student apart', async () => {
    const { commands } = await openList({ students: [TYPO, GUEST] });
    await press('Keep apart', await region('Guest'));
    await screen.findByText('Guest stays a separate student.');
    expect(commands()).toEqual([{ type: 'keep-apart', record: 'r-Guest' }]);
  });

  test('gives “Merge all” and “Keep all apart” the students who stand under them, and leaves the rest', async () => {
    const others = [entry('C Oz', 'merge-all', [fit('Cy Oz')]), entry('Xiaoming Wang', 'keep-all-apart')];
    const { commands } = await openList({ students: [TYPO, TWO_TRIES, GUEST, ...others] });
    await press('Merge all', within(screen.getByRole('group', { name: 'Likely matches' })));
    await screen.findByText('Merged with their matches.');
    await press('Keep all apart', within(screen.getByRole('group', { name: 'No clear match' })));
    await screen.findByText('They stay separate students.');
    expect(commands()).toEqual([
      { type: 'merge-all', records: ['r-Ana Gracia', 'r-C Oz'] },
      { type: 'keep-all-apart', records: ['r-Guest', 'r-Xiaoming Wang'] },
    ]);
    expect(screen.getAllByRole('heading', { level: 3 }).map(({ textContent }) => textContent)).toEqual(['Bob Le']);
  });

  test('merges a student with somebody who is found by search', async () => {
    const { commands } = await openList({ students: [entry('Xiaoming Wang', 'keep-all-apart')] });
    await press('Merge with…');
    await fireEvent.input(await screen.findByRole('searchbox'), { target: { value: '小明' } });
    expect(screen.queryByRole('button', { name: /^Bob/ })).toBeNull();
    await press(/^王小明/);
    await settled();
    await press('Merge');
    await screen.findByText('Xiaoming Wang is now merged with 王小明.');
    expect(commands()).toEqual([{ type: 'merge', from: 'r-Xiaoming Wang', into: 'r-王小明', counts: [] }]);
  });

  test('doesn’t merge two tries until one is chosen, and warns of an override that the merge overrules', async () => {
    const overrides = { 'Bob Lee': 70, 'Bob Le': 95 };
    const rows = ROWS.map((one) => ({ ...one, adjustments: { meeting_1: { understanding: overrides[one.name] } } }));
    const tries = { homework_1: { entries: [FIRST, SECOND] } };
    const { commands } = await openList({ students: [TWO_TRIES], rows, tries });
    await press('Merge with Bob Lee');
    const choice = within(await screen.findByRole('group', { name: 'Homework 1: which try counts?' }));
    expect(choice.queryByRole('radio', { checked: true })).toBeNull();
    screen.getByText('Meeting 1, Understanding: the override of 70 will count, and 95 won’t.');
    await press('Merge');
    expect(commands()).toEqual([]);
    await fireEvent.click(choice.getByRole('radio', { description: '4 of 5 done · Understanding 90' }));
    await press('Merge');
    const counts = [{ column: 'homework_1', who: 'p2' }];
    expect(commands()).toEqual([{ type: 'merge', from: 'r-Bob Le', into: 'r-Bob Lee', counts }]);
  });

  test('asks which try counts if a second one has appeared since the list was fetched', async () => {
    const { request } = await openList({ students: [TYPO], tries: { homework_1: { entries: [FIRST, SECOND] } } });
    request.mockResolvedValueOnce(refused('two-tries'));
    await press('Merge with Ana Garcia');
    expect(await screen.findAllByRole('radio')).toHaveLength(2);
  });

  test('says that work was disowned, and doesn’t suggest giving it back', async () => {
    const disowned = entry('Ana Garcia (2)', 'keep-all-apart', [fit('Ana Garcia')], { disowned: true });
    await openList({ students: [disowned] });
    const work = await region('Ana Garcia (2)');
    work.getByText('Ana Garcia says that this work isn’t theirs.');
    expect(work.getAllByRole('button').map(({ textContent }) => textContent.trim())).toEqual([
      'Merge with…',
      'Keep apart',
    ]);
  });

  test('offers a numbered namesake the link of the name’s first user, who may be an impostor', async () => {
    await openList({ students: [entry('Ana Garcia (2)', 'merge-all', [fit('Ana Garcia')])] });
    await press('Show personal link');
    expect(await screen.findByRole('img', { name: 'QR code that signs in as Ana Garcia' })).toBeTruthy();
  });

  test('has a notice that stays closed until the list grows', async () => {
    const { model, view } = serve({ students: [TYPO, GUEST] });
    const { rerender } = render(DashboardNotices, { model, view });
    await fireEvent.click(screen.getAllByRole('button').at(-1));
    await rerender({ view: { ...view, unclear: 1 } });
    expect(screen.queryByRole('button')).toBeNull();
    await rerender({ view: { ...view, unclear: 2 } });
    screen.getByText('2 students may be somebody else.');
  });
});

describe('a cell with tries', () => {
  const CELL = { record: 'r-Bob Lee', column: 'homework_1' };
  const bob = (conflict) => enrolled('Bob Lee', { conflicts: { homework_1: conflict } });
  const flagged = (entries) => ({ cells: [CELL], rows: [bob({ flagged: true, entries })] });

  test.each([
    ['Keep this try', [FIRST, SECOND], { seen: ['p1', 'p2'], counts: 'p1' }],
    ['Count this try instead', [FIRST, SECOND], { seen: ['p1', 'p2'], counts: 'p2' }],
    ['Confirm', [SECOND], { seen: ['p2'], counts: 'p2' }],
  ])('is taken off the list by “%s”', async (name, entries, settlement) => {
    const { commands } = await openList(flagged(entries));
    await press(name, await region('Bob Lee: Homework 1'));
    await screen.findByText('Nobody is left on the list.');
    expect(commands()).toEqual([{ type: 'settle', ...CELL, ...settlement }]);
  });

  test('shows a refusal if another try has come meanwhile', async () => {
    const { request } = await openList(flagged([FIRST, SECOND]));
    request.mockResolvedValueOnce(refused('changed-meanwhile'));
    await press('Keep this try');
    expect((await screen.findByRole('alert')).textContent).toMatch(/changed/);
  });

  test('lets the instructor change a choice that was made earlier', async () => {
    const { model, commands } = serve({});
    const own = bob({ entries: [FIRST, SECOND] });
    render(ConflictCard, { model, book: bookOf([own]), row: own, column: homework(1), ondone: vi.fn() });
    expect(screen.getAllByRole('button')).toHaveLength(1);
    await press('Count this try instead');
    expect(commands()).toEqual([{ type: 'settle', ...CELL, seen: ['p1', 'p2'], counts: 'p2' }]);
  });
});

describe('the stop at the list', () => {
  const COURSE = { title: 'Distributed Systems', teachers: 0 };

  async function openMarks(options, button = 'Export grades') {
    const save = vi.spyOn(files, 'saveFile').mockReturnValue();
    const served = serve({ ...options, view: { course: COURSE, ...options.view } });
    render(MarksTab, { ...served, address: fakeAddress() });
    await press(button);
    return save;
  }

  test('holds an export until the list is done, and then goes on with it', async () => {
    const save = await openMarks({ students: [TYPO] });
    await press('Download CSV');
    await press('Merge with Ana Garcia');
    await screen.findByRole('button', { name: 'Continue the export' });
    expect(save).not.toHaveBeenCalled();
    await press('Continue the export');
    await waitFor(() => expect(save).toHaveBeenCalledOnce());
  });

  test.each([
    ['Moodle', 'passes', 1],
    ['Spreadsheet', 'is held, because it has the average', 0],
  ])('without the column in question, a file for %s %s', async (format, _, saved) => {
    const save = await openMarks({ students: [TYPO] });
    await fireEvent.click(screen.getByRole('radio', { name: format }));
    await fireEvent.click(screen.getByRole('checkbox', { name: 'Homework 1' }));
    await press('Download CSV');
    await settled();
    expect(save).toHaveBeenCalledTimes(saved);
    expect(screen.getAllByRole('dialog')).toHaveLength(2 - saved);
  });

  test('leaves out the students whose work is in other columns', async () => {
    await openMarks({ students: [TYPO, { ...GUEST, columns: ['meeting_2'] }] });
    await press('Download CSV');
    await region('Ana Gracia');
    expect(screen.queryByRole('region', { name: 'Guest' })).toBeNull();
  });

  test('holds the file of a lesson’s attempts', async () => {
    const save = vi.spyOn(files, 'saveFile').mockReturnValue();
    render(AttemptsDownload, { ...serve({ students: [GUEST] }), assignment: { assignment: 1 } });
    await press(/CSV/);
    await press('Keep apart');
    expect(save).not.toHaveBeenCalled();
    await press('Continue the export');
    await waitFor(() => expect(save).toHaveBeenCalledOnce());
  });

  test('holds Send grades until the list is done, and then shows what would be sent', async () => {
    await openMarks({ students: [GUEST] }, 'Send grades');
    await screen.findByText(/^Before you send grades/);
    await press('Keep apart');
    await press('Continue to Send grades');
    expect(await screen.findByText('The course has every mark that can be sent.')).toBeTruthy();
  });

  test.each(['assistant', 'marker'])(
    'tells a colleague with the role “%s” and an empty list that somebody else has to go through it',
    async (role) => {
      const save = await openMarks({ heldByOthers: true, view: { you: { ...ASSISTANT, role } } });
      await press('Download CSV');
      await screen.findByText(/Ask an instructor to go through that list/);
      expect(screen.queryByRole('button', { name: /^Continue/ })).toBeNull();
      expect(save).not.toHaveBeenCalled();
    },
  );

  test('names nobody while names are hidden, and nor does the export behind it', async () => {
    setHiddenOnScreen('names', true);
    await openMarks({ students: [TYPO] });
    await fireEvent.click(screen.getByRole('radio', { name: 'Moodle' }));
    screen.getByText('Left out because they aren’t on the roster: 6 students');
    await press('Download CSV');
    await screen.findByText(/^Before you export/);
    expect(document.body.innerHTML).not.toMatch(/Ana G/);
    await press('Show names', within(screen.getByRole('dialog', { name: 'Students who may be somebody else' })));
    await region('Ana Gracia');
  });
});
