import { paxos } from '#shared/protocols/paxos/index.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { fireEvent, render, screen, waitFor, within } from '../../support/render.ts';
import { afterEach, describe, expect, test, vi } from 'vitest';
import MarksTab from '#client/class/whole/dashboard/MarksTab.svelte';
import { setHiddenOnScreen } from '#client/class/base/hidden.svelte.ts';
import AssignDialog from '#client/class/homework/assign/AssignDialog.svelte';
import { parseRoster } from '#client/class/people/roster/roster.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { conceptWords } from '#client/ui/words/by-id.ts';
import { keyOwnQuestion } from '#shared/class/base/questions.ts';
import type { Evidence } from '#shared/class/evidence/evidence.ts';
import { marksOf, attemptOutcomeOf } from '#shared/class/evidence/work-marks.ts';
import { dashboardView, fakeAddress, fakeModel } from '../../support/dashboard.ts';
import { bookOf, homework, meeting, pair, row, TERM } from '../../support/gradebook.ts';
import { begin, end, press, saved } from '../../support/sessions-board.ts';

afterEach(end);

const proposal = (rule: 'O3' | null): Evidence => ({
  concept: 'choosing',
  right: rule === null,
  helped: false,
  source: {
    kind: 'move',
    session: 'c',
    seq: 9,
    seat: 'P1',
    decision: 'move 3',
    rule,
    stopped: rule !== null,
    command: { type: 'accept', to: ['A1'], n: 1, value: '06:00' },
  },
});
const ANN = { evidence: [proposal(null), proposal('O3')], activities: { ticket: true } };

const ANNS_MARKS = { ...marksOf(PROTOCOLS, ANN), weakest: ['choosing'] };
const ANNS_EVIDENCE = ANN.evidence.map((one) => ({ ...one, outcome: attemptOutcomeOf(one), misconception: null }));
const WEAK = { standing: 'needs-work', right: 0, missed: 2, uncleared: 2, rule: 'O3' };
const SOUND = { standing: 'understood', right: 3, missed: 0, uncleared: 0 };
const STANDINGS = {
  'r-Ann': { choosing: WEAK, promising: SOUND },
  'r-Bob': { choosing: WEAK, promising: WEAK },
  'r-Cy': { choosing: SOUND },
};

async function open(gradebook = TERM, rest = {}) {
  begin();
  const view = dashboardView(rest);
  const { model, request, taught } = fakeModel(view);
  const answers: Record<string, object> = {
    gradebook: { gradebook },
    marks: {
      marks: { s1: ANNS_MARKS },
      counted: { 'r-Ann': 's1' },
      legacy: false,
      sessions: [],
    },
    standings: { standings: STANDINGS, week: 1 },
    records: { records: gradebook.rows },
    links: { links: [] },
    evidence: {
      marks: ANNS_MARKS,
      evidence: ANNS_EVIDENCE,
    },
    studentWork: {
      history: [],
      standings: STANDINGS['r-Ann'],
      work: [{ scope: { meeting: 1 }, evidence: ANNS_EVIDENCE }],
    },
  };
  request.mockImplementation((name: string) => Promise.resolve({ ok: true, ...answers[name] }));
  const address = fakeAddress();
  const { rerender, unmount } = render(MarksTab, { model, view, address });
  await vi.waitFor(() => screen.getByRole('grid'));
  const sent = (name: string) => request.mock.calls.filter(([one]) => one === name).map(([, payload]) => payload);
  const change = (changes: number) => rerender({ view: { ...view, marking: { ...view.marking, changes } } });
  return { answers, sent, taught, change, unmount, model, address };
}

const NAMES = 'Student by family name';
const lines = () => [...screen.getByRole<HTMLTableElement>('grid').rows].toSpliced(1, 1);
const texts = (line: HTMLTableRowElement) =>
  [...line.cells].map((cell) => cell.textContent.replaceAll(/\s+/g, ' ').trim());
/** Each column's median, and the words below its histogram. */
const spreads = () =>
  texts(screen.getByRole<HTMLTableElement>('grid').rows[1]).map((text) => text.replace(/^median (\S+) 0100/, '$1:'));
const table = () => lines().map(texts);
const AVERAGE = expect.stringMatching(/^Average of \d columns?$/);
const at = (line: number, column: number) => lines()[line]?.cells[column]?.querySelector('button') as HTMLElement;
const type = (label: RegExp | string, value: string) =>
  fireEvent.input(screen.getByLabelText(label), { target: { value } });
const tick = (label: RegExp | string) => fireEvent.click(screen.getByLabelText(label));

test('a student’s section is beside their name, and can be searched for', async () => {
  await open(bookOf([row('Ann', { section: 'Lab A' }), row('Cy', { section: 'Lab B' })]));
  expect(table().map(([name]) => name)).toEqual([NAMES, 'Ann Lab A', 'Cy Lab B']);
  await type('Find a student', 'lab a');
  expect(table().map(([name]) => name)).toEqual([NAMES, 'Ann Lab A']);
});

test('cells show a number if they count and a status if they don’t, and a filter doesn’t change the spreads', async () => {
  await open();
  expect(table()).toEqual([
    [NAMES, AVERAGE, 'Meeting 1', 'Meeting 2', 'Meeting 3', expect.stringMatching(/^Homework 1 \d+ questions$/)],
    ['Ann', '85', '90 was 33 · note', 'Excused', 'No mark', '80'],
    ['Bob not on the roster', '0', '0 Incomplete', '0 Absent', 'No mark', 'Begun'],
    ['Cy not on the roster', '0', '0 Incomplete', '0 Absent', 'No mark', 'Begun'],
    ['Zoe', '0', '0 Absent', '0 Absent', 'No mark', 'Not begun'],
  ]);
  await type('Find a student', 'ann');
  expect(spreads()).toEqual([
    'Whole class',
    '0: 4 students, mean 21',
    '0: 3 students, mean 30 1 absent',
    '–: No marks 3 absent',
    '–: No marks',
    '80: 1 student, mean 80 3 to come',
  ]);
  screen.getByRole('img', { name: '0–9: 2 students, 90–100: 1 student' });
});

test('a row shows its weights, and which columns are left out, so that its average can be checked', async () => {
  const lab = { kind: 'upload', id: 'upload_1', title: 'Lab', weight: 2.5, missingIsZero: true };
  const rows = [
    row('Ann', { section: 'A', marks: [pair(10), pair(60), pair(90.5)] }),
    row('Bo', { section: 'B', marks: [null, pair(70), null] }),
  ];
  await open(bookOf(rows, [meeting(1, { leftOut: true }), meeting(2), lab]), { sections: ['A', 'B'] });
  expect(table()).toEqual([
    [NAMES, AVERAGE, 'Meeting 1 not counted', 'Meeting 2', 'Lab counts × 2.5'],
    ['Ann A', '82', '(10)', '60', '90.5'],
    ['Bo B', '20', 'Absent', '70', '0 Missing'],
  ]);
});

test('each meeting is followed by its homework, and uploads come last', async () => {
  const meetings = [1, 2].map((number) => ({ key: number, number, topic: null, began: 1000 * number }));
  const lab = { kind: 'upload', id: 'upload_1', title: 'Lab', weight: 1 };
  const columns = [meeting(1), meeting(2), homework(1), homework(2), homework(3, { until: 1500 }), lab];
  const assignments = [2, 1, undefined].map((filed, i) => ({ assignment: i + 1, meeting: filed }));
  await open(bookOf([row('Ann', { marks: columns.map(() => pair(50)) })], columns), { meetings, assignments });
  expect(
    screen
      .getAllByRole('columnheader')
      .map(({ abbr }) => abbr)
      .slice(2),
  ).toEqual(['Meeting 1', 'Homework 2', 'Homework 3', 'Meeting 2', 'Homework 1', 'Lab']);
});

test('a student’s name leads to their panel on the Students tab', async () => {
  const { address } = await open();
  await press('Ann');
  expect(address.showStudents).toHaveBeenCalledExactlyOnceWith({ student: 'r-Ann' });
});

describe('while the class can see the screen', () => {
  afterEach(() => {
    setHiddenOnScreen('names', false);
    setHiddenOnScreen('outcomes', false);
  });

  test('“Hide names” numbers the rows and a cell’s dialog, until the names are shown again', async () => {
    await open();
    await press('More for the gradebook');
    await press('Hide names');
    await press(/^90/);
    expect(document.body.textContent).not.toMatch(/Ann|Bob|Zoe|0012/);
    await press('Close');
    await press('Show names');
    screen.getByRole('rowheader', { name: 'Ann' });
  });

  test('“Hide outcomes” takes the marks away, until they are shown again', async () => {
    await open();
    await press('More for the gradebook');
    await press('Hide outcomes');
    expect(screen.queryByRole('grid')).toBeNull();
    await press('Show outcomes');
    screen.getByRole('grid');
  });
});

test('switching the gradebook to participation marks leaves the averages unchanged', async () => {
  const { taught } = await open(bookOf([row('Ann', { marks: [{ understanding: 40, participation: 90 }] })]));
  await tick('Participation');
  expect(table()).toEqual([
    [NAMES, AVERAGE, 'Participation of 1 column', 'Meeting 1'],
    ['Ann', '40', '90', '90'],
  ]);
  expect(taught).toEqual([]);
});

test('a cell’s dialog shows its two marks, and leads to the work behind a need', async () => {
  const rows = [row('Ann', { section: 'A', marks: [{ understanding: 40, participation: 90 }, null] })];
  await open(bookOf(rows, [meeting(1), meeting(2)]));
  const figures = () => [...screen.getByRole('dialog').querySelectorAll('dt, dt + dd')].map((one) => one.textContent);
  await fireEvent.click(at(1, 2));
  await waitFor(() => expect(figures()).toEqual(['Understanding', '40', 'Participation', '90']));
  await fireEvent.click(await screen.findByRole('button', { name: conceptWords('choosing') }));
  const work = await screen.findByRole('dialog', { name: `Ann · ${conceptWords('choosing')}` });
  await waitFor(() => expect(work.textContent).toMatch(/Needs work · 0 of 2 right.*Meeting 1.*Wrong/s));
  await fireEvent.click(within(work).getByRole('button', { name: 'Close' }));
  expect(screen.getByRole('dialog').querySelector('details[open]')).toBeNull();
});

test('a dropped student isn’t in “Behind” or the mean', async () => {
  const none = { marks: [null, null] };
  const rows = [
    row('Ann', { marks: [pair(80, 80), pair(80, 80)] }),
    row('Gone', { ...none, unlisted: 's2', dropped: true }),
    row('Late', none),
  ];
  await open(bookOf(rows, [meeting(1), meeting(2)]));
  expect(spreads()[1]).toBe('40: 2 students, mean 40');
  await tick('Behind (1)');
  expect(
    table()
      .slice(1)
      .map(([name]) => name),
  ).toEqual(['Late']);
});

describe('a meeting that is still running', () => {
  const steps = ['arrive', 'warm-up', 'ticket', 'end'].map((kind) => ({ id: kind, kind, minutes: 3 }));
  const zero = { marks: [{ ...pair(0, 0), incomplete: true }] };
  const BOOK = bookOf([
    row('Came', { section: 'B', ...zero }),
    row('Done', { section: 'B', marks: [pair(0, 0)] }),
    row('Guest', { section: 'A', ...zero }),
    row('Late', { section: 'B', marks: [null] }),
    row('Missed', { section: 'A', marks: [null] }),
  ]);
  const viewAt = (step, { finishing = 0, elapsed = 0, ...rest } = {}) => ({
    agenda: { ...dashboardView().agenda, steps, at: step, elapsed },
    sittings: ['A', 'B'].map((section) => ({ meeting: 1, section, began: 1, held: true })),
    students: ['Came', 'Done', 'Guest'].map((name) => ({ record: `r-${name}` })),
    ticket: { ...dashboardView().ticket, finishing },
    ...rest,
  });
  const RUNNING = [
    'Meeting 1 still running',
    expect.stringMatching(/^\d+ so far$/),
    '0',
    expect.stringMatching(/^\d+ so far$/),
    'No mark',
    '0 Absent',
  ];
  const OVER = ['Meeting 1', '0 Incomplete', '0', '0 Incomplete', '0 Absent', '0 Absent'];

  test.each([
    [1, {}, RUNNING],
    [2, {}, RUNNING],
    [3, { finishing: 1 }, RUNNING.with(4, '0 Absent')],
    [3, { finishing: 1, elapsed: 3_600_000 }, OVER],
    [3, {}, OVER],
  ])('at step %i with %o, shows no 0 for a student who can still do better', async (step, rest, cells) => {
    await open(BOOK, viewAt(step, rest));
    expect(table().map((line) => line[2])).toEqual(cells);
    await press('Export grades');
    expect(screen.queryByText('Meeting 1 · B is still running.') !== null).toBe(cells !== OVER);
  });

  test('can be ended from the export dialog, which warns of running games and then shows the final marks', async () => {
    const { taught, answers, model } = await open(
      BOOK,
      viewAt(2, { finishing: 2, countables: [{ kind: 'ticket', activity: 'ticket', counts: true, countsIn: null }] }),
    );
    model.rooms.set('R', { view: { phase: 'playing' } });
    await press('Export grades');
    screen.getByText(/^Ends the games that are still running. Ends the exit ticket for 2 students/);
    await tick('Exit ticket');
    await press('End the meeting');
    expect(taught.splice(0)).toEqual([{ type: 'count-activity', activity: 'ticket', on: false }]);
    answers['gradebook'] = { gradebook: bookOf([row('Came')], [meeting(1, { topic: 'Final' })]) };
    await press('Yes, end Meeting 1 · B');
    await screen.findByText('The meeting has ended, and its marks are final.');
    expect([taught, table()[0][2]]).toEqual([
      [{ type: 'next-meeting', from: 1, recess: true }],
      expect.stringContaining('Final'),
    ]);
  });

  test('is flagged in the export dialog for another section’s assistant, who isn’t offered to end it', async () => {
    await open(BOOK, viewAt(2, { otherSection: true, you: { id: 't1', role: 'assistant', sections: ['A'] } }));
    expect(spreads()[0]).toBe('A');
    await press('Export grades');
    within(screen.getByRole('group', { name: 'Meeting 1 · B is still running.' })).getByText(
      /Only that section’s instructor/,
    );
    expect(screen.queryByRole('button', { name: 'End the meeting' })).toBeNull();
  });
});

test('the table is one tab stop with arrow-key navigation, and the filter finds names, aliases and IDs', async () => {
  await open();
  at(1, 0).focus();
  for (const key of ['ArrowRight', 'ArrowDown', 'End', 'PageDown', 'ArrowLeft'])
    await fireEvent.keyDown(document.activeElement as Element, { key });
  expect(document.activeElement).toBe(at(4, 4));
  expect([...document.querySelectorAll('table [tabindex="0"]')]).toEqual([at(4, 4)]);
  for (const text of ['ánn', 'annie', '0012']) {
    await type('Find a student', text);
    expect(table().map(([name]) => name)).toEqual([NAMES, 'Ann']);
  }
  expect(document.querySelectorAll('table [tabindex="0"]')).toHaveLength(1);
});

describe('sorting', () => {
  afterEach(() => localStorage.clear());
  const names = () =>
    table()
      .slice(1)
      .map(([name]) => name);

  test('by family name follows the roster, and guesses the last word of other names', async () => {
    const { students } = parseRoster('Name,ID\n"García López, Eva",7001\n"Hill, Al",7002\nZoe Abel Jr.,7003');
    await open(bookOf([...students.map((one) => row(one.name, one)), row('No 10'), row('No 2')]));
    await press('by family name');
    expect(names()).toEqual(['Zoe Abel Jr.', 'Eva García López', 'Al Hill', 'No 2', 'No 10']);
  });

  test('by any column works in both directions and by keyboard, with blanks last', async () => {
    const marked = (name: string, mark: number) =>
      row(name, { marks: [{ understanding: mark, participation: 100 - mark }] });
    const rows = [
      marked('Di', 9),
      marked('Bo', 80),
      marked('Cy', 9),
      row('Al', { marks: [null], pending: ['meeting_1'] }),
    ];
    await open(bookOf(rows, [meeting(1)]));
    await fireEvent.keyDown(at(0, 2), { key: 'ArrowRight' });
    await fireEvent.click(document.activeElement);
    expect(names()).toEqual(['Cy', 'Di', 'Bo', 'Al']);
    await fireEvent.click(document.activeElement);
    expect(names()).toEqual(['Bo', 'Cy', 'Di', 'Al']);
    expect(lines()[0].cells[2].getAttribute('aria-sort')).toBe('descending');
    await press('Average');
    expect(names()).toEqual(['Cy', 'Di', 'Bo', 'Al']);
    await press('Meeting 1');
    await press('Participation');
    expect(names()).toEqual(['Bo', 'Cy', 'Di', 'Al']);
  });
});

test('a large class is shown a hundred at a time, and the filter searches all of it', async () => {
  await open(
    bookOf(
      Array.from({ length: 102 }, (_, i) => row(`No ${i + 1}`)),
      [meeting(1)],
    ),
  );
  await tick('101–102');
  expect(table().map(([name]) => name)).toEqual([NAMES, 'No 101', 'No 102']);
  await type('Find a student', '77');
  expect(table().map(([name]) => name)).toEqual([NAMES, 'No 77']);
});

test('a column’s heading opens where students stood in its week, with evidence and an option to leave it out', async () => {
  const { taught, sent } = await open();
  await press('Meeting 1');
  await fireEvent.click(await screen.findByRole('button', { name: /^Ann, Picking the time: Needs work · 0 of 2/ }));
  screen.getByRole('rowheader', { name: 'Need work as of week 1' });
  const panel = within(screen.getByRole('complementary', { name: 'Ann' }));
  await panel.findByText(/wrote “accept #1, 06:00”/);
  expect(new Set(sent('standings').map(({ scope }) => scope?.meeting))).toEqual(new Set([1]));
  expect(sent('studentWork')).toEqual([{ scope: { meeting: 1 }, record: 'r-Ann' }]);
  expect(panel.queryByRole('button', { name: 'Assign practice' })).toBeNull();
  await tick('Counts towards the average');
  await press('Back to the gradebook');
  expect(taught).toEqual([{ type: 'count-column', column: 'meeting_1', on: false }]);
});

test('a meeting’s column shows the instructor’s own questions, whose keys can be corrected', async () => {
  const { answers, taught } = await open();
  const question = keyOwnQuestion(paxos.outline, { text: 'How many?', options: ['one', 'two'], answer: 0 });
  answers['marks'] = { ...answers['marks'], own: [{ question, tally: { a: 1, b: 3 } }] };
  await press('Meeting 2');
  await screen.findByText('1 of 4 right');
  await tick('two');
  await screen.findByText('3 students gain this question’s point, and 1 loses it.');
  await tick('Also accept the earlier answer');
  await screen.findByText('3 students gain this question’s point, and nobody loses it.');
  await fireEvent.click(screen.getByText('Mark everyone again'));
  expect(taught).toEqual([{ type: 'correct-key', meeting: 2, question: 0, key: 'b', keep: true, seen: ['a'] }]);
});

test('namesakes are told apart, and homework that a student wasn’t given says so', async () => {
  const rows = ['1', '2'].map((id) =>
    row('Wang Wei', { record: `r${id}`, id, marks: [null], unassigned: ['homework_1'] }),
  );
  await open(bookOf(rows, [homework(1)]));
  expect(table().slice(1)).toEqual(['1', '2'].map((id) => [`Wang Wei ${id}`, '–', 'Not assigned']));
  await fireEvent.click(screen.getAllByRole('button', { name: /Not assigned/ })[1]);
  screen.getByRole('dialog', { name: 'Wang Wei · 2: Homework 1' });
});

describe('assigning homework', () => {
  const chosen = () =>
    within(screen.getByRole('group', { name: 'Chosen students' }))
      .queryAllByRole('checkbox', { checked: true })
      .map((box) => box.parentElement?.textContent.trim());

  /** Without a button, it is the form for any homework. */
  async function openForm(button?: string) {
    const opened = await open();
    if (button === undefined) {
      const { model } = opened;
      opened.unmount();
      opened.unmount = render(AssignDialog, { model, view: model.view, onclose: vi.fn() }).unmount;
    } else {
      await press('Meeting 1');
      await fireEvent.click(await screen.findByRole('button', { name: button }));
    }
    await screen.findByRole('dialog');
    return opened;
  }

  test('practice proposes, for each concept, those who need work on it', async () => {
    const { taught } = await openForm('Assign practice');
    await press('Assign');
    const practice = [
      { concept: 'choosing', records: ['r-Ann', 'r-Bob'] },
      { concept: 'promising', records: ['r-Bob'] },
    ];
    expect(taught).toMatchObject([{ task: { concepts: ['choosing', 'promising'] }, practice, leftOut: true }]);
  });

  test('the instructor can drop a concept from practice, and change who gets another', async () => {
    const { taught } = await openForm('Assign practice');
    await fireEvent.click(screen.getByRole('checkbox', { name: conceptWords('promising') }));
    const students = within(screen.getByRole('group', { name: conceptWords('choosing'), hidden: true }));
    for (const name of ['Bob', 'Zoe · 0014']) await fireEvent.click(await students.findByLabelText(name));
    await press('Assign');
    expect(taught).toMatchObject([
      { task: { concepts: ['choosing'] }, practice: [{ concept: 'choosing', records: ['r-Ann', 'r-Zoe'] }] },
    ]);
  });

  test('the form reopens with its lesson, students and deadline', async () => {
    const { unmount } = await openForm();
    await tick('Play a game');
    const menu = screen.getByRole<HTMLSelectElement>('combobox', { name: 'Lesson' });
    // Svelte reads the choice with `:checked`, which happy-dom doesn't match on an option.
    vi.spyOn(menu, 'querySelector').mockReturnValue(menu.options[2] ?? null);
    await fireEvent.change(menu, { target: { value: menu.options[2]?.value } });
    const lesson = menu.value.split('/')[1];
    await tick('Chosen students');
    await fireEvent.click(await screen.findByLabelText('Cy'));
    await type(/^Deadline/, '2099-01-01T08:00');
    unmount();
    const { taught } = await openForm();
    await waitFor(() => expect(chosen()).toEqual(['Cy']));
    await press('Assign');
    expect(taught).toMatchObject([{ lesson, records: ['r-Cy'], until: new Date('2099-01-01T08:00').getTime() }]);
  });

  test('any homework can go to chosen students, but not to nobody', async () => {
    const { taught } = await openForm();
    await tick('Chosen students');
    await press('Assign');
    screen.getByText(/^Select at least one student/);
    await fireEvent.click(await screen.findByLabelText('Cy'));
    await press('Assign');
    expect(taught).toMatchObject([{ type: 'assign', task: { kind: 'questions' }, records: ['r-Cy'] }]);
    expect(taught[0]).not.toHaveProperty('leftOut');
  });
});

describe('a cell’s dialog', () => {
  async function adjust(line: number, column: number, edit: () => Promise<unknown>, button = 'Save') {
    const { sent } = await open();
    await fireEvent.click(at(line, column));
    await edit();
    await press(button);
    await waitFor(() => expect(sent('gradebook')).toHaveLength(2));
    const [{ command }] = sent('records');
    return command.cells.map(({ column: id, changes }) => [command.record, id, changes]);
  }

  test('sends only the changed marks, after refusing a number out of range', async () => {
    const sent = await adjust(1, 2, async () => {
      screen.getByText(/Computed: 33/);
      await type(/^Override.*Participation/, '101');
      await press('Save');
      screen.getByText(/^Enter a whole number/);
      await type(/^Override.*Participation/, '０');
      await type(/^Override.*Understanding/, '');
    });
    expect(sent).toEqual([['r-Ann', 'meeting_1', { participation: 0, understanding: null }]]);
  });

  test('rounds a fraction to a mark out of 100', async () => {
    const sent = await adjust(1, 2, () => type(/^Override.*Participation/, '2/3'));
    expect(sent).toEqual([['r-Ann', 'meeting_1', { participation: 67 }]]);
  });

  test('excuses a late student from everything that they missed', async () => {
    const sent = await adjust(4, 4, async () => {
      await tick(/^Excuse/);
      await tick('Also excuse what they missed earlier: Meeting 1, Meeting 2');
    });
    expect(sent).toEqual([3, 1, 2].map((number) => ['r-Zoe', `meeting_${number}`, { excused: true }]));
  });

  test('extends a deadline, but not to an earlier time', async () => {
    const sent = await adjust(4, 5, async () => {
      await type(/^Extend/, '2097-01-01T08:00');
      await press('Save');
      screen.getByText(/^Choose a time after the class’s deadline/);
      await type(/^Extend/, '2099-01-01T08:00');
    });
    expect(sent).toEqual([['r-Zoe', 'homework_1', { until: new Date('2099-01-01T08:00').getTime() }]]);
  });

  test('warns before it discards what was typed, and again after more typing', async () => {
    await open();
    await fireEvent.click(at(2, 5));
    screen.getAllByText(/Computed: Begun \(\d+ so far\)/);
    const escape = () => fireEvent(screen.getByRole('dialog'), new Event('cancel', { cancelable: true }));
    expect(await escape()).toBe(true);
    await type(/^Note/, 'Was ill');
    await press('Close');
    screen.getByText(/^Your changes aren’t saved yet/);
    await type(/^Override.*Participation/, '80');
    expect([await escape(), await escape()]).toEqual([false, true]);
  });

  test('clears everything, but only after a confirmation', async () => {
    expect(await adjust(1, 2, () => press('Clear all fields'), 'Yes, delete what anyone has saved here')).toMatchObject(
      [['r-Ann', 'meeting_1', { understanding: null, note: null }]],
    );
  });
});

test('the gradebook refetches after changes (throttled) and at a deadline, but only while it is visible', async () => {
  vi.useFakeTimers();
  const { sent, change, unmount } = await open({ ...TERM, staleIn: 60_000 });
  const after = async (ms: number) => (await vi.advanceTimersByTimeAsync(ms), sent('gradebook').length);
  for (const changes of [1, 2, 3]) await change(changes);
  expect([await after(0), await after(1000), await after(50_000), await after(11_000)]).toEqual([1, 2, 2, 3]);
  const hidden = vi.spyOn(document, 'hidden', 'get').mockReturnValue(true);
  await change(4);
  expect(await after(5000)).toBe(3);
  hidden.mockReturnValue(false);
  document.dispatchEvent(new Event('visibilitychange'));
  expect(await after(0)).toBe(4);
  unmount();
  expect(await after(120_000)).toBe(4);
});

describe('the export dialog', () => {
  /** The file's name without its date, and its text. */
  async function download(name = 'Download CSV') {
    const before = saved.length;
    await press(name);
    await waitFor(() => expect(saved).toHaveLength(before + 1));
    return [saved[before]?.name.replace(/-[\d-]{10}(?=\.csv$)/, ''), await saved[before]?.blob.text()];
  }

  test.each([0, 23])('a file’s name ends in the local date at %i:30', async (hour) => {
    vi.setSystemTime(new Date(2027, 2, 5, hour, 30));
    await open();
    await press('Export grades');
    await download();
    vi.useRealTimers();
    expect(saved.at(-1).name).toBe('three-armies-K7Q4MX-term-grades-understanding-2027-03-05.csv');
  });

  test('Moodle’s file has 100 for a higher mark, unless the instructor keeps it', async () => {
    await open({ ...TERM, rows: TERM.rows.map((one) => ({ ...one, marks: one.marks.with(0, pair(110, 110)) })) });
    await press('Export grades');
    await tick('Moodle');
    expect((await download())[1]).toContain('\n0014,100,');
    await tick('Keep marks above 100');
    expect((await download())[1]).toContain('\n0014,110,');
  });

  test.each(['Moodle', 'Canvas'])(
    '%s gets the term’s average instead of the columns, never beside them',
    async (lms) => {
      await open();
      await press('Export grades');
      await tick(lms);
      await tick('Only the term’s average');
      expect((await download())[1].match(/Three Armies[^,\r]*/g)).toEqual([
        'Three Armies K7Q4MX average understanding',
      ]);
    },
  );

  test('exports the current grades in the counted columns, and says who is left out', async () => {
    const { answers } = await open();
    await press('Export grades');
    await tick('Moodle');
    screen.getByText('Left out because they aren’t on the roster: Bob, Cy');
    screen.getByText(/set both “Map from” and “Map to” to “ID number”/);
    screen.getByText(/map each column to the item of the same name, every time/);
    expect(screen.queryByText(/Keep a name to update/)).toBeNull();
    await tick('Meeting 2');
    answers['gradebook'] = { gradebook: { ...TERM, rows: TERM.rows.map((one) => ({ ...one, pending: [] })) } };
    expect(await download()).toEqual([
      'three-armies-K7Q4MX-term-moodle-understanding.csv',
      'ID number,Three Armies K7Q4MX meeting 1 understanding,Three Armies K7Q4MX homework 1 understanding\r\n0014,0,0\r\n0012,90,80',
    ]);
  });

  test.each([
    ['Spreadsheet', 'grades', ',meeting_1,', ',meeting_1,'],
    ['Moodle', 'moodle', ',Three Armies K7Q4MX meeting 1 participation,', ',Three Armies K7Q4MX meeting 1,'],
    ['Canvas', 'canvas', ',Three Armies K7Q4MX meeting 1 participation,', ',Three Armies K7Q4MX meeting 1,'],
  ])(
    '%s: file and column names include the exported mark, unless the instructor opts out',
    async (format, file, ...names) => {
      const { taught } = await open();
      await press('Export grades');
      await tick(format);
      await fireEvent.click(within(screen.getByRole('dialog')).getByLabelText('Participation'));
      expect(taught).toEqual([]);
      const stem = `three-armies-K7Q4MX-term-${file}`;
      expect(await download()).toEqual([`${stem}-participation.csv`, expect.stringContaining(names[0])]);
      await tick(/out of the names$/);
      expect(screen.getByLabelText(/out of the names$/).closest('details').open).toBe(false);
      expect(await download()).toEqual([`${stem}.csv`, expect.stringContaining(names[1])]);
    },
  );

  test('a meeting’s topic is in its column heading on screen, but not in the exported file', async () => {
    await open(bookOf([row('Ann')], [{ ...meeting(1), topic: 'Leader election' }]));
    expect(table()[0][2]).toBe('Meeting 1 Leader election');
    await press('Export grades');
    expect((await download()).join()).not.toContain('Leader');
  });

  test('sorting the screen changes nothing in the file', async () => {
    await open();
    await press('Export grades');
    const before = await download();
    await press('Student');
    expect(table()[1][0]).toBe('Zoe');
    expect(await download()).toEqual(before);
  });

  test('names the namesakes whom Canvas may ask about', async () => {
    await open(bookOf(['a', 'b'].map((who) => row('Li Na', { record: who, email: `${who}@x.edu` }))));
    await press('Export grades');
    await tick('Canvas');
    screen.getByText(/“\(\?\)”.*: Li Na · a@x.edu, Li Na · b@x.edu$/);
  });

  test('students who share their only identifier are listed as left out for that reason', async () => {
    await open(bookOf(['Ann', 'Bo'].map((name) => row(name, { id: '7001' }))));
    await press('Export grades');
    await tick('Moodle');
    screen.getByText('Left out because they share an identifier: Ann · 7001, Bo · 7001');
  });

  test('a homework’s column keeps its English name on a Chinese page, or takes the homework’s title on request', async () => {
    await open();
    await press(/^Homework 1/);
    await press('Export grades');
    await tick('Canvas');
    language.choose('zh');
    await screen.findByText('下载 CSV');
    expect(await download('下载 CSV')).toEqual([
      'assignment-1-canvas-understanding.csv',
      expect.stringContaining('Section,Three Armies K7Q4MX homework 1 understanding\r'),
    ]);
    await tick(/^列名用/);
    expect((await download('下载 CSV'))[1]).toMatch(/Section,\d+ 道练习题\r/);
  });

  test('saves nothing if the current grades cannot be loaded', async () => {
    const { answers } = await open();
    await press('Export grades');
    answers['gradebook'] = { ok: false, code: 'not-instructor', params: {} };
    await press('Download CSV');
    await screen.findByText(/so nothing was downloaded/);
    expect(saved).toEqual([]);
  });

  test.each([
    [row('Ann', { key: undefined }), /^Only students on the roster are exported/],
    [row('Ann'), /Moodle needs a roster with IDs/],
  ])('explains why there is no Moodle download when the roster or its IDs are missing: %#', async (student, words) => {
    await open(bookOf([student]));
    await press('Export grades');
    await tick('Moodle');
    screen.getByText(words);
    expect(screen.queryByRole('button', { name: 'Download CSV' })).toBeNull();
  });
});

test.each([
  ['an unverified student', {}, 1],
  ['a verified student', { verified: true }, 0],
])('the note for %s says whether they will see it', async (_, fields, warnings) => {
  await open(bookOf([row('Ann', fields)]));
  await press(/^50/);
  expect(screen.queryAllByText(/^They won’t see a note until/)).toHaveLength(warnings);
});
