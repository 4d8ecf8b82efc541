import { cleanup, fireEvent, render, screen, waitFor, within } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { classCredentials } from '../../../../client/platform/net/student-credentials.ts';
import { rememberOwnClass } from '../../../../client/platform/net/instructor-credentials.ts';
import { language } from '../../../../client/platform/i18n/language.svelte.ts';
import { library } from '../../../../client/replay/library/library.ts';
import { nameFor, sessionOf } from '../../../../client/replay/library/session-summary.ts';
import type { SessionSummary } from '../../../../client/replay/library/stored-session.ts';
import { forgetPlace, rememberPlace } from '../../../../client/platform/net/credentials.ts';
import type { Seat } from '../../../../shared/engine/game/seats.ts';
import { exampleText } from '../../../support/example-text.ts';
import { ownSession } from '../../support/replays.ts';
import ShareButton from '../../../../client/replay/library/share/ShareButton.svelte';
import SharedPage from '../../../../client/pages/SharedReplayPage.svelte';
import { fakeJudge, fakeWays } from '../../support/stand-ins.ts';

fakeJudge('never');
fakeWays();

type Answers = Readonly<Record<string, { readonly status: number; readonly body: object }>>;

const fetched = vi.fn<(path: string, init: { readonly body: string }) => Promise<Response>>();

/** Without the home, which only a balancer reads. */
const placeOf = (address: string): string => address.split('?')[0] ?? '';

function answering(answers: Answers): void {
  fetched.mockImplementation((path) => {
    const { status, body } = answers[placeOf(path)] ?? { status: 404, body: {} };
    const headers = { 'Content-Type': 'application/json' };
    return Promise.resolve(new Response(JSON.stringify(body), { status, headers }));
  });
}

/** What was sent there last. */
const sent = (path: string): unknown =>
  JSON.parse(fetched.mock.calls.findLast(([to]) => placeOf(to) === path)?.[1].body ?? '{}');

beforeEach(() => {
  vi.stubGlobal('fetch', fetched);
  localStorage.clear();
  for (const code of ['K7Q4MX', 'C22222']) {
    forgetPlace(code);
    classCredentials.forget(code);
  }
});
afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
  fetched.mockReset();
  location.hash = '';
  language.choose('en');
});

const TOKEN = 't'.repeat(32);

function cardOf(codes: readonly string[], seat: Seat | null = null): SessionSummary {
  return {
    id: seat === null ? 'Ab-_9' : `Ab-_9.${seat}`,
    origin: 'room',
    name: 'K7Q4MX',
    savedAt: 0,
    seat,
    armies: 3,
    events: 9,
    ended: true,
    outcome: null,
    quadrant: null,
    about: { codes, times: [], rules: [], size: 1 },
  };
}

const OFFER = { ok: true, everything: true, seats: ['P1', 'A1'], days: [1, 7, 30] };
const LINK = { ok: true, link: 'pay.load', until: new Date(2030, 4, 5, 12).getTime() };
const press = (name: RegExp | string) => fireEvent.click(screen.getByRole('button', { name }));
const choose = (name: RegExp | string) => fireEvent.click(screen.getByRole('radio', { name }));

describe('who may ask for a link', () => {
  test('nobody without the whole record, or a place in the room or the class of the game', () => {
    rememberPlace({ code: 'OTHER2', token: TOKEN });
    render(ShareButton, { card: cardOf(['K7Q4MX'], 'A1') });
    render(ShareButton, { card: cardOf([], 'A1') });
    expect(screen.queryByRole('button')).toBeNull();
  });

  test.each([
    ['a player, of the room', ['K7Q4MX'], () => rememberPlace({ code: 'K7Q4MX', token: TOKEN }), 'K7Q4MX'],
    [
      'a student, of the class, whatever the room',
      ['K7Q4MX', 'C22222'],
      () => {
        rememberPlace({ code: 'K7Q4MX', token: 'r'.repeat(32) });
        classCredentials.remember({ code: 'C22222', token: TOKEN });
      },
      'C22222',
    ],
    ['an instructor', ['K7Q4MX', 'C22222'], () => rememberOwnClass({ code: 'C22222', token: TOKEN }), 'C22222'],
  ])('%s', async (_who, codes, remember, code) => {
    remember();
    answering({ '/shares/offer': { status: 200, body: OFFER } });
    render(ShareButton, { card: cardOf(codes, 'A1') });
    await press('Share');
    await screen.findByText('What the link shows');
    expect(sent('/shares/offer')).toEqual({ code, token: TOKEN, session: 'Ab-_9' });
  });

  test('a game is asked for by its own name, wherever it is kept; no game is kept where links lead', () => {
    expect(sessionOf({ id: 'Ab-_9~2', seat: null })).toBe('Ab-_9');
    expect(sessionOf({ id: 'Ab-_9.A2', seat: 'A2' })).toBe('Ab-_9');
    expect([nameFor('shared'), nameFor('Shared'), nameFor('shared2')]).toEqual(['_shared', '_Shared', 'shared2']);
  });
});

describe('the dialog', () => {
  async function opened(offer: object = OFFER): Promise<void> {
    rememberPlace({ code: 'K7Q4MX', token: TOKEN });
    answering({ '/shares/offer': { status: 200, body: offer }, '/shares': { status: 200, body: LINK } });
    render(ShareButton, { card: cardOf(['K7Q4MX'], 'A1') });
    await press('Share');
    await screen.findByRole('dialog', { name: 'Share this replay' });
    await waitFor(() => {
      expect(screen.queryByText(/Checking what you can share/)).toBeNull();
    });
  }

  test('a link is made of what is chosen; another choice needs another one', async () => {
    await opened();
    expect(screen.getByRole<HTMLInputElement>('radio', { name: 'Everything' }).checked).toBe(true);
    expect(screen.getByRole<HTMLInputElement>('radio', { name: '7 days' }).checked).toBe(true);
    await choose('What general 1 saw');
    await choose('1 day');
    await press('Create link');
    const field = await screen.findByRole<HTMLInputElement>('textbox', { name: 'Link' });
    expect(sent('/shares')).toEqual({ code: 'K7Q4MX', token: TOKEN, session: 'Ab-_9', seat: 'A1', days: 1 });
    expect(field.value).toBe(`${location.origin}/replay/shared#pay.load`);
    expect(screen.getByText(/^The link works until May 5, 2030/)).toBeTruthy();
    await choose('Everything');
    expect(screen.queryByRole('textbox')).toBeNull();
    await press('Create link');
    await screen.findByRole('textbox');
    expect(sent('/shares')).toMatchObject({ seat: null });
  });

  test('it is copied; where the clipboard is closed it is selected', async () => {
    await opened();
    await press('Create link');
    const field = await screen.findByRole<HTMLInputElement>('textbox', { name: 'Link' });
    const writeText = vi.fn(() => Promise.resolve());
    vi.stubGlobal('navigator', { clipboard: { writeText } });
    await press('Copy link');
    await screen.findByText('Link copied. Send it to anyone you want to see the game.');
    expect(writeText).toHaveBeenCalledWith(field.value);
    vi.stubGlobal('navigator', {});
    field.setSelectionRange(0, 0);
    await press('Copy link');
    await screen.findByText('Couldn’t copy the link. It’s selected, so you can copy it yourself.');
    expect(field.selectionEnd).toBe(field.value.length);
  });

  test('one seat’s log gets no permanent link', async () => {
    await opened();
    expect(screen.queryByRole('radio', { name: /Permanent link|Embed/ })).toBeNull();
  });

  test('a stored game that is too long for a link is offered as a file', async () => {
    const pauses = Array.from({ length: 20_000 }, (_, i) => JSON.stringify({ seq: i + 1, at: i, type: 'paused' }));
    const text = [exampleText('duel').split('\n')[0], ...pauses].join('\n');
    vi.spyOn(library, 'find').mockResolvedValueOnce({ card: cardOf([]), body: { kind: 'record', text } });
    render(ShareButton, { card: cardOf([]) });
    await press('Share');
    await screen.findByText(/^This game is too long to fit in a link/);
    screen.getByRole('button', { name: 'Download' });
    expect(screen.queryByRole('radio', { name: 'Expiring link' })).toBeNull();
  });

  test('nothing is offered that may not be shared', async () => {
    await opened({ ok: true, everything: false, seats: ['A1'], days: [1] });
    const what = screen.getByRole('group', { name: 'What the link shows' });
    expect(within(what).getAllByRole('radio')).toHaveLength(1);
    expect(within(what).getByRole<HTMLInputElement>('radio', { name: 'What general 1 saw' }).checked).toBe(true);
    expect(screen.getByRole<HTMLInputElement>('radio', { name: '1 day' }).checked).toBe(true);
    cleanup();
    await opened({ ok: true, everything: false, seats: [], days: [1, 7, 30] });
    screen.getByText(/There’s nothing you can share yet/);
    cleanup();
    await opened({ ok: true, everything: true, seats: ['A1'], days: [] });
    screen.getByText('Link sharing is turned off on this server.');
    expect(screen.queryByRole('button', { name: 'Create link' })).toBeNull();
  });

  test('a refusal, and a server that is not there, have their words; it can be asked again', async () => {
    rememberPlace({ code: 'K7Q4MX', token: TOKEN });
    fetched.mockImplementation(() => Promise.reject(new TypeError('no network')));
    render(ShareButton, { card: cardOf(['K7Q4MX'], 'A1') });
    await press('Share');
    expect((await screen.findByRole('alert')).textContent).toContain('The server isn’t responding');
    answering({
      '/shares/offer': { status: 200, body: OFFER },
      '/shares': { status: 410, body: { ok: false, code: 'session-gone', params: {} } },
    });
    await press('Try again');
    await screen.findByText('What the link shows');
    expect(screen.queryByRole('alert')).toBeNull();
    await press('Create link');
    expect((await screen.findByRole('alert')).textContent).toContain('no longer stored on the server');
  });
});

describe('the page that a link leads to', () => {
  const until = new Date(2030, 4, 5, 12).getTime();

  test('everything: the whole replay; what opens it goes in the body of the request, never in its address', async () => {
    location.hash = '#pay.load~lines';
    answering({ '/shared': { status: 200, body: { ok: true, until, text: exampleText('story-crossing') } } });
    render(SharedPage);
    expect(screen.getByRole('status').textContent).toBe('Opening the game…');
    await screen.findByRole('combobox', { name: 'View as' });
    screen.getByRole('heading', { level: 1, name: 'Shared game: replay' });
    screen.getByText(/^Shared until May 5, 2030/);
    expect(fetched.mock.calls).toEqual([['/shared', expect.anything()]]);
    expect(sent('/shared')).toEqual({ link: 'pay.load' });
    expect(screen.queryByRole('button', { name: 'Share' })).toBeNull();
  });

  test('an own view: that seat alone, with no other eyes, no verdict and nothing to play on from', async () => {
    const { log } = ownSession('story-crossing', 'A2');
    answering({ '/shared': { status: 200, body: { ok: true, until, log } } });
    render(SharedPage);
    await screen.findByText(/^You’re seeing only what general 2 could see/);
    screen.getByRole('heading', { level: 1, name: 'Shared game, as seen by general 2: replay' });
    expect(screen.queryByRole('combobox', { name: 'View as' })).toBeNull();
    expect(screen.queryByRole('button', { name: 'Play live from here' })).toBeNull();
    expect(screen.queryByText('The referee is reviewing the game…')).toBeNull();
    expect(screen.queryByRole('link', { name: 'Retry my mistakes' })).toBeNull();
  });

  test.each([
    ['bad-link', 'This link is broken', 'Make sure you’ve copied all of it', false],
    ['link-expired', 'This link has expired.', 'Ask the sender for a new one.', false],
    ['session-gone', 'This game is no longer stored on the server.', 'downloaded its record', false],
    ['game-on', 'You can’t do that during a game.', 'will work once the game is over', true],
    ['store-down', 'The server can’t save changes', '', true],
  ])('%s: what has happened, and what to do', async (code, what, advice, passes) => {
    answering({ '/shared': { status: 400, body: { ok: false, code, params: {} } } });
    render(SharedPage);
    const { textContent } = await screen.findByRole('alert');
    expect(textContent).toContain(what);
    expect(textContent).toContain(advice);
    expect(screen.queryByRole('button', { name: 'Try again' }) !== null).toBe(passes);
    expect(screen.getByRole('link', { name: 'Go to past games' }).getAttribute('href')).toBe('/replay');
  });

  test('another link in the same tab is opened in its turn, and what has passed can be tried again', async () => {
    answering({ '/shared': { status: 409, body: { ok: false, code: 'game-on', params: {} } } });
    render(SharedPage);
    await screen.findByRole('alert');
    const { log } = ownSession('story-crossing', 'P1');
    answering({ '/shared': { status: 200, body: { ok: true, until, log } } });
    await press('Try again');
    await screen.findByText(/^You’re seeing only what officer 1 could see/);
    answering({ '/shared': { status: 403, body: { ok: false, code: 'bad-link', params: {} } } });
    location.hash = '#other';
    await fireEvent(window, new Event('hashchange'));
    await screen.findByRole('alert');
    expect(sent('/shared')).toEqual({ link: 'other' });
  });
});
