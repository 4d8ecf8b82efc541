import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { ViewEvent } from '#shared/protocols/paxos/play/redact.ts';
import type { ClassView } from '#shared/wire/class-view.ts';
import { generateQuestion } from '#shared/protocols/paxos/questions/generate.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { ClassModel } from '#client/class/base/class-model.svelte.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { dashboardView, seatedView, studentDiscussion, studentView } from '../../support/classes.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';
import { OFFERED_PROTOCOLS } from '../../support/render.ts';
import { roomView } from '../../support/rooms.ts';

const PLACE = { code: 'CLASS2', token: 't'.repeat(32) };
const QUESTION = generateQuestion('knowing', 'seed');

let line = new FakeLine();
let model = open();

function open(): ClassModel {
  line = new FakeLine();
  return new ClassModel(OFFERED_PROTOCOLS, new Connection(line), PLACE);
}

async function online(): Promise<void> {
  line.open();
  await settled();
}

/** As a reload does: another page, another line, the same storage. */
async function reload(): Promise<void> {
  model.close();
  model = open();
  await online();
}

async function enterClass(view: ClassView): Promise<object> {
  const { request, answer } = line.take('enterClass');
  answer({ ok: true, class: view });
  await line.flush();
  return request;
}

async function show(view: ClassView): Promise<void> {
  line.send('class', view);
  await line.flush();
}

const inRoom = (code: string, session: string | null = null): RoomView =>
  roomView({ session, phase: session === null ? 'lobby' : 'playing', rest: { code } });

/** Answers the request to enter a room, which must be this one. */
async function enterRoom(code: string, session: string | null = null): Promise<object> {
  const { request, answer } = line.take('enter');
  expect(request.code).toBe(code);
  answer({
    ok: true,
    room: inRoom(code, session),
    log: session === null ? null : { session, from: 0, events: [] },
    verdict: null,
  });
  await line.flush();
  return request;
}

const codes = (): readonly string[] => [...model.rooms.keys()];
const prepare: ViewEvent = { at: 1, type: 'sent', letter: { id: 'L1', from: 'P1', to: 'A1', kind: 'prepare', n: 1 } };
const prepared = (code: string): readonly number[] => [...(model.rooms.get(code)?.play?.view.proposer.prepared ?? [])];

beforeEach(async () => {
  vi.useFakeTimers();
  localStorage.clear();
  model = open();
  await online();
});

afterEach(() => {
  model.close();
  vi.useRealTimers();
});

describe('being in a class', () => {
  test('a student without a seat enters the class but no room', async () => {
    expect(await enterClass(studentView())).toEqual(PLACE);
    expect([model.view?.role, codes(), line.asked]).toEqual(['student', [], []]);
  });

  test('a seated student also enters their room, with the same token', async () => {
    await enterClass(studentView());
    await show(seatedView('ROOM22'));
    expect(await enterRoom('ROOM22')).toEqual({
      code: 'ROOM22',
      token: PLACE.token,
      session: null,
      have: 0,
      beside: true,
    });
    expect(model.rooms.get('ROOM22')?.view?.code).toBe('ROOM22');
    await show(seatedView('ROOM22', { more: false }));
    expect(line.asked).toEqual([]);
  });

  test('a student who is seated elsewhere leaves the old room behind', async () => {
    await enterClass(seatedView('ROOM22'));
    await enterRoom('ROOM22');
    const old = model.rooms.get('ROOM22');
    await show(seatedView('ROOM33'));
    await enterRoom('ROOM33');
    expect(codes()).toEqual(['ROOM33']);
    line.send('room', inRoom('ROOM22', 'g9'));
    await line.flush();
    expect(old?.view?.game).toBeNull();
    expect([line.connected, line.asked]).toEqual([true, []]);
  });

  test('a student removed from a room enters it again when the class seats them there again', async () => {
    await enterClass(seatedView('ROOM22'));
    await enterRoom('ROOM22');
    line.send('out', 'removed', 'ROOM22');
    await line.flush();
    expect(model.rooms.get('ROOM22')?.trouble).toBe('removed');
    await show(seatedView('ROOM22'));
    await enterRoom('ROOM22');
    expect(model.rooms.get('ROOM22')?.trouble).toBeNull();
  });

  test('the instructor enters every room of the class, and each room’s model takes only its own updates', async () => {
    await enterClass(dashboardView(['ROOM22', 'ROOM33']));
    await enterRoom('ROOM22', 'g2');
    await enterRoom('ROOM33', 'g3');
    expect([codes(), prepared('ROOM22'), prepared('ROOM33')]).toEqual([['ROOM22', 'ROOM33'], [], []]);
    line.send('log', { session: 'g3', from: 0, events: [prepare] });
    line.send('room', roomView({ session: 'g2', rest: { code: 'ROOM22', armies: 5 } }));
    await line.flush();
    expect([prepared('ROOM22'), prepared('ROOM33')]).toEqual([[], [1]]);
    expect([model.rooms.get('ROOM22')?.view?.armies, model.rooms.get('ROOM33')?.view?.armies]).toEqual([5, 3]);
    expect(line.asked).toEqual([]);
    await show(dashboardView(['ROOM33', 'ROOM44']));
    expect([codes(), line.asked]).toEqual([['ROOM33', 'ROOM44'], ['enter']]);
  });

  test('a command sent from a room of the class carries that room’s code', async () => {
    await enterClass(dashboardView(['ROOM22', 'ROOM33']));
    await enterRoom('ROOM22', 'g2');
    await enterRoom('ROOM33', 'g3');
    void model.rooms.get('ROOM33')?.arrange({ type: 'start' });
    expect(line.take('arrange').request).toMatchObject({ room: 'ROOM33', command: { type: 'start' } });
    void model.rooms.get('ROOM22')?.rule({ type: 'pause' });
    expect(line.take('act').request).toMatchObject({ room: 'ROOM22', command: { type: 'pause' } });
  });

  test('after reconnecting, the model enters the class and the room again', async () => {
    await enterClass(seatedView('ROOM22'));
    await enterRoom('ROOM22', 'g2');
    line.drop();
    expect(model.status.state).toBe('offline');
    await online();
    expect(line.asked).toEqual(['enterClass', 'enter']);
  });

  test('the model counts the nudges that it receives', async () => {
    await enterClass(seatedView('ROOM22'));
    line.send('nudged');
    line.send('nudged');
    await line.flush();
    expect(model.nudges).toBe(2);
  });

  test('closing the model disconnects, and leaves no timers or rooms', async () => {
    await enterClass(seatedView('ROOM22'));
    await enterRoom('ROOM22', 'g2');
    model.close();
    await settled();
    expect([vi.getTimerCount(), line.connected, codes()]).toEqual([0, false, []]);
  });
});

describe('losing access to the class', () => {
  test('after a “moved” event, the model enters the class again but not the room', async () => {
    await enterClass(seatedView('ROOM22'));
    await enterRoom('ROOM22');
    line.send('outOfClass', 'moved');
    await line.flush();
    expect(line.asked).toEqual(['enterClass']);
    await enterClass(seatedView('ROOM22'));
    expect(line.asked).toEqual([]);
  });

  test('a removed student gets the error “removed”, and the model disconnects without retrying', async () => {
    await enterClass(seatedView('ROOM22'));
    await enterRoom('ROOM22');
    line.send('outOfClass', 'removed');
    await line.flush();
    await vi.advanceTimersByTimeAsync(60_000);
    expect([model.trouble, line.connected, line.asked]).toEqual(['removed', false, []]);
  });

  test('an invalid token puts the model in the error state “bad-token”', async () => {
    line.take('enterClass').answer(refused('bad-token'));
    await line.flush();
    expect(model.trouble).toMatchObject({ code: 'bad-token' });
  });

  test.each([
    ['store-down', {}, 1000],
    ['moved', {}, 1000],
    ['too-fast', { seconds: 4 }, 4000],
  ] as const)(
    'after the refusal %s, entering the class is retried only after the required delay',
    async (code, params, wait) => {
      line.take('enterClass').answer(refused(code, params));
      await line.flush();
      await vi.advanceTimersByTimeAsync(wait - 1);
      expect(line.asked).toEqual([]);
      await vi.advanceTimersByTimeAsync(1);
      expect(line.asked).toEqual(['enterClass']);
    },
  );
});

describe('sending commands to the class', () => {
  const asked = seatedView('ROOM22', { discussion: studentDiscussion(QUESTION) });

  /** The student is asked something, and answers; what was sent for it. */
  async function guess(done = vi.fn()): Promise<{ readonly id: string; readonly command: object }> {
    await enterClass(asked);
    await enterRoom('ROOM22');
    void model.study({ type: 'vote', discussion: 1, option: 'yes' }).then(done);
    return line.take('study').request;
  }

  test('a command whose reply was lost is resent with the same id', async () => {
    const done = vi.fn();
    const first = await guess(done);
    line.drop();
    await online();
    await enterClass(asked);
    await enterRoom('ROOM22');
    expect(done).not.toHaveBeenCalled();
    const second = line.take('study');
    expect(second.request).toEqual(first);
    second.answer({ ok: true });
    await line.flush();
    expect(done).toHaveBeenCalledExactlyOnceWith(null);
  });

  test('a pending command is resent with the same id after a reload', async () => {
    const first = await guess();
    await reload();
    await enterClass(asked);
    await enterRoom('ROOM22');
    expect(line.take('study').request).toEqual(first);
  });

  test('a first-round vote that is resent after the second round has begun is still labelled as first-round', async () => {
    await guess();
    line.drop();
    await online();
    await enterClass(seatedView('ROOM22', { discussion: studentDiscussion(QUESTION, { stage: 'second-vote' }) }));
    await enterRoom('ROOM22');
    expect(line.take('study').request.command).toMatchObject({ round: 'first' });
    expect(model.pendingVote).toBeUndefined();
  });

  test('a pending “leave” command is resent unchanged, although the question on show has changed', async () => {
    await enterClass(asked);
    await enterRoom('ROOM22');
    void model.study({ type: 'leave' });
    const first = line.take('study').request;
    line.drop();
    await online();
    await enterClass(seatedView('ROOM22'));
    await enterRoom('ROOM22');
    expect(line.take('study').request).toEqual(first);
  });

  test('a rate-limited instructor’s command is resent after the delay that the server gives', async () => {
    await enterClass(dashboardView([]));
    const done = vi.fn();
    void model.teach({ type: 'seat', all: false }).then(done);
    const { request, answer } = line.take('teach');
    answer(refused('too-fast', { seconds: 2 }));
    await line.flush();
    expect(line.asked).toEqual([]);
    await vi.advanceTimersByTimeAsync(2000);
    const again = line.take('teach');
    expect(again.request).toEqual(request);
    again.answer({ ok: true });
    await line.flush();
    expect(done).toHaveBeenCalledExactlyOnceWith(null);
  });

  test('a step asks the server to track the rules that each student keeps', async () => {
    await enterClass(dashboardView([]));
    void model.teach({ type: 'go', from: 0, to: 1 });
    expect(line.take('teach').request.command).toEqual({ type: 'go', from: 0, to: 1, tracksRules: true });
  });

  test('a refusal is returned to the caller, and shown until the next command', async () => {
    await enterClass(dashboardView([]));
    const done = vi.fn();
    void model.teach({ type: 'seat', all: false }).then(done);
    line.take('teach').answer(refused('nobody-waits'));
    await line.flush();
    expect(done).toHaveBeenCalledExactlyOnceWith(refused('nobody-waits'));
    expect(model.refusal).toEqual(refused('nobody-waits'));
    void model.teach({ type: 'lock', on: true });
    expect(model.refusal).toBeNull();
  });
});

describe('an instructor’s commands that arrive late', () => {
  const dashboard = (elapsed, rest = {}) => ({
    ...dashboardView([]),
    agenda: { ...dashboardView([]).agenda, elapsed },
    ...rest,
  });

  test('a page that is left while offline delivers its last command, and then disconnects', async () => {
    await enterClass(dashboard(null));
    line.drop();
    const close = vi.spyOn(model, 'close');
    model.closeWhenAnswered();
    void model.teach({ type: 'next-meeting', from: 1 });
    await online();
    await enterClass(dashboard(null));
    const { request, answer } = line.take('teach');
    expect([request.command.type, close.mock.calls.length]).toEqual(['next-meeting', 0]);
    answer({ ok: true });
    await line.flush();
    expect(close).toHaveBeenCalledOnce();
  });

  test.each([
    ['starts a meeting before any step', null, { section: null }, true],
    ['starts a meeting during another', 5000, { section: null }, undefined],
    ['ends a sitting', null, { recess: true }, undefined],
  ])(
    'a command that %s has the “unbegun” flag only if it starts a meeting while none is running',
    async (_, elapsed, fields, unbegun) => {
      await enterClass(dashboard(elapsed));
      void model.teach({ type: 'hold-meeting', from: 1, meeting: 1, ...fields });
      expect(line.take('teach').request.command.unbegun).toBe(unbegun);
    },
  );

  test('a refusal is cleared once a class update shows that the command took effect, but a later refusal stays', async () => {
    await enterClass(dashboard(null));
    model.refusal = refused('changed-meanwhile');
    model.withdrawRefusalIf(({ locked }) => locked);
    expect(model.refusal).not.toBeNull();
    await show(dashboard(null, { locked: true }));
    expect(model.refusal).toBeNull();
    model.refusal = refused('log-full');
    await show(dashboard(null, { locked: true }));
    expect(model.refusal).not.toBeNull();
  });
});
