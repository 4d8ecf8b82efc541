/** The table of students: its order, filters and addresses, and who may see what in it. */
import { cleanup, fireEvent, screen, waitFor, within } from '../../support/render.ts';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { setHiddenOnScreen } from '#client/class/base/hidden.svelte.ts';
import { mailLinkTo } from '#client/class/whole/dashboard/students/mail-link.ts';
import { conceptWords } from '#client/ui/words/by-id.ts';
import { refused } from '#shared/wire/refusal.ts';
import { settled } from '../../support/fake-socket.ts';
import { bookOf, homework, meeting, pair, row } from '../../support/gradebook.ts';
import { press } from '../../support/sessions-board.ts';
import {
  bodyRows,
  CLASS,
  listedNames,
  openStudents,
  panelOf,
  SOUND,
  STANDINGS,
  weak,
  wordsOf,
} from '../../support/students-tab.ts';

afterEach(() => {
  cleanup();
  localStorage.clear();
  setHiddenOnScreen('names', false);
  setHiddenOnScreen('outcomes', false);
});

const button = (name: RegExp | string) => screen.getByRole('button', { name });
const hasButton = (name: RegExp | string) => screen.queryByRole('button', { name }) !== null;
const headings = () => within(screen.getByRole('grid')).getAllByRole('columnheader').slice(1).map(wordsOf);
const filters = () =>
  within(screen.getByRole('group', { name: 'Show' }))
    .getAllByRole('button')
    .map(wordsOf);
const search = (value: string) => fireEvent.input(screen.getByRole('searchbox'), { target: { value } });
const totals = () => [...screen.getByRole('row', { name: /^Need work/ }).querySelectorAll('td')].map(wordsOf);

async function pressInMenu(name: string) {
  if (!hasButton(name)) await press('More about students');
  await press(name);
  await settled();
}

describe('the order', () => {
  test('is by concepts that need work, then by misses, and then puts those with low marks first', async () => {
    await openStudents();
    expect(listedNames()).toEqual(['Bob Lee', 'Cy Oz', 'Di Ma', 'Flo Yu', 'Ed Ng', 'Ann Ray']);
    panelOf('Bob Lee');
  });

  test.each([
    ['By name', ['Ann', 'Bob', 'Cy', 'Di', 'Ed', 'Flo']],
    ['By family name', ['Bob', 'Di', 'Ed', 'Cy', 'Ann', 'Flo']],
    ['Picking the time', ['Cy', 'Bob', 'Flo', 'Ann', 'Di', 'Ed']],
    ['Came', ['Cy', 'Di', 'Flo', 'Ann', 'Bob', 'Ed']],
    ['Homework 2', ['Cy', 'Flo', 'Bob', 'Ann', 'Di', 'Ed']],
  ])('follows the heading “%s” once it is pressed', async (name, expected) => {
    await openStudents();
    await fireEvent.click(within(screen.getByRole('grid')).getByRole('button', { name }));
    expect(listedNames().map((one) => one.split(' ')[0])).toEqual(expected);
  });
});

test('of students who need no work, one who has missed work twice comes first', async () => {
  const marks = (missed) => Array.from({ length: 6 }, (_, i) => (i < missed ? null : pair(100)));
  const rows = [row('Ann', { marks: marks(0) }), row('Bo', { marks: marks(1) }), row('Cy', { marks: marks(2) })];
  await openStudents({
    book: bookOf(
      rows,
      [1, 2, 3, 4, 5, 6].map((number) => homework(number)),
    ),
    standings: {},
  });
  expect(listedNames()).toEqual(['Cy', 'Ann', 'Bo']);
});

test('a student who is marked absent didn’t come, even if she opened the class’s page afterwards', async () => {
  const late = row('Ann', { marks: [null, pair(90)], attended: [1] });
  await openStudents({ book: bookOf([late], [meeting(1), meeting(2)]), standings: {} });
  panelOf('Ann').getByText(/^Came to 1 of 2/);
});

test('a row has the student’s standings, attendance, open homework and average', async () => {
  await openStudents();
  expect(headings()).toEqual(['Promising', 'Picking the time', 'Came', 'Homework 2', 'Average']);
  expect(bodyRows().map((line) => [...line.children].slice(3).map(wordsOf))).toEqual([
    ['Came to 2 of 2', 'Begun', '60'],
    ['Came to 1 of 2', 'Not begun', '60'],
    ['Came to 1 of 2', 'Done', '75'],
    ['Came to 1 of 2', 'Not begun', '20'],
    ['Came to 2 of 2', 'Excused', '10'],
    ['Came to 2 of 2', 'Done', '90'],
  ]);
  button('Cy Oz, Promising: Not met yet');
  button('Cy Oz, Picking the time: Needs work · 0 of 5 right');
  button('Ann Ray, Promising: Understood · 3 of 3 right');
});

test('a class of over a hundred is paged, and opens at the page of a linked student', async () => {
  const rows = Array.from({ length: 102 }, (_, i) => row(`No ${i + 1}`));
  await openStudents({ book: bookOf(rows), standings: {}, at: { student: 'r-No 102' } });
  expect(listedNames()).toEqual(['No 101', 'No 102']);
  await search('77');
  expect(listedNames()).toEqual(['No 77']);
});

describe('a filter', () => {
  test.each([
    ['3 need work', 'needs-work', ['Bob Lee', 'Cy Oz', 'Di Ma']],
    ['1 missed meeting 2', 'meeting_2', ['Cy Oz']],
    ['2 haven’t finished homework 2', 'homework_2', ['Bob Lee', 'Cy Oz']],
  ])('“%s” lists as many as it says, and is kept in the address', async (label, id, names) => {
    const { address } = await openStudents();
    const before = totals();
    await press(label);
    expect([listedNames(), address.filter, totals()]).toEqual([names, id, before]);
    expect(screen.getByRole('button', { pressed: true })).toBe(button(label));
    await press('All 6');
    expect(listedNames()).toHaveLength(6);
  });

  test('lists the students who need their link', async () => {
    await openStudents({ book: { ...CLASS, rows: CLASS.rows.with(1, { ...CLASS.rows[1], needsLink: true }) } });
    await press('1 needs their link');
    expect(listedNames()).toEqual(['Bob Lee']);
  });

  test('that nobody passes isn’t offered', async () => {
    await openStudents({ book: { ...CLASS, rows: CLASS.rows.slice(0, 1) } });
    expect(filters()).toEqual(['All 1']);
  });

  test.each([
    ['promising', '2 need work on “Promising”', ['Bob Lee', 'Di Ma']],
    ['meeting_1', '1 missed meeting 1', ['Di Ma']],
    ['homework_1', '1 hasn’t finished homework 1', ['Bob Lee']],
    ['nonsense', 'All 6', ['Bob Lee', 'Cy Oz', 'Di Ma', 'Flo Yu', 'Ed Ng', 'Ann Ray']],
  ])('that another tab links to as %s is shown as “%s”', async (filter, name, names) => {
    await openStudents({ at: { filter } });
    screen.getByRole('button', { name, pressed: true });
    expect(listedNames()).toEqual(names);
  });

  test('for practice that few were given comes after the class’s homework, which keeps the column', async () => {
    const open = { open: true, until: Date.UTC(2098, 0) };
    const rows = ['Ann', 'Bo', 'Cy'].map((name) =>
      row(name, {
        marks: [null, null],
        pending: ['homework_1', 'homework_2'],
        unassigned: name === 'Ann' ? [] : ['homework_2'],
      }),
    );
    await openStudents({ book: bookOf(rows, [homework(1, open), homework(2, open)]), view: { meeting: 1 } });
    expect(filters()).toEqual(['All 3', '3 haven’t finished homework 1', '1 hasn’t finished homework 2']);
    expect(headings().at(-1)).toBe('Homework 1');
  });

  test('counts only the chosen section, and the search narrows it by name, ID or section', async () => {
    const rows = CLASS.rows.map((one, i) => ({ ...one, section: i < 2 ? 'Lab A' : 'Lab B' }));
    await openStudents({ book: { ...CLASS, rows }, view: { sections: ['Lab A', 'Lab B'] } });
    for (const [text, names] of [
      ['7003', ['Cy Oz']],
      ['lab a', ['Bob Lee', 'Ann Ray']],
    ]) {
      await search(text);
      expect(listedNames()).toEqual(names);
    }
    await search('nobody');
    screen.getByText('No students found.');
    await search('');
    const menu = screen.getByRole<HTMLSelectElement>('combobox', { name: 'Section' });
    // Svelte reads the choice with `:checked`, which happy-dom doesn't match on an option.
    vi.spyOn(menu, 'querySelector').mockReturnValue(menu.options[1]);
    await fireEvent.change(menu, { target: { value: 'Lab A' } });
    expect(filters()).toEqual(['All 2', '1 needs work', '1 hasn’t finished homework 2']);
  });
});

describe('the addresses of a filter', () => {
  async function copied(name: string) {
    const write = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
    await press(name);
    await screen.findByText('Copied.');
    return write.mock.lastCall[0];
  }
  const needing = (rows) => ({
    book: bookOf(rows),
    standings: Object.fromEntries(rows.map(({ record }) => [record, { choosing: weak() }])),
    at: { filter: 'needs-work' },
  });

  test('are blind copies in the mail link, can be copied, and name whoever has none', async () => {
    await openStudents({ at: { filter: 'needs-work' } });
    expect(screen.getByRole('link', { name: 'Write to these 2' }).getAttribute('href')).toMatch(
      /^mailto:\?bcc=bob\.lee@example\.edu,di\.ma@example\.edu&subject=/,
    );
    expect(await copied('Copy addresses')).toBe('bob.lee@example.edu, di.ma@example.edu');
    screen.getByText('The roster has no address for Cy Oz.');
  });

  test.each([
    ['homework_2', /is due on .*\r\n.*\/assignment\/2$/],
    ['homework_1', /has now closed\.$/],
  ])('start a reminder about %s, with its link only while it is open', async (filter, body) => {
    await openStudents({ at: { filter } });
    const link = new URL(screen.getByRole('link', { name: /^Write to th/ }).getAttribute('href'));
    expect(link.searchParams.get('body')).toMatch(body);
  });

  test('can only be copied if they are too many for a link', async () => {
    const rows = Array.from({ length: 40 }, (_, i) => row(`No ${i}`, { email: `${'x'.repeat(40)}${i}@example.edu` }));
    await openStudents(needing(rows));
    expect(screen.queryByRole('link', { name: /^Write to these/ })).toBeNull();
    expect((await copied('Copy addresses')).split(', ')).toHaveLength(40);
  });

  test('give way to names if nobody has one', async () => {
    await openStudents(needing([row('Ann'), row('Bo')]));
    expect(await copied('Copy names')).toBe('Ann, Bo');
    screen.getByText('To write to them, add a roster with email addresses.');
  });

  test('are shown for copying by hand if the browser refuses, and stay while the marks change', async () => {
    const { change } = await openStudents({ at: { filter: 'needs-work' } });
    vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValue(new Error('denied'));
    await press('Copy addresses');
    const field = await screen.findByRole<HTMLInputElement>('textbox', { name: 'Copy addresses' });
    await change({});
    expect([field.isConnected, field.value]).toEqual([true, 'bob.lee@example.edu, di.ma@example.edu']);
  });

  test.each([
    [[], null],
    [['ann+paxos@example.edu'], 'mailto:ann%2Bpaxos@example.edu'],
    [['a@x.edu?subject=Hi&cc=b@x.edu'], 'mailto:a@x.edu%3Fsubject%3DHi%26cc%3Db@x.edu'],
    [['a,b#c@x.edu', '王@x.edu'], 'mailto:?bcc=a%2Cb%23c@x.edu,%E7%8E%8B@x.edu'],
  ])('%j make the link %s', (addresses, link) => {
    expect(mailLinkTo(addresses)).toBe(link);
  });
});

test('of several protocols, the latest has the columns and decides the order, until another is chosen', async () => {
  const earlier = { untried: true };
  const standings = {
    'r-7001': { choosing: weak(2, earlier), promising: weak(2, earlier), doubt: SOUND },
    'r-7002': { choosing: { ...SOUND, ...earlier }, doubt: weak() },
  };
  await openStudents({ standings });
  expect([headings().slice(0, -3), listedNames()[0]]).toEqual([[conceptWords('doubt'), 'Other'], 'Bob Lee']);
  expect(wordsOf(button(/^2: Ann Ray, Promising and Picking the time: needs work/))).toBe('2');
  expect(totals().slice(0, 2)).toEqual(['1', '1']);
  await fireEvent.click(screen.getByRole('radio', { name: 'Paxos' }));
  expect([headings().slice(0, -3), listedNames()[0]]).toEqual([['Promising', 'Picking the time', 'Other'], 'Ann Ray']);
  button(`1: Bob Lee, ${conceptWords('doubt')}: needs work`);
});

test('the table is one tab stop, in which the arrow keys reach every student and concept', async () => {
  await openStudents();
  const stops = () => [...document.querySelectorAll('table [tabindex="0"]')];
  expect(stops()).toEqual([button('Most in need first')]);
  stops()[0].focus();
  for (const key of ['ArrowDown', 'ArrowDown', 'End']) await fireEvent.keyDown(document.activeElement, { key });
  const cell = button(/^Cy Oz, Picking the time/);
  await fireEvent.click(document.activeElement);
  panelOf('Cy Oz');
  expect([document.activeElement, ...stops()]).toEqual([cell, cell]);
  expect(screen.getByRole('row', { selected: true }).contains(cell)).toBe(true);
});

test('a phone lists each student’s needs in words, and opens a sheet only for a student who is pressed', async () => {
  vi.spyOn(window, 'matchMedia').mockImplementation((query) =>
    Object.assign(new EventTarget(), { matches: query.includes('max-width') }),
  );
  const { address } = await openStudents();
  const items = within(screen.getByRole('list', { name: 'Students' })).getAllByRole('listitem');
  expect([items[1], items[5]].map(wordsOf)).toEqual([
    'Cy Oz needs work Picking the time Came to 1 of 2 · Homework 2: Not begun · Average 60',
    'Ann Ray 2 of 2 understood Came to 2 of 2 · Homework 2: Done · Average 90',
  ]);
  expect(document.querySelector('table, dialog, aside')).toBeNull();
  await press(/^Cy Oz/);
  await fireEvent(screen.getByRole('dialog', { name: 'Cy Oz' }), new Event('close'));
  expect([address.student, screen.queryByRole('dialog')]).toEqual([null, null]);
});

describe('while the class can see the screen', () => {
  const PERSONAL = /Ann Ray|Bob Lee|Cy Oz|Di Ma|Ed Ng|Flo Yu|(?<!r-)700\d|example\.edu/;
  const expectNobodyNamed = () => expect(document.body.innerHTML.match(PERSONAL)?.[0]).toBeUndefined();

  test('“Hide names” leaves no name, ID or address in the table, the panel or the panel’s dialogs', async () => {
    const history = [{ meeting: 1, scope: { meeting: 1 }, outcomes: { choosing: [false] } }];
    const studentWork = { week: 2, standings: STANDINGS['r-7002'], work: [], history };
    await openStudents({ at: { filter: 'needs-work' }, answers: { studentWork } });
    await pressInMenu('Hide names');
    expect(listedNames()).toEqual(Array(3).fill(expect.stringMatching(/^Student \d$/)));
    for (const opener of [/^Week 1/, 'Meeting 1', 'Assign practice']) {
      await press(opener);
      const dialog = await screen.findByRole('dialog');
      await settled();
      expectNobodyNamed();
      await fireEvent(dialog, new Event('close'));
    }
    await search('Bob');
    screen.getByText('No students found.');
  });

  test('“Hide names” leaves no name on the tries in a cell’s dialog', async () => {
    const conflicts = {
      meeting_1: {
        flagged: true,
        entries: ['s1', 's2'].map((who) => ({ who, name: 'Bob Lee', marks: pair(50), counts: who === 's1' })),
      },
    };
    const rows = CLASS.rows.with(1, { ...CLASS.rows[1], conflicts });
    await openStudents({ book: { ...CLASS, rows } });
    await pressInMenu('Hide names');
    await press('Meeting 1');
    await screen.findByRole('button', { name: 'Keep this try' });
    expectNobodyNamed();
  });

  test.each(['Sections', 'Personal links'])('“Hide names” covers the page “%s”', async (page) => {
    await openStudents({ view: { sections: ['A', 'B'] } });
    await pressInMenu('Hide names');
    await pressInMenu(page);
    expect(screen.getAllByRole('button').map(wordsOf)).toEqual(['Back to the students', 'Show names']);
  });

  test('“Hide outcomes” leaves only names, in an order that gives nothing away', async () => {
    await openStudents({ at: { filter: 'needs-work' } });
    await pressInMenu('Hide outcomes');
    expect(listedNames()).toEqual(CLASS.rows.map(({ name }) => name));
    expect(document.body.innerHTML).not.toMatch(/needs? work|understood|Average|Came|Homework|Meeting/i);
    await press('Show outcomes');
    expect(listedNames()).toEqual(['Bob Lee', 'Cy Oz', 'Di Ma']);
  });
});

test.each([
  ['assistant', false],
  ['marker', true],
])(
  'someone with the role %s is offered only their own sections, and no roster, record or practice',
  async (role, mayMark) => {
    const view = { sections: ['A', 'B', 'C'], you: { id: 't1', role, sections: ['A', 'B'] } };
    await openStudents({ view, at: { student: 'r-7003' } });
    await press('More about students');
    expect(screen.getAllByRole('option').map(wordsOf).slice(1)).toEqual(['A', 'B']);
    expect(['Add students', 'Sections', 'Personal links', 'Assign practice'].filter(hasButton)).toEqual([]);
    expect([hasButton(/^Excuse/), screen.queryByText('Student record')]).toEqual([mayMark, null]);
  },
);

test.each(['gradebook', 'standings'])('a refusal of the %s is shown in place of the table', async (request) => {
  await openStudents({ answers: { [request]: refused('bad-token') } });
  screen.getByText(/Your access has expired/);
  expect(screen.queryByRole('grid')).toBeNull();
});

describe('before the first meeting', () => {
  const view = { meeting: 1 };

  test('an empty class says what will be there, and offers to add students', async () => {
    await openStudents({ book: bookOf([], []), standings: {}, view });
    screen.getByText(/let students join with the code K7Q.4MX/);
    await press('Add students');
    screen.getByLabelText(/^Paste names/);
    expect(document.activeElement).toBe(screen.getByRole('heading', { name: 'Add students' }));
  });

  test('a class with a roster lists it, and offers to teach', async () => {
    const { address } = await openStudents({ book: bookOf([row('Ann', { marks: [] })], []), standings: {}, view });
    expect([listedNames(), headings()]).toEqual([['Ann'], []]);
    await press('Teach it');
    expect(address.showStep).toHaveBeenCalledOnce();
  });
});

describe('the roster’s page', () => {
  test('returns to the same search and the button that opened it, and keeps a pasted list', async () => {
    await openStudents();
    await search('Ann');
    await press('Add students');
    await fireEvent.input(screen.getByLabelText(/^Paste names/), { target: { value: 'Gil' } });
    await press('Back to the students');
    await waitFor(() => expect(document.activeElement).toBe(button('Add students')));
    expect(listedNames()).toEqual(['Ann Ray']);
    await press('Add students');
    expect(screen.getByLabelText<HTMLTextAreaElement>(/^Paste names/).value).toBe('Gil');
  });

  test('gives way to the table when a notice asks for the students to review', async () => {
    const rows = CLASS.rows.with(5, { ...CLASS.rows[5], asksDeletion: true });
    const { address } = await openStudents({ book: { ...CLASS, rows } });
    await press('Add students');
    address.showStudents({ filter: 'review' });
    await settled();
    expect(listedNames()).toEqual(['Flo Yu']);
  });
});
