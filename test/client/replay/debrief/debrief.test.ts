import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { flushSync } from 'svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { DebriefFollower, firstDebriefCursor } from '#client/platform/net/debrief-follow.svelte.ts';
import LeadDebrief from '#client/pages/LeadDebrief.svelte';
import * as stored from '#client/replay/library/stored-names.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { DebriefCursor } from '#shared/wire/debrief.ts';
import { exampleText } from '../../../support/example-text.ts';
import { PATIENCE_MS } from '../../../support/patience.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';
import { exampleSession } from '../../support/replays.ts';
import Under from '../../support/Under.svelte';

const SESSION = exampleSession('story-crossing').record.header.id;
const NAMED = 'class GR8 CAT';
const NOBODY = { ok: true, follow: 0, wander: 0 } as const;

let line: FakeLine;
let connection: Connection;
let led: DebriefFollower;

const at = (seq: number, rest: Partial<DebriefCursor> = {}): DebriefCursor => ({
  ...firstDebriefCursor(SESSION),
  seq,
  ...rest,
});

/** For all who wait for time: pauses between two moves. */
async function pass(milliseconds: number): Promise<void> {
  await vi.advanceTimersByTimeAsync(milliseconds);
  await settled();
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  line = new FakeLine();
  connection = new Connection(line);
  line.open();
  led = new DebriefFollower(connection.request);
});

afterEach(() => {
  cleanup();
  connection.close();
  vi.useRealTimers();
});

describe('the leader’s page', () => {
  test('sends the first move at once, and then only the latest of those that follow', async () => {
    led.begin(at(0));
    for (const seq of [1, 2, 3]) led.move(at(seq));
    const first = line.take('lead');
    expect(first.request).toEqual({ cursor: at(0) });
    expect(line.asked).toEqual([]);
    first.answer({ ok: true, follow: 2, wander: 1 });
    await line.flush();
    expect(led.followers).toEqual({ follow: 2, wander: 1 });
    // Counted anew, before the next move goes out.
    led.count({ room: null, follow: 3, wander: 1 });
    expect(line.asked).toEqual([]);
    await pass(100);
    expect(led.followers).toEqual({ follow: 3, wander: 1 });
    expect(line.take('lead').request).toEqual({ cursor: at(3) });
  });

  test('after a lost connection, sends the latest move once it has entered again', async () => {
    led.begin(at(4));
    line.drop();
    await pass(100);
    line.open();
    led.move(at(5));
    line.take('lead').answer(refused('not-entered'));
    await line.flush();
    await pass(100);
    expect(line.asked).toEqual([]);
    led.entered(undefined);
    expect(line.take('lead').request).toEqual({ cursor: at(5) });
    expect(led.leading).toBe(true);
  });

  test('resends its position to a restarted server that has forgotten the debrief', async () => {
    led.begin(at(4));
    line.take('lead').answer(NOBODY);
    await line.flush();
    await pass(100);
    led.entered(undefined);
    expect(line.take('lead').request).toEqual({ cursor: at(4) });
  });

  test('stops leading when the server refuses, keeping the reason, or when another page ends the debrief', async () => {
    led.begin(at(0));
    line.take('lead').answer(refused('game-on'));
    await line.flush();
    await pass(100);
    expect(led).toMatchObject({ leading: false, refusal: { code: 'game-on' } });
    led.begin(at(0));
    led.take({ room: null, cursor: null });
    expect(led).toMatchObject({ leading: false, refusal: null });
  });

  test('doesn’t revive an ended debrief with a move that was still in flight', () => {
    led.begin(at(3));
    expect(line.take('lead').request).toEqual({ cursor: at(3) });
    led.take({ room: null, cursor: null });
    expect(line.take('lead').request).toEqual({ cursor: null });
  });

  test('stops leading and sending when another page moves, but not on the echo of its own move', async () => {
    led.begin(at(0));
    line.take('lead').answer(NOBODY);
    await line.flush();
    led.take({ room: null, cursor: at(0) });
    expect(led.leading).toBe(true);
    led.take({ room: null, cursor: at(7) });
    expect(led).toMatchObject({ leading: false, cursor: at(7), refusal: null });
    led.move(at(1));
    led.stop();
    await pass(200);
    expect(line.asked).toEqual([]);
  });

  test('keeps leading if its move reaches the server after another page’s simultaneous move', async () => {
    led.begin(at(0));
    const mine = line.take('lead');
    // Shown before this page's move had come.
    led.take({ room: null, cursor: at(7) });
    expect(led.leading).toBe(true);
    mine.answer(NOBODY);
    await line.flush();
    led.take({ room: null, cursor: at(0) });
    expect(led.leading).toBe(true);
  });

  test('stops leading if it reconnects and finds another leader', async () => {
    led.begin(at(4));
    line.take('lead').answer(NOBODY);
    await line.flush();
    await pass(100);
    line.drop();
    line.open();
    led.entered(at(9));
    expect(led).toMatchObject({ leading: false, cursor: at(9) });
    await pass(100);
    expect(line.asked).toEqual([]);
  });

  test('resumes at the group’s position after a reload, and asks before leading an ended debrief again', async () => {
    led.entered(at(12));
    render(LeadDebrief, { debrief: led, session: SESSION, name: NAMED, onleave: () => undefined });
    flushSync();
    expect(line.take('lead').request).toEqual({ cursor: at(12) });
    led.take({ room: null, cursor: null });
    flushSync();
    expect(screen.getByText('You aren’t leading this debrief at the moment.')).toBeTruthy();
    await fireEvent.click(screen.getByRole('button', { name: 'Lead the debrief' }));
    expect(led.leading).toBe(true);
  });

  test('can hide the names that a player left in this browser', async () => {
    vi.spyOn(stored, 'storedNames').mockResolvedValueOnce(new Map([['P1', 'Zelda']]));
    led.entered(at(12));
    const page = render(LeadDebrief, { debrief: led, session: SESSION, name: NAMED, onleave: () => undefined });
    await settled();
    line.take('lead');
    line.take('debrief').answer({ ok: true, session: SESSION, text: exampleText('story-crossing'), asks: [] });
    await line.flush();
    await vi.waitFor(() => expect(document.body.innerHTML).toContain('Zelda'), PATIENCE_MS);
    await page.rerender({ isNameless: true });
    expect(document.body.innerHTML).not.toContain('Zelda');
  });
});

test('a room’s debrief frames don’t affect the class’s debrief', () => {
  const room = new DebriefFollower(connection.request, 'R00M01', true);
  for (const one of [led, room]) {
    one.take({ room: 'R00M01', cursor: at(3) });
    one.count({ room: 'R00M01', follow: 1, wander: 0 });
  }
  expect(led).toMatchObject({ cursor: null, followers: { follow: 0 } });
  expect(room).toMatchObject({ cursor: at(3), followers: { follow: 1 } });
  room.follow('follows');
  expect(line.take('follow').request).toEqual({ stance: 'follows', room: 'R00M01' });
});

describe('a follower’s page', () => {
  const offered = () => 'It is led.';
  const statuses = () => screen.getAllByRole('status').map(({ textContent }) => textContent);

  async function open(playing: boolean | null = false) {
    const page = render(Under, { debrief: led, name: NAMED, playing, offered });
    led.take({ room: null, cursor: at(10) });
    flushSync();
    await settled();
    return page;
  }

  async function opened() {
    const page = await open();
    line.take('debrief').answer({ ok: true, session: SESSION, text: exampleText('story-crossing'), asks: [] });
    await line.flush();
    flushSync();
    return page;
  }

  const stands = () => screen.getByText(/^Move \d+ of/).textContent;
  const press = (key: string) => {
    dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    flushSync();
  };

  test('follows the leader, explores alone after a move of its own, and rejoins on the B key', async () => {
    await opened();
    expect(stands()).toBe('Move 5 of 25');
    expect(line.take('follow').request).toEqual({ stance: 'follows' });
    led.take({ room: null, cursor: at(20, { eyes: 'P1' }) });
    flushSync();
    expect(screen.getByRole<HTMLSelectElement>('combobox', { name: 'View as' }).value).toBe('P1');
    led.take({ room: null, cursor: at(20) });
    flushSync();
    expect(stands()).toBe('Move 9 of 25');
    expect(line.asked).toEqual([]);
    press('Home');
    expect(line.take('follow').request).toEqual({ stance: 'wanders' });
    expect(screen.getByText('You’re exploring on your own.')).toBeTruthy();
    led.take({ room: null, cursor: at(30) });
    flushSync();
    expect(stands()).toBe('Move 0 of 25');
    expect(screen.getByText('The others are at move 12.')).toBeTruthy();
    press('b');
    expect(line.take('follow').request).toEqual({ stance: 'follows' });
    expect(stands()).toBe('Move 12 of 25');
  });

  test('announces the start, leaving the group, rejoining and the end to a screen reader, but no move', async () => {
    await opened();
    expect(statuses()).toContain('The debrief has started, and you’re following along.');
    const event = () => document.querySelector('.caption[aria-live]')?.getAttribute('aria-live');
    expect(event()).toBe('off');
    const before = statuses();
    led.take({ room: null, cursor: at(11) });
    flushSync();
    expect(statuses()).toEqual(before);
    press('ArrowRight');
    expect(statuses()).toContain('You’re now exploring on your own.');
    expect(event()).toBe('polite');
    await fireEvent.click(screen.getByRole('button', { name: /Rejoin the group/ }));
    expect(statuses()).toContain('You’re following along again.');
    led.take({ room: null, cursor: null });
    flushSync();
    expect(statuses()).toContain('The debrief has ended.');
    expect(screen.queryByRole('region', { name: 'Debrief' })).toBeNull();
  });

  test('during a game, and just after it, offers a “Follow” button instead of opening the debrief by itself', async () => {
    const page = await open(true);
    expect(screen.getByText('It is led.')).toBeTruthy();
    await page.rerender({ playing: false });
    // The own verdict goes first.
    expect(line.asked).toEqual([]);
    await fireEvent.click(screen.getByRole('button', { name: 'Follow' }));
    expect(line.asked).toEqual(['debrief']);
    expect(screen.queryByText('It is led.')).toBeNull();
  });

  test('keeps half-typed input while following, and returns at once to a game that begins', async () => {
    const page = await open(true);
    const field = document.querySelector('input');
    if (field === null) throw new Error('no field');
    field.value = 'prepare 4';
    await fireEvent.click(screen.getByRole('button', { name: 'Follow' }));
    expect(field.closest('[hidden]')).not.toBeNull();
    await page.rerender({ playing: false });
    expect(field.closest('[hidden]')).not.toBeNull();
    await page.rerender({ playing: true });
    expect(field.closest('[hidden]')).toBeNull();
    expect(field.isConnected).toBe(true);
    expect(field.value).toBe('prepare 4');
  });

  test('doesn’t open the debrief until it knows whether a game is running', async () => {
    const page = await open(null);
    expect(line.asked).toEqual([]);
    await page.rerender({ playing: false });
    await settled();
    expect(line.asked).toEqual(['debrief']);
  });

  test('shows an error if the game can’t be fetched, and offers “Try again”', async () => {
    await open();
    line.take('debrief').answer(refused('not-led'));
    await line.flush();
    expect(screen.getByRole('alert').textContent).toContain('No one is leading a debrief.');
    await fireEvent.click(screen.getByRole('button', { name: 'Try again' }));
    expect(line.asked).toEqual(['debrief']);
  });
});
