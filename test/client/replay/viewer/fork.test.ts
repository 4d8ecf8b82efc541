import { cleanup, fireEvent, render, screen, waitFor, within, paxos } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { language } from '../../../../client/platform/i18n/language.svelte.ts';
import { keepRecord } from '../../../../client/replay/library/store-session.ts';
import { library } from '../../../../client/replay/library/library.ts';
import * as alone from '../../../../client/platform/net/alone-worker-socket.ts';
import { openFork } from '../../../../client/platform/net/fork-game.ts';
import { recallPlace } from '../../../../client/platform/net/credentials.ts';
import { sessionFrom, type FullSession } from '../../../../client/replay/viewer/open-session.ts';
import { readRecord } from '../../../../shared/protocols/paxos/play/record.ts';
import { writeRecord } from '../../../../shared/engine/game/record.ts';
import { judge } from '../../../../shared/engine/judge/judge.ts';
import { exampleText } from '../../../support/example-text.ts';
import TryAgain from '../../../../client/protocols/paxos/replay/retry/TryAgain.svelte';
import BesideParent from '../../../../client/protocols/paxos/replay/retry/BesideParent.svelte';
import { firstDifference } from '../../../../client/protocols/paxos/replay/retry/first-difference.ts';
import { PROTOCOLS } from '../../../../shared/protocols/registry.ts';
import { fakeJudge, fakeWays } from '../../support/stand-ins.ts';

fakeJudge('at once');
const forkAlone = vi.fn<typeof alone.forkAlone>();
beforeEach(() => {
  vi.spyOn(alone, 'forkAlone').mockImplementation(forkAlone);
});
const { goToRoom } = fakeWays();

afterEach(async () => {
  cleanup();
  vi.unstubAllGlobals();
  forkAlone.mockReset();
  localStorage.clear();
  language.choose('en');
  for (const { id } of await library.list()) await library.remove(id);
});

function session(text: string): FullSession {
  const opened = sessionFrom([paxos], text);
  if (!opened.ok) throw new Error('no record');
  return opened.session;
}

/** The example, which goes on from event 12 with an attack that nobody agreed on. */
function forkOf(name: string): FullSession {
  const { header, events } = session(exampleText(name)).record;
  const past = events.slice(0, 12);
  const at = past.at(-1)?.at ?? 0;
  const ordered = { seq: 13, at, type: 'ordered', army: 1, by: 'P1', value: '09:00' };
  const parent = { session: header.id, seq: 12 };
  return session(writeRecord({ header: { ...header, id: 'the-fork', parent }, events: [...past, ordered] }));
}

const press = (name: RegExp | string) => fireEvent.click(screen.getByRole('button', { name }));

function answering(status: number, body: object) {
  const fetched = vi.fn((_path: string, _init: { readonly body: string }) =>
    Promise.resolve(new Response(JSON.stringify(body), { status, headers: { 'Content-Type': 'application/json' } })),
  );
  vi.stubGlobal('fetch', fetched);
  return fetched;
}

describe('another try', () => {
  test('the game goes on in this browser from the moment, with the seat, and the room is entered as its host', async () => {
    const whole = session(exampleText('story-crossing'));
    forkAlone.mockResolvedValue({ ok: true, code: '0K7Q4MX', token: 't'.repeat(32) });
    render(TryAgain, { session: whole, id: null, seq: 9, as: 'all' });
    await press('Try again');
    screen.getByRole('dialog', { name: 'Try again from event 9' });
    await fireEvent.click(screen.getByRole('radio', { name: /officer 2/i }));
    await press('Play on as officer 2');
    await waitFor(() => {
      expect(goToRoom).toHaveBeenCalledWith('0K7Q4MX');
    });
    const [sent] = forkAlone.mock.calls[0] ?? [];
    const read = readRecord(sent?.text ?? '');
    expect(sent?.seat).toBe('P2');
    expect(read.ok && read.record.events).toEqual(whole.record.events.slice(0, 9));
    expect(recallPlace('0K7Q4MX')).toEqual({ code: '0K7Q4MX', token: 't'.repeat(32) });
  });

  test('a seat with mistakes offers these alone as well, but only where the session is kept', async () => {
    const whole = session(exampleText('story-stubborn'));
    const { unmount } = render(TryAgain, { session: whole, id: 'kept', seq: 47, as: 'P1' });
    await press('Try again');
    expect(screen.getByRole('link', { name: 'Retry just the mistakes' }).getAttribute('href')).toBe(
      '/replay/kept/retry?as=P1',
    );
    await fireEvent.click(screen.getByRole('radio', { name: 'Watch only' }));
    expect(screen.queryByRole('link')).toBeNull();
    unmount();
    render(TryAgain, { session: whole, id: null, seq: 47, as: 'P1' });
    await press('Try again');
    expect(screen.queryByRole('link')).toBeNull();
  });

  test('a refusal has its words', async () => {
    forkAlone.mockResolvedValue({ ok: false, code: 'not-playable', params: { line: 7 } });
    render(TryAgain, { session: session(exampleText('story-crossing')), id: null, seq: 0, as: 'all' });
    await press('Try again');
    screen.getByRole('dialog', { name: 'Try again from the beginning' });
    await press('Watch the bots play on');
    expect((await screen.findByRole('alert')).textContent).toContain('line 7');
    expect(goToRoom).not.toHaveBeenCalled();
  });

  test('with others it goes on at the server; asked again, the answer lost, it is the same room', async () => {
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
    expect(forkAlone).not.toHaveBeenCalled();
  });

  test('both verdicts stand side by side, and where the games part', async () => {
    const text = exampleText('story-crossing');
    const judged = judge(PROTOCOLS, readRecord(text));
    if (judged.ok) await keepRecord(library, text, judged, { origin: 'example', name: 'story-crossing', codes: [] });
    render(BesideParent, { session: forkOf('story-crossing') });
    const region = await screen.findByRole('region', { name: 'Compared with the original' });
    const before = await within(region).findByRole('region', { name: 'Original' });
    const now = within(region).getByRole('region', { name: 'This game' });
    await waitFor(() => {
      expect(within(now).getAllByRole('term').length).toBe(within(before).getAllByRole('term').length);
    });
    expect(before.textContent).not.toBe(now.textContent);
    expect(region.textContent).toContain('Event 13: ');
  });

  test('without the earlier game it says so; a game that is no fork says nothing', async () => {
    const { unmount } = render(BesideParent, { session: forkOf('story-crossing') });
    await screen.findByText(/isn’t stored in this browser/);
    unmount();
    render(BesideParent, { session: session(exampleText('story-crossing')) });
    expect(screen.queryByRole('region')).toBeNull();
  });

  test('games part at the first event that says something else, whatever its letters are called', () => {
    const text = exampleText('story-crossing');
    const [one, renamed] = [session(text), session(text.replaceAll('"L', '"M'))];
    expect(firstDifference(one.index, renamed.index)).toBeNull();
    const parted = firstDifference(one.index, forkOf('story-crossing').index);
    expect(parted?.map((side) => side?.event.seq)).toEqual([13, 13]);
  });
});
