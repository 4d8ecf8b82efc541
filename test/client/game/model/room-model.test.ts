import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { ViewEvent } from '#shared/protocols/paxos/play/redact.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { LogFrame } from '#shared/wire/wire.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';
import { OFFERED_PROTOCOLS } from '../../support/render.ts';
import { roomView } from '../../support/rooms.ts';

const PLACE = { code: 'K7Q4MX', token: 't'.repeat(32) };

const PREPARE = { type: 'prepare', to: ['A1'], n: 1 } as const;

const prepare = (n: number): ViewEvent => ({
  at: n,
  type: 'sent',
  letter: { id: `L${n}`, from: 'P1', to: 'A1', kind: 'prepare', n },
});

const log = (from: number, ...events: ViewEvent[]): LogFrame => ({ session: 'g1', from, events });

let line = new FakeLine();
let model = open();

function open(): RoomModel {
  line = new FakeLine();
  return new RoomModel(OFFERED_PROTOCOLS, new Connection(line), PLACE);
}

/** As a reload does: another page, another line, the same storage. */
async function reload(): Promise<void> {
  model.close();
  model = open();
  line.open();
  await settled();
}

async function enter(
  room: RoomView = roomView(),
  frame: LogFrame | null = log(0),
): Promise<{ session: string | null; have: number }> {
  const { request, answer } = line.take('enter');
  answer({ ok: true, room, log: frame, verdict: null });
  await line.flush();
  return { session: request.session, have: request.have };
}

/** What the fold of the player's own log holds: the numbers that it has prepared. */
const prepared = (): readonly number[] => [...(model.play?.view.proposer.prepared ?? [])];

beforeEach(async () => {
  vi.useFakeTimers();
  localStorage.clear();
  model = open();
  line.open();
  await settled();
});

afterEach(() => {
  model.close();
  vi.useRealTimers();
});

describe('entering', () => {
  test('the first entry asks for the whole log, and applies its events', async () => {
    expect(await enter(roomView(), log(0, prepare(1)))).toEqual({ session: null, have: 0 });
    expect(model.play?.seat).toBe('P1');
    expect(prepared()).toEqual([1]);
    line.send('log', log(1, prepare(2)));
    await line.flush();
    expect(prepared()).toEqual([1, 2]);
  });

  test('a reconnect asks only for the events after the last one held, and applies none twice', async () => {
    await enter(roomView(), log(0, prepare(1), prepare(2)));
    line.drop();
    expect(model.status.state).toBe('offline');
    line.open();
    await settled();
    expect(await enter(roomView(), log(2, prepare(3)))).toEqual({ session: 'g1', have: 2 });
    expect(prepared()).toEqual([1, 2, 3]);
    expect(model.play?.view.count).toBe(3);
  });

  test('a log frame that overlaps the events held adds only the new ones', async () => {
    await enter(roomView(), log(0, prepare(1), prepare(2)));
    line.send('log', log(1, prepare(2), prepare(3)));
    await line.flush();
    expect(model.play?.view.count).toBe(3);
  });

  test('a gap in the log makes the model enter again and ask for the missing events', async () => {
    await enter(roomView(), log(0, prepare(1)));
    line.send('log', log(3, prepare(4)));
    await line.flush();
    expect(prepared()).toEqual([1]);
    expect(await enter(roomView(), log(1, prepare(2), prepare(3), prepare(4)))).toEqual({ session: 'g1', have: 1 });
    expect(prepared()).toEqual([1, 2, 3, 4]);
  });

  test('changing seats discards the log, and fetches it again from the start', async () => {
    await enter(roomView(), log(0, prepare(1)));
    line.send('room', roomView({ seat: 'P2' }));
    await line.flush();
    expect(model.play?.seat).toBe('P2');
    expect(await enter(roomView({ seat: 'P2' }), log(0))).toMatchObject({ have: 0 });
    expect(prepared()).toEqual([]);
  });

  test('a seat change while offline discards the old seat’s log', async () => {
    await enter(roomView(), log(0, prepare(1)));
    line.drop();
    line.open();
    await settled();
    // The server cannot know that the one event held was of another seat.
    await enter(roomView({ seat: 'P2' }), log(1, prepare(9)));
    expect(model.play?.seat).toBe('P2');
    expect(prepared()).toEqual([]);
    expect(await enter(roomView({ seat: 'P2' }), log(0, prepare(8), prepare(9)))).toMatchObject({ have: 0 });
    expect(prepared()).toEqual([8, 9]);
  });

  test('the next game starts with an empty log', async () => {
    await enter(roomView(), log(0, prepare(1), { at: 9, type: 'ended' }));
    line.send('room', roomView({ session: 'g2' }));
    await line.flush();
    expect(await enter(roomView({ session: 'g2' }), { session: 'g2', from: 0, events: [prepare(5)] })).toEqual({
      session: 'g2',
      have: 0,
    });
    expect(prepared()).toEqual([5]);
  });

  test('whoever changes seats after the end still sees the game from the old one', async () => {
    await enter(roomView(), log(0, prepare(1), { at: 9, type: 'ended' }));
    line.send('room', roomView({ seat: 'A2', phase: 'over' }));
    await line.flush();
    expect(line.asked).toEqual([]);
    expect([model.play?.seat, model.view?.you.seat]).toEqual(['P1', 'A2']);
  });

  test('an invalid token puts the model in the error state “bad-token”, without retries', async () => {
    line.take('enter').answer(refused('bad-token'));
    await line.flush();
    expect(model.trouble).toMatchObject({ code: 'bad-token' });
    await vi.advanceTimersByTimeAsync(60_000);
    expect(line.asked).toEqual([]);
  });

  test('closing the model disconnects, and leaves no timers', async () => {
    model.close();
    await settled();
    expect(vi.getTimerCount()).toBe(0);
    expect(line.connected).toBe(false);
  });

  test('while the server’s storage is down, entering is retried after the delay that it gives', async () => {
    line.take('enter').answer(refused('store-down', { seconds: 3 }));
    await line.flush();
    await vi.advanceTimersByTimeAsync(2999);
    expect(line.asked).toEqual([]);
    await vi.advanceTimersByTimeAsync(1);
    await enter();
    expect(model.view?.code).toBe('K7Q4MX');
  });

  test('a host without a seat sees every move, the rules that it broke, and the messengers under way', async () => {
    const host = roomView({ seat: null, role: 'instructor' });
    const letter = { id: 'L1', from: 'P1', to: 'A2', kind: 'accept', n: 1, value: '06:00' } as const;
    const walking = () => [...(model.watch?.game.walkers.values() ?? [])].map((walker) => walker.letter.id);
    await enter(host, log(0, { seq: 1, at: 0, type: 'sent', letter }));
    line.send(
      'log',
      log(1, { seq: 2, at: 0, type: 'departed', letter: 'L1', copy: 1, due: 5000, fate: 'arrive', until: null }),
    );
    await line.flush();
    expect(model.play).toBeNull();
    expect(model.watch?.game.seen.map(({ event, broken }) => [event.type, broken])).toEqual([
      ['sent', ['O1']],
      ['departed', []],
    ]);
    expect(walking()).toEqual(['L1']);
    line.send('log', log(2, { seq: 3, at: 5000, type: 'delivered', letter: 'L1', copy: 1 }));
    await line.flush();
    expect(walking()).toEqual([]);
  });
});

describe('sending moves', () => {
  test('a move resolves when it is acknowledged, and its events have been applied by then', async () => {
    await enter();
    let held: readonly number[] = [];
    void model.act(PREPARE).then(() => {
      held = prepared();
    });
    line.take('act').answer({ ok: true, log: log(0, prepare(1)) });
    await line.flush();
    expect(held).toEqual([1]);
    expect(model.pending).toEqual([]);
  });

  test('a reload while sending sends the same command once more, under the same id', async () => {
    await enter();
    void model.act(PREPARE);
    const first = line.take('act').request;
    await reload();
    expect(line.asked).toEqual(['enter']);
    await enter(roomView(), log(0, prepare(1)));
    const second = line.take('act');
    expect(second.request).toEqual(first);
    second.answer({ ok: true, log: null });
    await line.flush();
    await reload();
    await enter(roomView(), log(0, prepare(1)));
    expect(line.asked).toEqual([]);
  });

  test('repeating a pending move after a reload sends it once, and resolves every caller', async () => {
    await enter();
    void model.act(PREPARE);
    line.take('act');
    await reload();
    await enter();
    const done = vi.fn();
    void model.act({ ...PREPARE }).then(done);
    void model.act({ ...PREPARE }).then(done);
    expect(model.pending).toHaveLength(1);
    line.take('act').answer({ ok: true, log: log(0, prepare(1)) });
    await line.flush();
    expect(done).toHaveBeenCalledTimes(2);
    expect(line.asked).toEqual([]);
    // Once it is done, the same is meant anew; and another one in between makes it another one as well.
    for (const n of [1, 2, 1]) void model.act({ ...PREPARE, n });
    expect(new Set(model.pending.map(({ id }) => id)).size).toBe(3);
  });

  test('a move whose acknowledgement was lost is resent with the same id', async () => {
    await enter();
    const done = vi.fn();
    void model.act(PREPARE).then(done);
    const first = line.take('act');
    first.answer({ ok: true, log: log(0, prepare(1)) });
    line.drop();
    line.open();
    await settled();
    expect(done).not.toHaveBeenCalled();
    await enter(roomView(), log(0, prepare(1)));
    const second = line.take('act');
    expect(second.request.id).toBe(first.request.id);
    second.answer({ ok: true, log: null });
    await line.flush();
    expect(done).toHaveBeenCalledExactlyOnceWith(null);
    expect(prepared()).toEqual([1]);
  });

  test('moves are sent one at a time, in order', async () => {
    await enter();
    void model.act(PREPARE);
    void model.act({ ...PREPARE, n: 2 });
    const first = line.take('act');
    expect(line.asked).toEqual([]);
    first.answer({ ok: true, log: null });
    await line.flush();
    expect(line.take('act').request.command).toMatchObject({ n: 2 });
  });

  test('a refused move returns the refusal, and is not resent after a reload', async () => {
    await enter();
    const done = vi.fn();
    void model.act(PREPARE).then(done);
    line.take('act').answer(refused('blocked', { rule: 'O1' }));
    await line.flush();
    expect(done).toHaveBeenCalledExactlyOnceWith(refused('blocked', { rule: 'O1' }));
    await reload();
    await enter();
    expect(line.asked).toEqual([]);
  });

  test.each([
    ['store-down', {}, 1000],
    ['too-fast', { seconds: 4 }, 4000],
  ] as const)('after the refusal %s, the move is resent after a delay', async (code, params, wait) => {
    await enter();
    const done = vi.fn();
    void model.act(PREPARE).then(done);
    const { request, answer } = line.take('act');
    answer(refused(code, params));
    await line.flush();
    // Another act does not push past the pause.
    void model.act({ ...PREPARE, n: 2 });
    await vi.advanceTimersByTimeAsync(wait - 1);
    expect(line.asked).toEqual([]);
    await vi.advanceTimersByTimeAsync(1);
    const again = line.take('act');
    expect(again.request).toEqual(request);
    again.answer({ ok: true, log: null });
    await line.flush();
    expect(done).toHaveBeenCalledExactlyOnceWith(null);
  });

  test.each(['moved', 'not-entered'] as const)(
    'after the refusal %s, the model enters the room again and then resends the move',
    async (code) => {
      await enter();
      void model.act(PREPARE);
      const { request, answer } = line.take('act');
      answer(refused(code));
      await line.flush();
      expect(line.asked).toEqual(['enter']);
      await enter();
      expect(line.take('act').request).toEqual(request);
    },
  );

  test('a move that is still queued when its game ends is sent with that game’s id', async () => {
    await enter();
    void model.act(PREPARE);
    line.drop();
    line.open();
    await settled();
    await enter(roomView({ session: 'g2' }), { session: 'g2', from: 0, events: [] });
    await vi.advanceTimersByTimeAsync(0);
    expect(line.take('act').request.seen).toEqual({ session: 'g1', have: 0 });
  });

  test('the same move in the next game gets a new id', async () => {
    await enter();
    void model.act(PREPARE);
    line.send('room', roomView({ session: 'g2' }));
    await line.flush();
    void model.act(PREPARE);
    expect(new Set(model.pending.map(({ id }) => id)).size).toBe(2);
  });

  test('a lobby command is sent, and resolves when it is acknowledged', async () => {
    await enter(roomView({ session: null, phase: 'lobby', seat: null }), null);
    const done = vi.fn();
    void model.arrange({ type: 'sit', seat: 'any' }).then(done);
    const { request, answer } = line.take('arrange');
    expect(request.command).toEqual({ type: 'sit', seat: 'any' });
    answer({ ok: true });
    await line.flush();
    expect(done).toHaveBeenCalledExactlyOnceWith(null);
  });
});

describe('the room', () => {
  test('a removed player gets the error “removed”, and the model doesn’t retry', async () => {
    await enter();
    line.send('out', 'removed', PLACE.code);
    await line.flush();
    expect(model.trouble).toBe('removed');
    await vi.advanceTimersByTimeAsync(60_000);
    expect(line.asked).toEqual([]);
  });

  test('after a “moved” event, the model enters again and asks only for new events', async () => {
    await enter(roomView(), log(0, prepare(1)));
    line.send('out', 'moved', PLACE.code);
    await line.flush();
    expect(await enter(roomView(), log(1))).toEqual({ session: 'g1', have: 1 });
  });

  test('game time goes on only while the game runs', async () => {
    await enter(roomView({ game: { now: 5000, running: true } }));
    await vi.advanceTimersByTimeAsync(1500);
    expect(model.now()).toBe(6500);
    line.send('room', roomView({ game: { now: 6600, running: false } }));
    await line.flush();
    await vi.advanceTimersByTimeAsync(1500);
    expect(model.now()).toBe(6600);
  });

  test('game time stands still while the server is away', async () => {
    await enter(roomView({ game: { now: 5000, running: true } }));
    await vi.advanceTimersByTimeAsync(1000);
    line.drop();
    await vi.advanceTimersByTimeAsync(20_000);
    expect(model.now()).toBe(6000);
  });

  test('game time goes as fast as the room says', async () => {
    await enter(roomView({ game: { now: 5000, running: true, speed: 4 } }));
    await vi.advanceTimersByTimeAsync(1500);
    expect(model.now()).toBe(11_000);
  });

  test('updates about another room or its game are ignored', async () => {
    await enter();
    line.send('room', roomView({ session: 'g9', rest: { code: 'OTHER2' } }));
    line.send('log', { session: 'g9', from: 0, events: [prepare(1)] });
    line.send('out', 'removed', 'OTHER2');
    await line.flush();
    expect([model.view?.code, model.trouble, prepared(), line.asked]).toEqual(['K7Q4MX', null, [], []]);
  });

  test('a “dawn” event, which starts the final countdown, sets the time at which the game ends', async () => {
    await enter();
    line.send('log', log(0, { at: 1000, type: 'dawn', ends: 61_000 }));
    await line.flush();
    expect(model.ends).toBe(61_000);
  });
});
