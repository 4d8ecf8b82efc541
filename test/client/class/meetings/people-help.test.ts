import type { Seat } from '#shared/engine/game/seats.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import type { StudentOfClass } from '#shared/wire/class-view.ts';
import { dashboardRoom, fakeClass, hostedRoom, type DashboardRoom } from '../../support/board.ts';
import { settled } from '../../support/fake-socket.ts';
import { render, cleanup, fireEvent, screen, within } from '../../support/render.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import RoomsBoard from '#client/class/meetings/rooms/RoomsBoard.svelte';
import { setHiddenOnScreen } from '#client/class/base/hidden.svelte.ts';
import Seating from '#client/class/meetings/rooms/Seating.svelte';
import { PATIENCE_MS } from '../../../support/patience.ts';
import { headerFor } from '../../../support/play.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import StudentWork from '#client/class/marks/standings/StudentWork.svelte';
import { provideWorkDialog } from '#client/class/meetings/rooms/work-dialog.ts';

let rooms: readonly DashboardRoom[] = [];

beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
});
afterEach(() => {
  cleanup();
  setHiddenOnScreen('names', false);
  setHiddenOnScreen('outcomes', false);
  for (const { model } of rooms) model.close();
  vi.useRealTimers();
});

const student = (name: string, room: string, seat: Seat, rest: Partial<StudentOfClass> = {}): StudentOfClass => ({
  student: name,
  name,
  place: { room, seat, role: 'player' },
  is: 'here',
  awayFor: 0,
  listed: true,
  ...rest,
});
const button = (name: string | RegExp): HTMLElement => screen.getByRole('button', { name });

const list = () => within(screen.getByRole('region', { name: 'Go and see' }));
const entry = (name: string) => list().getByRole('listitem', { name });
const listedNames = () =>
  list()
    .queryAllByRole('listitem')
    .map((row) => row.querySelector('bdi')?.textContent);
const visit = (name: string) => fireEvent.click(within(entry(name)).getByRole('button'));
const seatOf = (name: string) =>
  vi.waitFor(
    () =>
      within(screen.getByRole('group', { name: `What ${name} sees` }))
        .getByRole('heading')
        .closest('.seat'),
    { timeout: PATIENCE_MS },
  );
const BATTLE = { battle: true, series: { number: 1, nextIn: null, ready: [] } };

/** A letter that lies before general 2. */
const LETTER: readonly GameEvent[] = [
  { seq: 1, at: 0, type: 'sent', letter: { id: 'L1', from: 'P1', to: 'A2', kind: 'prepare', n: 1 } },
  { seq: 2, at: 0, type: 'delivered', letter: 'L1', copy: 1 },
];

async function board(all: readonly DashboardRoom[], students: readonly StudentOfClass[], rest = {}) {
  rooms = all;
  const one = fakeClass(all, { students, ...rest });
  const header = headerFor('help', {}, { id: all[0].model.view.game.header.id, battle: true, wishes: { P1: '11:30' } });
  one.request.mockResolvedValue({ ok: true, text: `${JSON.stringify(header)}\n` });
  // The dashboard's frame provides this dialog.
  const InDashboard = (anchor, props) => {
    provideWorkDialog(StudentWork);
    return RoomsBoard(anchor, props);
  };
  render(InDashboard, { model: one.model, view: one.view, onroom: vi.fn() });
  await settled();
  return one;
}

test('the help list is empty while no student is overdue', async () => {
  await board(
    [await dashboardRoom('ROOM01', { events: LETTER, people: { P1: {}, A2: {} } })],
    // Cy waits for a seat, and so needs something.
    [student('Ada', 'ROOM01', 'A2'), student('Bo', 'ROOM01', 'P1'), student('Cy', '', 'P1', { place: null })],
  );
  expect(list().getByText('No one needs help right now')).toBeTruthy();
});

test('a help list entry opens a read-only view of the student’s seat, and a hint sends only the text shown', async () => {
  const { request } = await board(
    [await dashboardRoom('ROOM01', { events: LETTER, people: { P1: {}, A2: {} }, rest: BATTLE })],
    [student('Ada', 'ROOM01', 'A2')],
  );
  await vi.advanceTimersByTimeAsync(41_200);
  expect(entry('Ada').textContent).toMatch(/Idle 0:41\s*Has a letter to answer.\s*$/);
  expect(screen.queryByRole('dialog')).toBeNull();
  await visit('Ada');
  const seat = await seatOf('Ada');
  expect(seat.textContent).toMatch(/NP1.*refuse anything below #1.*Write #1 and promise/s);
  expect(
    within(seat)
      .getByRole('button', { name: /^Refuse/ })
      .closest('fieldset').disabled,
  ).toBe(true);
  const note = screen.getByRole<HTMLTextAreaElement>('textbox', { name: /^Ask/ }).value;
  expect(note).toContain('What does this letter ask for?');
  request.mockClear();
  await fireEvent.click(button('Send a hint'));
  await settled();
  await fireEvent.click(button('Hint sent'));
  expect(request).toHaveBeenCalledExactlyOnceWith('hint', { student: 'Ada', note, noteOnly: true, after: 2 });
  await vi.advanceTimersByTimeAsync(10_000);
  expect(button('Send a hint')).toBeTruthy();
  await fireEvent.click(button('More for Ada'));
  await fireEvent.click(button('Remind'));
  expect(request).toHaveBeenLastCalledWith('nudge', { student: 'Ada' });

  const answered = { seq: 3, at: 51_000, type: 'answered', by: 'A2', re: 'L1', reply: null };
  const notebook = { promised: 0, accepted: null };
  rooms[0].line.send('log', { session: 'g-ROOM01', from: 2, events: [{ ...answered, notebook }] });
  await rooms[0].line.flush();
  await vi.advanceTimersByTimeAsync(1000);
  expect(screen.getByRole('dialog').textContent).toContain('Waiting for a letter');
  expect(seat.textContent).not.toContain('Write #1 and promise');
  expect(listedNames()).toEqual([]);
});

test('a general whose letter is held isn’t listed as stuck, and their seat shows that it hasn’t arrived', async () => {
  const held = { seq: 2, at: 0, type: 'departed', letter: 'L1', copy: 1, due: null, fate: 'arrive', until: null };
  await board(
    [await dashboardRoom('ROOM01', { events: [LETTER[0], held], people: { A2: {} }, rest: BATTLE })],
    [student('Ada', 'ROOM01', 'A2')],
  );
  await vi.advanceTimersByTimeAsync(120_000);
  expect(listedNames()).toEqual([]);
  await fireEvent.click(button(/^general 2: NA2/));
  expect((await seatOf('Ada')).textContent).not.toContain('#1');
  expect(screen.getByRole('dialog').textContent).toContain('Waiting for a letter');
});

test('the instructor’s view of an officer’s seat offers that officer’s own time to propose', async () => {
  const reply = { id: 'L2', from: 'A2', to: 'P1', kind: 'promise', n: 1, accepted: null, re: 'L1' };
  const events = [
    ...LETTER,
    { seq: 3, at: 0, type: 'answered', by: 'A2', re: 'L1', reply, notebook: { promised: 1, accepted: null } },
    { seq: 4, at: 0, type: 'delivered', letter: 'L2', copy: 1 },
  ];
  await board(
    [await dashboardRoom('ROOM01', { events, people: { P1: {} }, rest: BATTLE })],
    [student('Bo', 'ROOM01', 'P1')],
  );
  await fireEvent.click(button(/^officer 1: NP1/));
  expect((await seatOf('Bo')).textContent).toMatch(/Propose 11:30/);
});

test('a student who moves and then stops is listed as stuck, and the help list doesn’t reorder while hovered', async () => {
  const one = await dashboardRoom('ROOM01', { people: { P1: {}, A2: { here: false } }, rest: BATTLE });
  await board([one], [student('Ada', 'ROOM01', 'A2', { is: 'away', awayFor: 20 }), student('Bo', 'ROOM01', 'P1')]);
  const region = screen.getByRole('region', { name: 'Go and see' });
  await fireEvent.pointerEnter(region);
  one.line.send('log', { session: 'g-ROOM01', from: 0, events: [{ ...LETTER[0], at: 1 }] });
  await one.line.flush();
  await vi.advanceTimersByTimeAsync(150_000);
  expect(entry('Bo').textContent).toContain('Stuck');
  expect(listedNames()).toEqual(['Ada', 'Bo']);
  await fireEvent.pointerLeave(region);
  expect(listedNames()).toEqual(['Bo', 'Ada']);
});

test('hidden names and outcomes stay out of the cards and the list', async () => {
  await board(
    [await dashboardRoom('ROOM01', { events: LETTER, people: { P1: {}, A2: {} } })],
    [student('Ada', 'ROOM01', 'A2'), student('Cy', '', 'P1', { place: null, is: 'away' })],
  );
  await vi.advanceTimersByTimeAsync(61_000);
  await fireEvent.click(button('More controls'));
  await fireEvent.click(button('Hide names'));
  await visit('A student');
  expect((await seatOf('A student')).textContent).toMatch(/officer 1.*below #1/is);
  expect(document.body.innerHTML).not.toMatch(/Ada|Cy|NA2|NP1/);
  await fireEvent.click(button('Hide outcomes'));
  expect(document.body.textContent).not.toMatch(/#1/);
});

test('a bot takes the seat of whoever is away', async () => {
  const one = await dashboardRoom('ROOM01', { events: LETTER, people: { A2: { here: false } } });
  await board([one], [student('Ada', 'ROOM01', 'A2', { is: 'away', awayFor: 130 })]);
  expect(screen.getByText('Is offline, and other players are waiting.')).toBeTruthy();
  await visit('Ada');
  await fireEvent.click(button('Add a bot'));
  const { request, answer } = one.line.take('arrange');
  expect(request.command).toEqual({ type: 'bot', seat: 'A2', on: true });
  answer({ ok: true });
  await one.line.flush();
  await settled();
  expect(screen.getByText('General 2: a bot is playing for Ada')).toBeTruthy();
});

test.each([
  ['during a night', {}, 'Is offline, so a bot has taken over.'],
  ['in a pause', { running: false }, 'Is offline, so a bot has taken over.'],
  ['between nights', { phase: 'over' }, 'Is offline.'],
])(
  '%s, players replaced by bots are listed as offline or idle, and partners only as offline',
  async (_, shape, offline) => {
    const people = { P1: { bot: true, here: false }, A2: { bot: true } };
    const rest = { mission: { number: 2, finished: false, nextIn: null } };
    const place = { room: 'ROOM01', seat: 'A2', role: 'partner' } as const;
    await board(
      [await dashboardRoom('ROOM01', { ...shape, people, rest })],
      [
        student('Ada', 'ROOM01', 'P1', { is: 'away', awayFor: 6 }),
        student('Bo', 'ROOM01', 'A2'),
        student('Cy', 'ROOM01', 'A2', { place }),
        student('Di', 'ROOM01', 'A2', { place, is: 'away', awayFor: 20 }),
      ],
    );
    const rowOf = (name: string) => entry(name).textContent;
    expect(rowOf('Ada')).toContain(offline);
    expect(rowOf('Bo')).toContain('Is idle, so a bot has taken over.');
    expect(rowOf('Di')).toContain('Is offline.');
    expect(list().queryByRole('button', { name: /^Add a bot/ })).toBeNull();
  },
);

test('the help list shows eight students, and the rest on request', async () => {
  const all: DashboardRoom[] = [];
  for (let i = 1; i <= 5; i += 1) all.push(await dashboardRoom(`ROOM0${i}`, { people: { P1: {}, P2: {} } }));
  await board(
    all,
    all.flatMap(({ code }) => (['P1', 'P2'] as const).map((seat) => student(`${code} ${seat}`, code, seat))),
  );
  await vi.advanceTimersByTimeAsync(61_000);
  const region = list();
  expect(region.getAllByRole('listitem')).toHaveLength(8);
  await fireEvent.click(button('Show 2 more'));
  expect(region.getAllByRole('listitem')).toHaveLength(10);
});

const weak = (weakness: number) => ({
  struggle: {
    weakness,
    concept: 'choosing',
    rule: 'O3',
    misconception: null,
    skipped: ['warm-up'],
    attempts: [
      { kind: 'move', missed: 3, made: 4 },
      { kind: 'vote', missed: 1, made: 1 },
    ],
  },
});

test('the help list puts students who hold up a room first, then the weakest present, with reasons', async () => {
  await board(
    [await dashboardRoom('ROOM01', { events: LETTER, people: { A2: {} } })],
    [
      student('Ada', 'ROOM01', 'A2'),
      ...[40, 70, 30, 50].map((n) => student(`W${n}`, 'ROOM01', 'A1', weak(n))),
      student('Gone', '', 'A1', { ...weak(90), place: null, is: 'gone' }),
    ],
  );
  await vi.advanceTimersByTimeAsync(61_000);
  expect(listedNames()).toEqual(['Ada', 'W70', 'W50', 'W40', 'W30']);
  await fireEvent.click(button(/^W70/));
  expect(entry('W70').textContent).toContain('Needs work on “Picking the time”');
  expect(screen.getByRole('dialog').textContent).toContain('Earlier: The officer proposed their own time');
  expect(screen.getByRole('dialog').textContent).toContain('3 of 4 moves and 1 of 1 vote · Didn’t do the warm-up');
  await fireEvent.click(button('More controls'));
  await fireEvent.click(button('Hide outcomes'));
  expect(listedNames()).toEqual(['Ada']);
});

test('the help list puts a student who failed the exit ticket before other struggling students', async () => {
  const struggle = { ...weak(10).struggle, failedTicket: { right: 1, answered: 7, size: 9 } };
  await board(await Promise.all([1, 2, 3, 4].map((n) => dashboardRoom(`ROOM0${n}`))), [
    student('Ada', 'ROOM01', 'A1', weak(70)),
    student('Bo', 'ROOM01', 'A2', { struggle }),
  ]);
  expect(listedNames()).toEqual(['Bo', 'Ada']);
  await visit('Bo');
  expect(screen.getByRole('dialog').textContent).toContain('Exit ticket: 1 of 9 right, 2 unanswered');
});

test('a mistake is described once, by what the student did and not by the rule', async () => {
  const events = [{ ...LETTER[0], letter: { id: 'L1', from: 'P1', to: 'A1', kind: 'accept', n: 1, value: '06:00' } }];
  const struggle = { ...weak(50).struggle, rule: 'O1' };
  await board(
    [await dashboardRoom('ROOM01', { events, people: { P1: {} } })],
    [student('Ada', 'ROOM01', 'P1', { struggle })],
  );
  expect(screen.getAllByText(/^Proposing #1\s06:00 without asking for promises/)).toHaveLength(1);
  expect(document.body.textContent).not.toMatch(/O1|Get promises from/);
});

/** General 2 promises #3, and then accepts #1. */
const BROKEN_PROMISE = [
  { type: 'sent', letter: { id: 'L1', from: 'P3', to: 'A2', kind: 'prepare', n: 3 } },
  { type: 'delivered', letter: 'L1', copy: 1 },
  {
    type: 'answered',
    by: 'A2',
    re: 'L1',
    notebook: { promised: 3, accepted: null },
    reply: { id: 'R1', from: 'A2', to: 'P3', re: 'L1', kind: 'promise', n: 3, accepted: null },
  },
  { type: 'sent', letter: { id: 'L2', from: 'P1', to: 'A2', kind: 'accept', n: 1, value: '07:00' } },
  { type: 'delivered', letter: 'L2', copy: 1 },
  {
    type: 'answered',
    by: 'A2',
    re: 'L2',
    notebook: { promised: 3, accepted: { n: 1, value: '07:00' } },
    reply: { id: 'R2', from: 'A2', to: 'P1', re: 'L2', kind: 'accepted', n: 1, value: '07:00' },
  },
].map((event, i) => ({ ...event, seq: i + 1, at: 0 }));

test('a student’s dialog gives their mistake with its numbers and marks its cell, unless outcomes are hidden', async () => {
  await board(
    [await dashboardRoom('ROOM01', { events: BROKEN_PROMISE, people: { A2: {} }, rest: BATTLE })],
    [student('Bo', 'ROOM01', 'A2')],
  );
  await visit('Bo');
  const marked = [...(await seatOf('Bo')).querySelectorAll('.broke')];
  expect(marked.map((cell) => cell.closest('tr').dataset.round)).toEqual(['1']);
  expect(marked[0].textContent).toContain('broke a promise');
  expect(screen.getByRole('dialog').textContent).toMatch(/Accepting #1\s07:00 after promising #3\./);
  setHiddenOnScreen('outcomes', true);
  await settled();
  expect(screen.getByRole('dialog').textContent).not.toMatch(/#\d|07:00|promis/);
});

test('“Next student” reaches everyone who needs help, and carries no typed hint over', async () => {
  const codes = ['ROOM01', 'ROOM02', 'ROOM03'];
  await board(
    await Promise.all(codes.map((code) => dashboardRoom(code, { events: BROKEN_PROMISE, people: { A2: {} } }))),
    ['Ada', 'Bo', 'Cy'].map((name, i) => student(name, codes[i], 'A2')),
  );
  await visit('Ada');
  expect(within(screen.getByRole('dialog')).getByRole('listitem', { name: 'Cy' })).toBeTruthy();
  await fireEvent.input(screen.getByRole('textbox'), { target: { value: 'Only for Ada' } });
  for (const name of ['Bo', 'Cy', 'Ada']) {
    await fireEvent.click(button(`Next student: ${name}`));
    expect(within(screen.getByRole('dialog', { name })).getByRole('textbox').value).not.toBe('Only for Ada');
  }
  setHiddenOnScreen('names', true);
  await settled();
  expect(screen.getByRole('dialog').innerHTML).not.toMatch(/\b(Ada|Bo|Cy|NA2)\b/);
  setHiddenOnScreen('outcomes', true);
  await settled();
  expect(screen.queryByRole('button', { name: /^Next student/ })).toBeNull();
});

test('an officer whom the lesson gives nothing to do is not listed as needing help', async () => {
  const stage = { P2: { then: 'rest' }, P3: { then: 'rest' } } as const;
  const settings = { ...ROOM_DEFAULTS, stage };
  await board(
    [await dashboardRoom('ROOM01', { people: { P1: {}, P2: {}, P3: {} }, rest: { settings } })],
    (['P1', 'P2', 'P3'] as const).map((seat) => student(seat, 'ROOM01', seat)),
  );
  await vi.advanceTimersByTimeAsync(120_000);
  expect(listedNames()).toEqual(['P1']);
});

test('the seating says what each student is doing, and can show only those who need help', async () => {
  rooms = [await dashboardRoom('ROOM01', { events: LETTER, people: { P1: {}, A2: {} } })];
  const students = [
    student('Bo', 'ROOM01', 'P1'),
    student('Zoe', 'ROOM01', 'A2'),
    student('Cy', '', 'P1', { place: null }),
  ];
  const { model, view } = fakeClass(rooms, { students });
  Object.assign(model, { status: { state: 'offline' } });
  render(Seating, { model, view, onclose: vi.fn() });
  await vi.advanceTimersByTimeAsync(62_000);
  const names = () => screen.getAllByRole('listitem').map((one) => one.querySelector('bdi')?.textContent);
  expect(names()).toEqual(['Cy', 'Bo', 'Zoe']);
  expect(button(/^Bo officer 1 · waiting for a letter$/)).toBeTruthy();
  expect(button(/^Zoe general 2 · letter unanswered · 1:0\d Needs help$/)).toBeTruthy();
  await fireEvent.change(screen.getByRole('combobox', { name: 'Show' }), { target: { value: 'help' } });
  expect(names()).toEqual(['Zoe']);
});

test('a student’s offline timer is reset when they reconnect', async () => {
  const one = await dashboardRoom('ROOM01', { people: { A2: { here: false } } });
  await board([one], [student('Ada', 'ROOM01', 'A2')]);
  await vi.advanceTimersByTimeAsync(121_000);
  expect(entry('Ada').textContent).toContain('Offline 2:0');
  for (const here of [true, false]) {
    one.line.send('room', hostedRoom('ROOM01', { people: { A2: { here } } }));
    await one.line.flush();
    await vi.advanceTimersByTimeAsync(1000);
  }
  expect(list().getByText('No one needs help right now')).toBeTruthy();
});

test('an earlier mistake leads to the student’s work, and “Dealt with” sends how far their game has got', async () => {
  const mistake = { rule: 'G3', concept: 'accepting', side: 'yes' };
  const { request, teach } = await board(
    [await dashboardRoom('ROOM01', { events: LETTER, people: { A2: {} }, rest: BATTLE })],
    [student('Ada', 'ROOM01', 'A2', { record: 'r1', mistake })],
  );
  expect(entry('Ada').textContent).toMatch(/Mistake\s*Earlier:/);
  await visit('Ada');
  await seatOf('Ada');
  request.mockResolvedValue({ ok: true, standings: {}, work: [] });
  await fireEvent.click(button('Moves and answers'));
  expect(request).toHaveBeenLastCalledWith('studentWork', { record: 'r1', scope: { meeting: 1 } });
  await fireEvent.click(button('Dealt with'));
  expect(teach).toHaveBeenCalledWith({ type: 'deal-with', student: 'Ada', game: { session: 'g-ROOM01', seq: 2 } });
});

test('a failed exit ticket is shown in place of an earlier mistake', async () => {
  const mistake = { rule: 'G3', concept: 'accepting', side: 'yes' };
  const failedTicket = { size: 5, answered: 5, right: 1 };
  const struggle = {
    weakness: 80,
    attempts: [],
    skipped: [],
    concept: null,
    rule: null,
    misconception: null,
    failedTicket,
  };
  await board(
    [await dashboardRoom('ROOM01', { rest: BATTLE })],
    [student('Eli', '', 'A1', { place: null, mistake, struggle })],
  );
  expect(entry('Eli').textContent).toMatch(/1 of 5/);
});

test('with 400 students who all need help, the list has eight entries and begins with a raised hand', async () => {
  const mistake = { rule: 'G3', concept: 'accepting', side: 'yes' };
  const students = Array.from({ length: 400 }, (_, i) => student(`S${i}`, '', 'A1', { place: null, mistake }));
  await board([await dashboardRoom('ROOM01', { rest: BATTLE })], students.with(399, { ...students[399], hand: 1 }));
  expect([listedNames().length, listedNames()[0]]).toEqual([8, 'S399']);
});

test('a raised hand stays on the list while its phone sleeps', async () => {
  await board([await dashboardRoom('ROOM01')], [student('Cy', '', 'P1', { place: null, hand: 1, is: 'gone' })]);
  expect(entry('Cy').textContent).toMatch(/Hand up\s*Asked for you, and is offline now\./);
});

test.each([
  ['without a seat', { place: null }, {}],
  ['at a verdict', {}, { phase: 'over' }],
  ['as a partner', { place: { room: 'ROOM01', seat: 'A2', role: 'partner' } }, {}],
])('a raised hand can be sent a hint with Enter: %s', async (_, own, rest) => {
  const room = await dashboardRoom('ROOM01', { people: { A2: {} }, rest });
  const { request } = await board([room], [student('Ada', 'ROOM01', 'A2', { hand: 1, ...own })]);
  await visit('Ada');
  const field = screen.getByRole('textbox');
  const hints = () => request.mock.calls.filter(([name]) => name === 'hint').map(([, { note }]) => note);
  await fireEvent.input(field, { target: { value: ' ' } });
  await fireEvent.keyDown(field, { key: 'Enter' });
  await fireEvent.input(field, { target: { value: 'Count the promises' } });
  await fireEvent.keyDown(field, { key: 'Enter' });
  expect(hints()).toEqual(['Count the promises']);
});

test('a room’s card shows how its earlier battles went, unless outcomes are hidden', async () => {
  const room = await dashboardRoom('ROOM01', { rest: BATTLE });
  const game = (battle, result, rest = {}) => ({ room: 'ROOM01', session: `g${battle}`, battle, result, ...rest });
  const current = game(4, 'agreed', { session: room.model.view.game.session });
  const played = [
    game(1, 'broken'),
    game(2, 'agreed'),
    game(3, 'failed'),
    current,
    game(5, 'broken', { room: 'OTHER' }),
  ];
  await board([room], [], { played });
  const shown = () => screen.queryAllByRole('button', { name: /^Battle/ }).map(({ title }) => title);
  expect(shown()).toEqual(['Battle 1: agreement broken', 'Battle 2: won', 'Battle 3: not won']);
  expect(screen.getAllByTitle(/^Battle/).map(({ textContent }) => textContent.trim())).toEqual([
    'Battle 1 broken',
    '2',
    '3: not won',
  ]);
  setHiddenOnScreen('outcomes', true);
  await settled();
  expect(shown()).toEqual([]);
});
