import { cleanup, fireEvent, render, screen, waitFor, paxos } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import * as alone from '#client/platform/net/solo-worker-socket.ts';
import { openFork } from '#client/platform/net/fork-game.ts';
import { recallRoomCredential } from '#client/platform/net/credentials.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { exampleText } from '../../../support/example-text.ts';
import OpenSession from '#client/pages/OpenSession.svelte';
import { exampleSession, ownSession } from '../../support/replays.ts';
import { fakeJudge, fakeWays } from '../../support/stand-ins.ts';

fakeJudge('at once');
const forkSoloGame = vi.fn<typeof alone.forkSoloGame>();
beforeEach(() => {
  vi.spyOn(alone, 'forkSoloGame').mockImplementation(forkSoloGame);
});
const { goToRoom } = fakeWays();

afterEach(() => {
  cleanup();
  history.replaceState(null, '', '/');
  vi.unstubAllGlobals();
  forkSoloGame.mockReset();
  localStorage.clear();
  language.choose('en');
});

const press = (name: RegExp | string) => fireEvent.click(screen.getByRole('button', { name }));

function answering(status: number, body: object) {
  const fetched = vi.fn((_path: string, _init: { readonly body: string }) =>
    Promise.resolve(new Response(JSON.stringify(body), { status, headers: { 'Content-Type': 'application/json' } })),
  );
  vi.stubGlobal('fetch', fetched);
  return fetched;
}

function open(session, at) {
  history.replaceState(null, '', `/replay/kept?at=${at}`);
  render(OpenSession, { id: 'kept', session, name: 'Game' });
}

async function forked(seat) {
  forkSoloGame.mockResolvedValue({ ok: true, code: '0K7Q4MX', token: 't'.repeat(32) });
  await press('Play live from here');
  await fireEvent.click(screen.getByRole('radio', { name: seat }));
  await press(`Play on as ${seat}`);
  await waitFor(() => expect(goToRoom).toHaveBeenCalledWith('0K7Q4MX'));
  const [[sent]] = forkSoloGame.mock.calls;
  return { seat: sent.seat, record: readRecord(sent.text).record };
}

describe('continuing a replay as a live game', () => {
  test('starts a local room after the move on screen, and enters it as the host', async () => {
    const whole = exampleSession('story-crossing');
    open(whole, 9);
    const { seat, record } = await forked('officer 2');
    expect([seat, record.events]).toEqual(['P2', whole.record.events.slice(0, 11)]);
    expect(recallRoomCredential('0K7Q4MX')).toEqual({ code: '0K7Q4MX', token: 't'.repeat(32) });
  });

  test('continues from the corrected version of the game if that is on screen', async () => {
    open(exampleSession('story-stubborn'), 48);
    await fireEvent.click(await screen.findByRole('button', { name: /^What if officer 1 had proposed/ }));
    await fireEvent.keyDown(window, { key: 'End' });
    const { record } = await forked('general 1');
    expect(paxos.judge(record).outcome).toBe('consensus');
  });

  test('is replaced by “Retry my mistakes” for a player who has only their own log', () => {
    open(ownSession('story-stubborn', 'P1'), 0);
    expect(screen.getByRole('link', { name: 'Retry my mistakes' }).getAttribute('href')).toBe('/replay/kept/retry');
    expect(screen.queryByRole('button', { name: 'Play live from here' })).toBeNull();
  });

  test('shows an error if the record can’t be played on', async () => {
    forkSoloGame.mockResolvedValue({ ok: false, code: 'not-playable', params: { line: 7 } });
    open(exampleSession('story-crossing'), 0);
    await press('Play live from here');
    await press('Watch the bots play on');
    expect((await screen.findByRole('alert')).textContent).toContain('line 7');
    expect(goToRoom).not.toHaveBeenCalled();
  });

  test('with others opens a room on the server, and a retry after a lost reply sends the same token', async () => {
    const wish = { name: 'Ada', seat: 'P1', text: exampleText('story-crossing') } as const;
    const lost = vi.fn((_path: string, _init: { readonly body: string }) =>
      Promise.reject(new TypeError('no network')),
    );
    vi.stubGlobal('fetch', lost);
    expect(await openFork(wish, true)).toMatchObject({ code: 'offline' });
    await openFork(wish, true);
    await openFork({ ...wish, seat: 'P2' }, true);
    const [first, again, other] = lost.mock.calls.map(([, { body }]) => (JSON.parse(body) as { token: string }).token);
    expect(again).toBe(first);
    expect(other).not.toBe(first);
    answering(200, { ok: true, code: 'K7Q4MX', token: 't'.repeat(32) });
    expect(await openFork(wish, true)).toMatchObject({ ok: true, code: 'K7Q4MX' });
    expect(forkSoloGame).not.toHaveBeenCalled();
  });
});
