import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import type { DashboardView, StudentOfClass } from '#shared/wire/class-view.ts';
import { refused } from '#shared/wire/refusal.ts';
import RoomsBoard from '#client/class/meetings/rooms/RoomsBoard.svelte';
import RoomFull from '#client/class/meetings/rooms/RoomFull.svelte';
import { setHiddenOnScreen } from '#client/class/base/hidden.svelte.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { settled } from '../../support/fake-socket.ts';
import { dashboardRoom, fakeClass, hostedRoom, type DashboardRoom } from '../../support/board.ts';
import { playedNight } from '../../../support/played-night.ts';
import { PLAYING } from '../../support/agenda.ts';

let rooms: readonly DashboardRoom[] = [];

beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
  setHiddenOnScreen('names', false);
  setHiddenOnScreen('outcomes', false);
});

afterEach(() => {
  cleanup();
  for (const { model } of rooms) model.close();
  vi.useRealTimers();
});

async function board(all: readonly DashboardRoom[], rest: Partial<DashboardView> = {}, progress?: readonly []) {
  rooms = all;
  const one = fakeClass(all, { agenda: PLAYING, ...rest });
  const onroom = vi.fn();
  render(RoomsBoard, { model: one.model, view: one.view, progress, onroom });
  await settled();
  return { ...one, onroom };
}

async function inFull(all: readonly DashboardRoom[], opened: string, rest = {}) {
  rooms = all;
  const { model, view } = fakeClass(all, rest);
  const onlead = vi.fn();
  render(RoomFull, { model, view, opened, onlead });
  await settled();
  return onlead;
}

const setSpeed = (value: string) => fireEvent.change(screen.getByLabelText('Speed'), { target: { value } });

const card = (number: number): HTMLElement => screen.getByRole('listitem', { name: `Room ${number}` });
const button = (name: string | RegExp): HTMLElement => screen.getByRole('button', { name });

const openMenu = () => fireEvent.click(button('More controls'));

const SLIPPED = /made a mistake/;

/** Takes up what a room was asked, as done. */
async function done({ line }: DashboardRoom, name: 'act' | 'arrange'): Promise<unknown> {
  const { request, answer } = line.take(name);
  if (name === 'act') (answer as (reply: { ok: true; log: null }) => void)({ ok: true, log: null });
  else (answer as (reply: { ok: true }) => void)({ ok: true });
  await line.flush();
  return request.command;
}

const accept = {
  seq: 1,
  at: 0,
  type: 'sent',
  letter: { id: 'L1', from: 'P1', to: 'A1', kind: 'accept', n: 1, value: '06:00' },
} as const;

const student = (rest: Partial<StudentOfClass> = {}): StudentOfClass => ({
  student: 's1',
  name: 'Ada',
  place: { room: 'ROOM01', seat: 'A2', role: 'player' },
  is: 'here',
  awayFor: 0,
  listed: true,
  ...rest,
});

describe('the dashboard’s room cards', () => {
  test('show each room’s status, and update within a second of a new event', async () => {
    const one = await dashboardRoom('ROOM01', { people: { P1: {} } });
    const two = await dashboardRoom('ROOM02', { phase: 'lobby' });
    await board([one, two]);
    expect(within(card(1)).getByText('Nothing chosen')).toBeTruthy();
    expect(within(card(2)).getByText('Not started')).toBeTruthy();
    expect(within(card(1)).queryByText(SLIPPED)).toBeNull();
    one.line.send('log', { session: 'g-ROOM01', from: 0, events: [accept] });
    await one.line.flush();
    await vi.advanceTimersByTimeAsync(1000);
    expect(within(card(1)).getByText(SLIPPED)).toBeTruthy();
  });

  test('announce a chosen time, and show each general’s notebook', async () => {
    const one = await dashboardRoom('ROOM01', { events: [accept] });
    await board([one]);
    const vote = (seq: number, by: 'A1' | 'A2', re: string): GameEvent => ({
      seq,
      at: 0,
      type: 'answered',
      by,
      re,
      notebook: { promised: 1, accepted: { n: 1, value: '06:00' } },
      reply: { id: `${re}r`, from: by, to: 'P1', kind: 'accepted', n: 1, value: '06:00', re },
    });
    const second = { ...accept, seq: 3, letter: { ...accept.letter, id: 'L2', to: 'A2' } } as const;
    const votes = [vote(2, 'A1', 'L1'), second, vote(4, 'A2', 'L2')];
    expect(screen.queryByText('Room 1: 06:00 chosen')).toBeNull();
    one.line.send('log', { session: 'g-ROOM01', from: 1, events: votes });
    await one.line.flush();
    await vi.advanceTimersByTimeAsync(1000);
    expect(screen.getByText('Room 1: 06:00 chosen')).toBeTruthy();
    expect(within(card(1)).getByText('No one knows yet')).toBeTruthy();
    expect(within(card(1)).getByTitle('general 1: bot').textContent).toMatch(/accepted.*#1\s06:00/s);
    expect(within(card(1)).getByTitle('general 3: bot').textContent).toContain('no promise');
  });

  test('count the letters that are held up, and show whose move it is after a long wait', async () => {
    const prepare = (seq: number, to: string) =>
      ({ seq, at: 0, type: 'sent', letter: { id: to, from: 'P1', to, kind: 'prepare', n: 1 } }) as const;
    const departs = (seq: number, letter: string, due: number | null) =>
      ({ seq, at: 0, type: 'departed', letter, copy: 1, due, fate: 'arrive', until: null }) as const;
    const events = [
      prepare(1, 'A1'),
      departs(2, 'A1', 60_000),
      prepare(3, 'A3'),
      departs(4, 'A3', null),
      prepare(5, 'A2'),
      { seq: 6, at: 0, type: 'delivered', letter: 'A2', copy: 1 },
    ];
    const series = { number: 2, nextIn: null, ready: [] };
    await board([await dashboardRoom('ROOM01', { events, people: { A2: {} }, rest: { series } })], {
      students: [student()],
    });
    await vi.advanceTimersByTimeAsync(4200);
    expect(card(1).textContent).toMatch(/Battle 2.*1 letter held/s);
    expect(button(/^general 2: NA2/).textContent).not.toContain('to move');
    await vi.advanceTimersByTimeAsync(26_000);
    expect(button(/^general 2: NA2/).textContent).toMatch(/to move\s*0:30/);
  });

  test.each([
    [1, 1],
    [2, 2],
    [3, 0],
  ])('of %i rooms show %i tables of rounds', async (count, tables) => {
    const codes = ['ROOM01', 'ROOM02', 'ROOM03'].slice(0, count);
    await board(await Promise.all(codes.map((code) => dashboardRoom(code, { events: [accept] }))));
    expect(screen.queryAllByRole('table')).toHaveLength(tables);
  });

  test('have a table that follows the game, and obeys “Hide names” and “Hide outcomes”', async () => {
    const one = await dashboardRoom('ROOM01', { people: { P1: {} } });
    await board([one]);
    one.line.send('log', { session: 'g-ROOM01', from: 0, events: [accept] });
    await one.line.flush();
    await vi.advanceTimersByTimeAsync(1000);
    expect(screen.getByRole('table').textContent).toMatch(/#1\s+NP1\s+06:00.*Too few promises/s);
    setHiddenOnScreen('names', true);
    await settled();
    expect(card(1).innerHTML).not.toContain('NP1');
    setHiddenOnScreen('outcomes', true);
    await settled();
    expect(screen.queryByRole('table')).toBeNull();
  });

  test('are compact in a large class, with a count of those in trouble', async () => {
    const all = [await dashboardRoom('ROOM01', { people: { A2: { here: false } } })];
    for (let i = 10; i < 22; i += 1) all.push(await dashboardRoom(`ROOM${i}`));
    await board(all, { students: [student({ is: 'away', awayFor: 20 })] });
    expect(within(card(1)).getByRole('img', { name: '1 needs help' })).toBeTruthy();
    expect(card(2).textContent).not.toMatch(/no promise|help/);
  });

  test('flag a room once a student has been offline for 15 seconds by the class’s count', async () => {
    const one = await dashboardRoom('ROOM01', { people: { A2: { here: false } } });
    await board([one, await dashboardRoom('ROOM02')], { students: [student({ is: 'away', awayFor: 13 })] });
    expect(within(card(1)).getByText('general 2: NA2, away')).toBeTruthy();
    expect(screen.queryByText('1 needs help')).toBeNull();
    await vi.advanceTimersByTimeAsync(2000);
    expect(within(card(1)).getByText('Offline 0:15')).toBeTruthy();
    expect(screen.getByText('1 needs help')).toBeTruthy();
    expect(within(card(2)).queryByText(/Offline/)).toBeNull();
  });

  test('show no outcomes or mistakes after “Hide outcomes”, until “Show outcomes” is pressed', async () => {
    const all = [await dashboardRoom('ROOM01', { events: [accept], people: { P1: {} } })];
    await board(all);
    await openMenu();
    await fireEvent.click(button('Hide outcomes'));
    cleanup();
    const { onroom } = await board(all);
    expect(card(1).textContent).not.toMatch(/chosen|06:00|mistake|promise/);
    await fireEvent.click(button('Open room 1'));
    expect(onroom).toHaveBeenCalledExactlyOnceWith('ROOM01');
    await openMenu();
    await fireEvent.click(button('Show outcomes'));
    expect(within(card(1)).getByText(SLIPPED)).toBeTruthy();
  });

  test('come with a “Seat them” button that seats latecomers in one press', async () => {
    const { teach } = await board([await dashboardRoom('ROOM01')], { students: [student({ place: null })] });
    await fireEvent.click(button('Seat them'));
    expect(teach).toHaveBeenCalledExactlyOnceWith({ type: 'seat', all: false });
  });
});

describe('running rooms', () => {
  test('“Pause all” is sent only to rooms with a running game', async () => {
    const one = await dashboardRoom('ROOM01');
    const two = await dashboardRoom('ROOM02', { phase: 'lobby' });
    await board([one, two]);
    await fireEvent.click(button('Pause all'));
    expect(await done(one, 'act')).toEqual({ type: 'pause' });
    expect(two.line.asked).toEqual([]);
  });

  test('paused rooms can be resumed while another runs', async () => {
    const all = [await dashboardRoom('ROOM01'), await dashboardRoom('ROOM02', { running: false })] as const;
    await board(all);
    await fireEvent.click(button('Resume all'));
    expect(all[0].line.asked).toEqual([]);
    expect(await done(all[1], 'act')).toEqual({ type: 'resume' });
  });

  test('the speed is set in every room, and a refusal names its room', async () => {
    const one = await dashboardRoom('ROOM01');
    const two = await dashboardRoom('ROOM02');
    await board([one, two]);
    await openMenu();
    const offered = () => screen.getAllByRole('option').map((option) => option.textContent.trim());
    expect(offered()).toEqual(['0.5×', '1×', '2×', 'More…']);
    await setSpeed('more');
    expect([offered(), one.line.asked]).toEqual([['0.5×', '1×', '2×', '4×', '8×'], []]);
    await setSpeed('4');
    expect(await done(one, 'arrange')).toEqual({ type: 'speed', speed: 4 });
    two.line.take('arrange').answer(refused('seats-empty'));
    await two.line.flush();
    await settled();
    expect(screen.getByRole('alert').textContent).toContain('Room 2: ');
  });

  test('during missions, the menu offers “Pause all”, but neither “End now” nor “Last orders”', async () => {
    await board([await dashboardRoom('ROOM01')], {}, []);
    await openMenu();
    expect(button('Pause all')).toBeTruthy();
    expect(screen.queryByRole('button', { name: /End now|Last orders/ })).toBeNull();
  });

  test('“End now” ends the games only after a confirmation', async () => {
    const one = await dashboardRoom('ROOM01');
    await board([one]);
    await openMenu();
    await fireEvent.click(button('End now'));
    expect(one.line.asked).toEqual([]);
    await fireEvent.click(button('Yes, end 1 game'));
    expect(await done(one, 'act')).toEqual({ type: 'end' });
  });

  test('“Last orders” starts each room’s final countdown with its own time limit, and skips rooms already counting', async () => {
    const quick = await dashboardRoom('ROOM01', { rest: { settings: { ...ROOM_DEFAULTS, dawn: 30_000 } } });
    const slow = await dashboardRoom('ROOM02', { events: [{ seq: 1, at: 0, type: 'dawn', ends: 60_000 }] });
    await board([quick, slow]);
    await openMenu();
    await fireEvent.click(button('Last orders'));
    expect(await done(quick, 'act')).toEqual({ type: 'dawn', within: 30_000 });
    expect(slow.line.asked).toEqual([]);
  });
});

describe('a room’s detail view', () => {
  test('leads to the next room, and after Escape its card has the focus', async () => {
    const all = [await dashboardRoom('ROOM01', { events: [accept] }), await dashboardRoom('ROOM02')];
    await inFull(all, 'ROOM02');
    expect(document.activeElement).toBe(button('All rooms'));
    expect(screen.getByText('Times that can still be chosen')).toBeTruthy();
    await fireEvent.click(button('Next room'));
    expect(screen.getByRole('heading', { level: 2, name: 'Room 1' })).toBeTruthy();
    await fireEvent.keyDown(window, { key: 'Escape' });
    expect(screen.queryByText('Times that can still be chosen')).toBeNull();
    await board(all);
    expect(document.activeElement).toBe(button('Open room 1, nothing chosen'));
  });

  test('says who did what wrong, and shows a raid until it ends', async () => {
    const one = await dashboardRoom('ROOM01', {
      people: { P1: {} },
      events: [accept, { seq: 2, at: 0, type: 'crashed', seat: 'A1' }],
    });
    await inFull([one], 'ROOM01');
    expect(screen.getByRole('list', { name: 'Mistakes' }).textContent).toMatch(
      /^NP1 The officer sent accept letters without/,
    );
    expect(screen.queryByRole('button', { name: /^(Raid|End raid|Capture)/ })).toBeNull();
    await fireEvent.click(button('Command the red army…'));
    await fireEvent.click(button(/^End raid on/));
    expect(await done(one, 'act')).toEqual({ type: 'recover', seat: 'A1' });
    one.line.send('log', { session: 'g-ROOM01', from: 2, events: [{ seq: 3, at: 0, type: 'recovered', seat: 'A1' }] });
    await one.line.flush();
    await vi.advanceTimersByTimeAsync(1000);
    expect(screen.queryByRole('button', { name: /^End raid on/ })).toBeNull();
  });

  test.each([
    ['playing', { battle: true }],
    ['lobby', {}],
    ['over', {}],
  ])('names nobody while names are hidden, in the phase %s', async (phase, rest) => {
    const people = { P1: {}, A1: { here: false }, A2: { program: true }, A3: { bot: true } };
    const one = await dashboardRoom('ROOM01', { phase, people, events: [accept], rest });
    const place = { room: 'ROOM01', seat: 'P1', role: 'player' };
    await inFull([one], 'ROOM01', { students: [{ student: 's1', name: 'NP1', place, is: 'here' }] });
    expect(document.body.innerHTML).toContain('NP1');
    setHiddenOnScreen('names', true);
    await vi.advanceTimersByTimeAsync(1000);
    expect(document.body.innerHTML).not.toMatch(/N[PA]\d|name deleted/);
    if (phase === 'lobby') return;
    expect(screen.getByRole('list', { name: 'Mistakes' }).textContent).toMatch(/^officer 1 The officer sent/);
  });

  test('has its own pause and speed', async () => {
    const one = await dashboardRoom('ROOM01');
    const two = await dashboardRoom('ROOM02');
    await inFull([one, two], 'ROOM02');
    await setSpeed('0.5');
    expect(await done(two, 'arrange')).toEqual({ type: 'speed', speed: 0.5 });
    await fireEvent.click(button('Pause'));
    expect(await done(two, 'act')).toEqual({ type: 'pause' });
    expect(one.line.asked).toEqual([]);
  });
});

describe('a room whose game is over', () => {
  const walking: GameEvent = {
    seq: 2,
    at: 0,
    type: 'departed',
    letter: 'L1',
    copy: 1,
    due: 4000,
    fate: 'arrive',
    until: null,
  };
  const over = { phase: 'over', running: false, events: [accept, walking, { seq: 3, at: 9, type: 'ended' }] } as const;

  test('its detail view has no controls for messengers or the clock, and offers the debrief', async () => {
    const one = await dashboardRoom('ROOM01', {
      ...over,
      rest: { record: true, you: { ...hostedRoom('ROOM01', {}).you, host: true } },
    });
    const judged = judge(
      PROTOCOLS,
      readRecord(`{"format":"three-armies.record/1","id":"g"}\n{"seq":1,"at":2,"type":"ended"}\n`),
    );
    if (!judged.ok) throw new Error(judged.flaw.code);
    one.line.send('verdict', { session: 'g-ROOM01', verdict: judged.verdict, extent: judged.extent });
    await one.line.flush();
    const onlead = await inFull([one], 'ROOM01');
    await fireEvent.click(document.querySelector('.messenger'));
    expect(screen.getByText(/still on the way when the game ended/)).toBeTruthy();
    for (const name of ['Capture', 'Hold', 'End now', 'Resume', 'Call last orders'])
      expect(screen.queryByRole('button', { name })).toBeNull();
    await fireEvent.click(button('Lead the debrief'));
    expect(onlead).toHaveBeenCalledExactlyOnceWith('g-ROOM01');
  });

  test('its card shows “Finished”, and marks who made a mistake', async () => {
    await board([await dashboardRoom('ROOM01', { ...over, people: { P1: {} } })]);
    expect(within(card(1)).getByText('Finished')).toBeTruthy();
    expect(within(card(1)).getByText(SLIPPED)).toBeTruthy();
  });
});

test('on the march, a room’s card names the fort where agreement broke, and its detail view opens there', async () => {
  const night = playedNight('road', { forgetful: true });
  const events = night.lines.slice(1, -1).map((line) => JSON.parse(line));
  const game = { ...hostedRoom('ROOM01', {}).game, header: night.views.P1.header };
  const all = [await dashboardRoom('ROOM01', { events, rest: { game } })];
  await board(all);
  const [fort] = within(card(1)).getAllByRole('img', { name: /split/ })[0].getAttribute('aria-label').match(/^\w+/);
  expect(card(1).textContent).toMatch(new RegExp(`forts in a row.*Agreement broke at ${fort}`, 's'));
  expect(card(1).textContent).not.toContain('Waiting at');
  cleanup();
  await inFull(all, 'ROOM01');
  expect(button(new RegExp(`^${fort}`)).tabIndex).toBe(0);
});
