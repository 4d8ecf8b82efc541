import type { Seat } from '../../../../shared/engine/game/seats.ts';
import type { GameEvent } from '../../../../shared/protocols/paxos/play/events.ts';
import type { StudentOfClass } from '../../../../shared/wire/class-view.ts';
import { deskRoom, fakeClass, hostedRoom, type DeskRoom } from '../../support/board.ts';
import { settled } from '../../support/fake-socket.ts';
import { render, cleanup, fireEvent, screen, within } from '../../support/render.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import RoomsBoard from '../../../../client/class/rooms/RoomsBoard.svelte';
import { hide } from '../../../../client/class/model/hidden.svelte.ts';
import StudentsTab from '../../../../client/class/dashboard/students/StudentsTab.svelte';
import { ROOM_DEFAULTS } from '../../../../shared/protocols/paxos/room/settings.ts';

let rooms: readonly DeskRoom[] = [];

beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
  hide('names', false);
  hide('outcomes', false);
});
afterEach(() => {
  cleanup();
  for (const { model } of rooms) model.close();
  vi.useRealTimers();
});

const student = (name: string, room: string, seat: Seat, rest: Partial<StudentOfClass> = {}): StudentOfClass => ({
  ...{ student: name, name, place: { room, seat, role: 'player' }, is: 'here', awayFor: 0, listed: true },
  ...rest,
});
const button = (name: string | RegExp): HTMLElement => screen.getByRole('button', { name });

const list = () => within(screen.getByRole('region', { name: 'Go and see' }));
const entry = (name: string) => list().getByRole('listitem', { name });
const listedNames = () =>
  list()
    .queryAllByRole('listitem')
    .map((row) => row.querySelector('bdi')?.textContent);
const BATTLE = { battle: true, series: { number: 1, nextIn: null, ready: [] } };

/** A letter that lies before general 2. */
const LETTER: readonly GameEvent[] = [
  { seq: 1, at: 0, type: 'sent', letter: { id: 'L1', from: 'P1', to: 'A2', kind: 'prepare', n: 1 } },
  { seq: 2, at: 0, type: 'delivered', letter: 'L1', copy: 1 },
];

async function board(all: readonly DeskRoom[], students: readonly StudentOfClass[]) {
  rooms = all;
  const one = fakeClass(all, { students });
  render(RoomsBoard, { model: one.model, view: one.view, onroom: vi.fn() });
  await settled();
  return one;
}

test('while everybody has something to do, or waits as they should, nobody is hurried', async () => {
  await board(
    [await deskRoom('ROOM01', { events: LETTER, people: { P1: {}, A2: {} } })],
    // Cy waits for a seat, and so needs something.
    [student('Ada', 'ROOM01', 'A2'), student('Bo', 'ROOM01', 'P1'), student('Cy', '', 'P1', { place: null })],
  );
  expect(list().getByText('No one needs help right now')).toBeTruthy();
});

test('the first entry shows what its student sees, a question and the time until a bot covers, and sends one hint', async () => {
  const { request } = await board(
    [await deskRoom('ROOM01', { events: LETTER, people: { P1: {}, A2: {} }, rest: BATTLE })],
    [student('Ada', 'ROOM01', 'A2')],
  );
  await vi.advanceTimersByTimeAsync(41_200);
  expect(entry('Ada').textContent).toMatch(/Idle 0:41.*Hasn’t replied to a letter yet.*A bot covers in 0:4\d/s);
  expect(screen.getByRole('group', { name: 'What Ada sees' }).textContent).toMatch(
    /From NP1.*prepare #1.*Notebook.*no promise/s,
  );
  const note = screen.getByRole<HTMLTextAreaElement>('textbox', { name: /^Ask/ }).value;
  expect(note).toContain('Which number is higher');
  await fireEvent.click(button('Send a hint'));
  await settled();
  await fireEvent.click(button('Hint sent'));
  expect(request).toHaveBeenCalledExactlyOnceWith('hint', { student: 'Ada', note });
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
  expect(entry('Ada').textContent).toContain('Waiting for a letter');
  await vi.advanceTimersByTimeAsync(6000);
  expect(listedNames()).toEqual([]);
});

test('a general whose letter is held isn’t stuck, and a press on the card shows that they haven’t seen it', async () => {
  const held = { seq: 2, at: 0, type: 'departed', letter: 'L1', copy: 1, due: null, fate: 'arrive', until: null };
  await board(
    [await deskRoom('ROOM01', { events: [LETTER[0], held], people: { A2: {} }, rest: BATTLE })],
    [student('Ada', 'ROOM01', 'A2')],
  );
  await vi.advanceTimersByTimeAsync(120_000);
  expect(listedNames()).toEqual([]);
  await fireEvent.click(button(/^general 2: NA2/));
  await settled();
  expect(entry('Ada').contains(document.activeElement)).toBe(true);
  expect(entry('Ada').textContent).toContain('Waiting for a letter');
  expect(entry('Ada').textContent).not.toContain('prepare');
});

test('a student who has moved and then stops is stuck, and the list keeps its order under the pointer', async () => {
  const one = await deskRoom('ROOM01', { people: { P1: {}, A2: { here: false } }, rest: BATTLE });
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
    [await deskRoom('ROOM01', { events: LETTER, people: { P1: {}, A2: {} } })],
    [student('Ada', 'ROOM01', 'A2'), student('Cy', '', 'P1', { place: null, is: 'away' })],
  );
  await vi.advanceTimersByTimeAsync(61_000);
  await fireEvent.click(button('More controls'));
  await fireEvent.click(button('Hide names'));
  expect(entry('A student').textContent).toMatch(/From officer 1.*prepare #1/s);
  expect(document.body.innerHTML).not.toMatch(/Ada|Cy|NA2|NP1/);
  await fireEvent.click(button('Hide outcomes'));
  expect(document.body.textContent).not.toMatch(/#1/);
});

test('a bot takes the seat of whoever is away', async () => {
  const one = await deskRoom('ROOM01', { events: LETTER, people: { A2: { here: false } } });
  await board([one], [student('Ada', 'ROOM01', 'A2', { is: 'away', awayFor: 130 })]);
  expect(screen.getByText('Is offline, and other players are waiting.')).toBeTruthy();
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
])('%s, covered players are listed as offline or idle, and partners only as offline', async (_, shape, offline) => {
  const people = { P1: { bot: true, here: false }, A2: { bot: true } };
  const rest = { mission: { number: 2, finished: false, nextIn: null } };
  const place = { room: 'ROOM01', seat: 'A2', role: 'partner' } as const;
  await board(
    [await deskRoom('ROOM01', { ...shape, people, rest })],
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
});

test('four are named, and the rest on request', async () => {
  const all: DeskRoom[] = [];
  for (let i = 1; i <= 3; i += 1) all.push(await deskRoom(`ROOM0${i}`, { people: { P1: {}, P2: {} } }));
  await board(
    all,
    all.flatMap(({ code }) => (['P1', 'P2'] as const).map((seat) => student(`${code} ${seat}`, code, seat))),
  );
  await vi.advanceTimersByTimeAsync(61_000);
  const region = list();
  expect(region.getAllByRole('listitem')).toHaveLength(4);
  await fireEvent.click(button('Show 2 more'));
  expect(region.getAllByRole('listitem')).toHaveLength(6);
});

const weak = (weakness: number) => ({
  struggle: {
    ...{ weakness, concept: 'choosing', rule: 'O3', misconception: null, skipped: ['warm-up'] },
    attempts: [
      { kind: 'move', missed: 3, made: 4 },
      { kind: 'vote', missed: 1, made: 1 },
    ],
  },
});

test('whoever holds up a room comes first, and then the weakest with their reasons', async () => {
  await board(
    [await deskRoom('ROOM01', { events: LETTER, people: { A2: {} } })],
    [student('Ada', 'ROOM01', 'A2'), ...[40, 70, 30, 50].map((n) => student(`W${n}`, 'ROOM01', 'A1', weak(n)))],
  );
  await vi.advanceTimersByTimeAsync(61_000);
  expect(listedNames()).toEqual(['Ada', 'W70', 'W50', 'W40']);
  await fireEvent.click(button(/^W70/));
  expect(entry('W70').textContent).toContain('Earlier: The officer proposed their own time');
  expect(entry('W70').textContent).toContain('Weakest at “Picking the time”');
  expect(entry('W70').textContent).toContain('3 of 4 moves and 1 of 1 vote · Didn’t do the warm-up');
  await fireEvent.click(button('More controls'));
  await fireEvent.click(button('Hide outcomes'));
  expect(listedNames()).toEqual(['Ada']);
});

test('a failed ticket comes before any other weakness', async () => {
  const struggle = { ...weak(10).struggle, failedTicket: { right: 1, answered: 7, size: 9 } };
  await board(await Promise.all([1, 2, 3, 4].map((n) => deskRoom(`ROOM0${n}`))), [
    student('Ada', 'ROOM01', 'A1', weak(70)),
    student('Bo', 'ROOM01', 'A2', { struggle }),
  ]);
  expect(listedNames()).toEqual(['Bo', 'Ada']);
  expect(entry('Bo').textContent).toContain('Exit ticket: 1 of 9 right, 2 unanswered');
});

test('a mistake is told once, as what the student did', async () => {
  const events = [{ ...LETTER[0], letter: { id: 'L1', from: 'P1', to: 'A1', kind: 'accept', n: 1, value: '06:00' } }];
  const struggle = { ...weak(50).struggle, rule: 'O1' };
  await board(
    [await deskRoom('ROOM01', { events, people: { P1: {} } })],
    [student('Ada', 'ROOM01', 'P1', { struggle })],
  );
  expect(screen.getAllByText(/sent accept letters without first getting promises/)).toHaveLength(1);
  expect(document.body.textContent).not.toMatch(/O1|Get promises from/);
});

test('a lesson that lets an officer rest asks nothing of it', async () => {
  const stage = { ...{}, P2: { then: 'rest' }, P3: { then: 'rest' } } as const;
  const settings = { ...ROOM_DEFAULTS, stage };
  await board(
    [await deskRoom('ROOM01', { people: { P1: {}, P2: {}, P3: {} }, rest: { settings } })],
    (['P1', 'P2', 'P3'] as const).map((seat) => student(seat, 'ROOM01', seat)),
  );
  await vi.advanceTimersByTimeAsync(120_000);
  expect(listedNames()).toEqual(['P1']);
});

test('the list of students says what each is doing, and can show only those who need help', async () => {
  rooms = [await deskRoom('ROOM01', { events: LETTER, people: { P1: {}, A2: {} } })];
  const students = [
    student('Bo', 'ROOM01', 'P1'),
    student('Zoe', 'ROOM01', 'A2'),
    student('Cy', '', 'P1', { place: null }),
  ];
  const { model, view } = fakeClass(rooms, { students });
  Object.assign(model, { status: { state: 'offline' } });
  render(StudentsTab, { model, view, filter: 'all' });
  await vi.advanceTimersByTimeAsync(62_000);
  const names = () => screen.getAllByRole('listitem').map((one) => one.querySelector('bdi')?.textContent);
  expect(names()).toEqual(['Cy', 'Bo', 'Zoe']);
  expect(button(/^Bo officer 1 · writing a letter$/)).toBeTruthy();
  expect(button(/^Zoe general 2 · letter unanswered · 1:0\d Needs help$/)).toBeTruthy();
  await fireEvent.change(screen.getByRole('combobox', { name: 'Show' }), { target: { value: 'help' } });
  expect(names()).toEqual(['Zoe']);
});

test('the time away starts again after a student has been back', async () => {
  const one = await deskRoom('ROOM01', { people: { A2: { here: false } } });
  await board([one], [student('Ada', 'ROOM01', 'A2')]);
  await vi.advanceTimersByTimeAsync(121_000);
  expect(button('Add a bot')).toBeTruthy();
  for (const here of [true, false]) {
    one.line.send('room', hostedRoom('ROOM01', { people: { A2: { here } } }));
    await one.line.flush();
    await vi.advanceTimersByTimeAsync(1000);
  }
  expect(list().getByText('No one needs help right now')).toBeTruthy();
});
