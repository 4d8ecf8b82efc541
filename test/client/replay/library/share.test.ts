import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { classCredentials } from '#client/accounts/student-credentials.ts';
import { rememberOwnClass } from '#client/accounts/instructor-credentials.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { library } from '#client/replay/library/library.ts';
import { nameFor, sessionOf } from '#client/replay/library/session-summary.ts';
import type { SessionSummary } from '#client/replay/library/stored-session.ts';
import { forgetRoomCredential, rememberRoomCredential } from '#client/platform/net/credentials.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { exampleText } from '../../../support/example-text.ts';
import { exampleSession, openDesk, ownSession, sessionOf as sessionIn } from '../../support/replays.ts';
import { playedNight } from '../../../support/played-night.ts';
import { packLines, unpackFragment } from '#client/replay/library/packing.ts';
import { expiringLinkTo } from '#client/replay/library/share/expiring-link.ts';
import { instanceRecordText } from '#shared/engine/judge/instances.ts';
import { sideLineOf } from '#shared/engine/replay/side-line.ts';
import { replayFor } from '#shared/host/room/catch-up.ts';
import { applyReaderAction } from '#shared/protocols/paxos/replay/play-on.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { repairAddress } from '#shared/wire/altered-links.ts';
import ShareButton from '#client/replay/library/share/ShareButton.svelte';
import SharedPage from '#client/pages/SharedReplayPage.svelte';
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

let hours = 0;

beforeEach(() => {
  // An earlier test's answers have gone stale.
  vi.useFakeTimers({ toFake: ['Date'], now: (hours += 2) * 3_600_000 });
  vi.stubGlobal('fetch', fetched);
  localStorage.clear();
  for (const code of ['K7Q4MX', 'C22222']) {
    forgetRoomCredential(code);
    classCredentials.forget(code);
  }
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  fetched.mockReset();
  history.replaceState(null, '', '/');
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

const link = async () => (await screen.findByRole('textbox', { name: 'Link' }, { timeout: 5000 })).value;
const share = () => press('Share').then(link);
const close = () => fireEvent(screen.getByRole('dialog'), new Event('close'));
const serve = (offer = {}) =>
  answering({ '/shares/offer': { status: 200, body: { ...OFFER, ...offer } }, '/shares': { status: 200, body: LINK } });

describe('who may ask for a link', () => {
  test('Share is hidden without the whole record or credentials for the game’s room or class', () => {
    rememberRoomCredential({ code: 'OTHER2', token: TOKEN });
    render(ShareButton, { card: cardOf(['K7Q4MX'], 'A1') });
    render(ShareButton, { card: cardOf([], 'A1') });
    expect(screen.queryByRole('button')).toBeNull();
  });

  test.each([
    ['a player, of the room', ['K7Q4MX'], () => rememberRoomCredential({ code: 'K7Q4MX', token: TOKEN }), 'K7Q4MX'],
    [
      'a student, of the class, whatever the room',
      ['K7Q4MX', 'C22222'],
      () => {
        rememberRoomCredential({ code: 'K7Q4MX', token: 'r'.repeat(32) });
        classCredentials.remember({ code: 'C22222', token: TOKEN });
      },
      'C22222',
    ],
    ['an instructor', ['K7Q4MX', 'C22222'], () => rememberOwnClass({ code: 'C22222', token: TOKEN }), 'C22222'],
  ])('the request carries the right code and token for %s', async (_who, codes, remember, code) => {
    remember();
    serve();
    render(ShareButton, { card: cardOf(codes, 'A1') });
    await share();
    expect(sent('/shares/offer')).toEqual({ code, token: TOKEN, session: 'Ab-_9' });
  });

  test('a game is shared by its original id, and none is stored under the reserved name “shared”', () => {
    expect(sessionOf({ id: 'Ab-_9~2', seat: null })).toBe('Ab-_9');
    expect(sessionOf({ id: 'Ab-_9.A2', seat: 'A2' })).toBe('Ab-_9');
    expect([nameFor('shared'), nameFor('Shared'), nameFor('shared2')]).toEqual(['_shared', '_Shared', 'shared2']);
  });
});

/** A side line in which the first letter is lost. */
function lineOf(record) {
  const { seq, letter } = record.events.find(({ type }) => type === 'delivered');
  return sideLineOf(record, applyReaderAction(record, seq - 1, { type: 'capture', letter }));
}

describe('the Share dialog', () => {
  const game = exampleSession('story-crossing');
  const SHARED = `${location.origin}/replay/shared`;

  /** Opens a replay of a room's game at an address, with Share among its actions. */
  async function replay(session, address: string): Promise<void> {
    rememberRoomCredential({ code: 'K7Q4MX', token: TOKEN });
    history.replaceState(null, '', `/replay/Ab-_9${address}`);
    const card = cardOf(['K7Q4MX'], session.log?.seat);
    openDesk(session, { addressed: true, actions: (anchor) => ShareButton(anchor, { card }) });
    await screen.findByRole('button', { name: 'Share' });
  }

  test('one press gives an expiring link with the replay position, the seat viewed and the reader’s what-if moves', async () => {
    serve();
    const line = lineOf(game.record);
    const place = `?at=${line.from + 1}&as=A2&line=1`;
    await replay(game, `${place}#~${packLines([line])}`);
    expect(decodeURI(await share())).toBe(`${SHARED}${place}#pay.load~${packLines([line])}`);
    expect(sent('/shares')).toEqual({ code: 'K7Q4MX', token: TOKEN, session: 'Ab-_9', seat: null, days: 7 });
    screen.getByText(/your side line.*expires on May 5, 2030/);

    const select = screen.getByRole('combobox', { name: 'What the link shows' });
    await fireEvent.change(select, { target: { value: 'A1' } });
    await choose('1-day link');
    expect(await link()).toMatch(/shared\?at=\d+#pay\.load$/);
    expect(sent('/shares')).toMatchObject({ seat: 'A1', days: 1 });
    await choose('Permanent link');
    expect(await link()).toContain(`/board${place}#1`);
    await choose('Embed');
    expect((await screen.findByRole('textbox', { name: 'HTML code' })).value).toContain('/embed?at=');
  });

  test('reopening it asks the server nothing, until the answers are stale', async () => {
    serve();
    await replay(game, '?at=20');
    for (const [minutes, requests] of [
      [0, 2],
      [0, 2],
      [5, 3],
      [60, 5],
    ]) {
      vi.setSystemTime(Date.now() + minutes * 60_000);
      expect(await share()).toBe(`${SHARED}?at=20#pay.load`);
      expect(fetched).toHaveBeenCalledTimes(requests);
      await close();
    }
  });

  test.each([
    ['is unreachable', () => fetched.mockRejectedValue(new TypeError('no network'))],
    ['never answers', () => fetched.mockReturnValue(new Promise(() => undefined))],
    ['has expiring links turned off', () => serve({ days: [] })],
    ['withholds the record', () => serve({ everything: false, seats: ['A1'] })],
    ['refuses the link', () => answering({ '/shares/offer': { status: 200, body: OFFER } })],
  ])('the link is the permanent one if the server %s', async (_how, arrange) => {
    arrange();
    await replay(game, '?at=20');
    expect(await share()).toContain('/board?at=20#1');
    screen.getByText(/never expires/);
  });

  test('a player who has only their own log gets an expiring link to that view and position, and no permanent one', async () => {
    serve({ everything: false, seats: ['A1'], days: [1] });
    await replay(ownSession('story-crossing', 'A1'), '?at=3');
    expect(await share()).toBe(`${SHARED}?at=3#pay.load`);
    expect(sent('/shares')).toMatchObject({ seat: 'A1', days: 1 });
    const dialog = within(screen.getByRole('dialog'));
    expect([dialog.getAllByRole('radio').length, dialog.getAllByRole('option').length]).toEqual([1, 1]);
  });

  test.each([
    ['The server isn’t responding', () => fetched.mockRejectedValue(new TypeError('no network'))],
    ['There’s nothing to share yet', () => serve({ everything: false, seats: [] })],
    ['Link sharing is turned off', () => serve({ days: [] })],
  ])('if a player’s own log can’t be shared, shows the reason and offers “Try again”: %s', async (words, arrange) => {
    arrange();
    await replay(ownSession('story-crossing', 'A1'), '?at=3');
    await press('Share');
    expect((await screen.findByRole('alert')).textContent).toContain(words);
    serve();
    await press('Try again');
    expect(await link()).toContain('#pay.load');
  });

  test('“Copy link” copies it, or selects it if the clipboard is unavailable', async () => {
    serve();
    await replay(game, '');
    const text = await share();
    const field = screen.getByRole<HTMLInputElement>('textbox', { name: 'Link' });
    const writeText = vi.fn(() => Promise.resolve());
    vi.stubGlobal('navigator', { clipboard: { writeText } });
    await press('Copy link');
    await screen.findByText('Link copied.');
    expect(writeText).toHaveBeenCalledWith(text);
    vi.stubGlobal('navigator', {});
    field.setSelectionRange(0, 0);
    await press('Copy link');
    await screen.findByText('Couldn’t copy it. It’s selected, so copy it yourself.');
    expect(field.selectionEnd).toBe(text.length);
  });

  test('a stored game that is too long for a link is offered as a file', async () => {
    const pauses = Array.from({ length: 20_000 }, (_, i) => JSON.stringify({ seq: i + 1, at: i, type: 'paused' }));
    const text = [exampleText('duel').split('\n')[0], ...pauses].join('\n');
    vi.spyOn(library, 'find').mockResolvedValueOnce({ card: cardOf([]), body: { kind: 'record', text } });
    render(ShareButton, { card: cardOf([]) });
    await press('Share');
    await screen.findByText(/^This game is too long for a link/);
    screen.getByRole('button', { name: 'Download' });
  });
});

const fortText = instanceRecordText(PROTOCOLS, playedNight('road').text, 2);

describe('an expiring link', () => {
  const { protocol, record: played } = sessionIn(fortText);

  test('has no player’s pseudonym in the reader’s what-if moves', () => {
    const line = { from: 3, events: [{ seq: 4, at: 9, type: 'seated', seat: 'A1', player: 'm2', bot: false }] };
    const [, packed] = expiringLinkTo(protocol, { played, line }, 'pay.load', null).split('~');
    expect(unpackFragment(packed).value[0].events[0].player).toBe('A1');
  });

  test('to one seat gives its position as a count of that seat’s own events', async () => {
    const lines = fortText.split('\n').slice(0, 31);
    const seen = await replayFor(protocol, [{ lines }], { role: 'player', seat: 'A1' }, { soon: (run) => run() });
    const game = { played, line: { from: 30, events: [] }, seq: 35, as: 'P1' };
    expect(expiringLinkTo(protocol, game, 'pay.load', 'A1')).toBe(`?at=${seen.length}#pay.load`);
  });

  test('keeps the reader’s what-if moves when mail wraps it and Markdown escapes it', () => {
    const meant = '/replay/shared?line=1#pay.load~1aaaaaaaaaaaaaaaaaaaaaaaa_bb--c';
    expect(repairAddress(meant.replace('_', '%20%5C_').replace('--', '–'))).toBe(meant);
  });
});

describe('the page that a link leads to', () => {
  const until = new Date(2030, 4, 5, 12).getTime();

  test('a full link shows the whole replay, and sends its secret in the request’s body, never in the URL', async () => {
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

  test('a link’s what-if moves open on top of the server’s record of one fort of a campaign', async () => {
    const line = lineOf(sessionIn(fortText).record);
    history.replaceState(null, '', `/replay/shared?at=${line.from + 1}&line=1#pay.load~${packLines([line])}`);
    answering({ '/shared': { status: 200, body: { ok: true, until, text: fortText } } });
    render(SharedPage);
    await screen.findByRole('button', { name: 'Back to the game as played' });
  });

  test('a one-seat link shows only that seat, with no “View as”, verdict, live play or retry', async () => {
    const { log } = ownSession('story-crossing', 'A2');
    const lines = packLines([lineOf(exampleSession('story-crossing').record)]);
    history.replaceState(null, '', `/replay/shared?as=P1&line=1#pay.load~${lines}`);
    answering({ '/shared': { status: 200, body: { ok: true, until, log } } });
    render(SharedPage);
    await screen.findByText('As general 2 saw it');
    screen.getByRole('heading', { level: 1, name: 'Shared game, as seen by general 2: replay' });
    expect(screen.queryByRole('combobox', { name: 'View as' })).toBeNull();
    expect(screen.queryByRole('button', { name: 'Play live from here' })).toBeNull();
    expect(screen.queryByText('The referee is reviewing the game…')).toBeNull();
    expect(screen.queryByRole('link', { name: 'Retry my mistakes' })).toBeNull();
  });

  test.each([
    ['bad-link', 'This link is broken', 'Copy all of it', false],
    ['link-expired', 'This link has expired.', 'Ask the sender for a new one.', false],
    ['session-gone', 'The server no longer has this game.', 'downloaded its record', false],
    ['game-on', 'You can’t do that during a game.', 'will work once the game is over', true],
    ['store-down', 'The server can’t save changes', '', true],
  ])('the error %s is explained, with what to do next', async (code, what, advice, passes) => {
    answering({ '/shared': { status: 400, body: { ok: false, code, params: {} } } });
    render(SharedPage);
    const { textContent } = await screen.findByRole('alert');
    expect(textContent).toContain(what);
    expect(textContent).toContain(advice);
    expect(screen.queryByRole('button', { name: 'Try again' }) !== null).toBe(passes);
    expect(screen.getByRole('link', { name: 'Go to past games' }).getAttribute('href')).toBe('/replay');
  });

  test('“Try again” refetches after a temporary error, and a new link in the same tab is opened', async () => {
    answering({ '/shared': { status: 409, body: { ok: false, code: 'game-on', params: {} } } });
    render(SharedPage);
    await screen.findByRole('alert');
    const { log } = ownSession('story-crossing', 'P1');
    answering({ '/shared': { status: 200, body: { ok: true, until, log } } });
    await press('Try again');
    await screen.findByText('As officer 1 saw it');
    answering({ '/shared': { status: 403, body: { ok: false, code: 'bad-link', params: {} } } });
    location.hash = '#other';
    await fireEvent(window, new Event('hashchange'));
    await screen.findByRole('alert');
    expect(sent('/shared')).toEqual({ link: 'other' });
  });
});
