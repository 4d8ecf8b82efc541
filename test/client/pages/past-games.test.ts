/** Past games: what it lists, how it groups it, and how little it judges. */
import { cleanup, fireEvent, OFFERED_PROTOCOLS, render, screen, waitFor, within } from '../support/render.ts';
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import LibraryPage from '#client/pages/LibraryPage.svelte';
import * as http from '#client/platform/net/http.ts';
import { rememberOwnClass } from '#client/accounts/instructor-credentials.ts';
import { browserStore } from '#client/platform/net/solo/indexeddb-store.ts';
import { classCredentials } from '#client/accounts/student-credentials.ts';
import * as worker from '#client/replay/judge/judge-in-worker.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { listClassGames } from '#client/replay/library/class-games.ts';
import { searchGames } from '#client/replay/library/past-games.ts';
import { sessionTitle } from '#client/replay/library/words.ts';
import { library } from '#client/replay/library/library.ts';
import { storeOwnLog, storeRecord } from '#client/replay/library/store-session.ts';
import { findFullestGame } from '#client/replay/library/whole-game.ts';
import { judgeText } from '#shared/engine/judge/judge.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { exampleText } from '../../support/example-text.ts';
import { sessionOf } from '../support/replays.ts';
import { inView } from '../support/stand-ins.ts';

const CLASS = { code: 'CLASS2', token: 't'.repeat(32) };
const ROOM = { origin: 'room', name: 'K7Q4MX', codes: ['K7Q4MX'], lesson: null } as const;
const refusal = (code: string) => ({ ok: false, code, params: {} });

function recordOf(id: string, header: object = {}, example = 'story-stubborn'): string {
  const [first = '', ...events] = exampleText(example).split('\n');
  return [JSON.stringify({ ...JSON.parse(first), id, ...header }), ...events].join('\n');
}
const unplayed = (id: string): string => `${recordOf(id).split('\n')[0]}\n{"seq":1,"at":0,"type":"ended"}\n`;
const keep = (text: string, from: object = ROOM) => storeRecord(library, text, judgeText(PROTOCOLS, text), from);
const keepSeat = (id: string, seat: string, from: object = ROOM) =>
  storeOwnLog(library, perspectiveOf(sessionOf(recordOf(id)).index, seat), null, [], from);

const links = () =>
  screen.queryAllByRole('link', { name: /^Replay(?! the meeting)/ }).map((link) => link.getAttribute('href'));
const headings = (level: number) => screen.getAllByRole('heading', { level }).map(({ textContent }) => textContent);
const rows = () => [...document.querySelectorAll('[data-round]')].map((row) => row.className.includes('chosen'));

async function open(): Promise<void> {
  render(LibraryPage);
  await screen.findByText('Example games');
}

async function bring(...files: readonly (readonly [name: string, text: string])[]): Promise<void> {
  const dataTransfer = { files: files.map(([name, text]) => new File([text], name)) };
  await fireEvent(window, Object.assign(new Event('drop'), { dataTransfer }));
  await waitFor(() => expect(screen.queryByText(/^Judging/)).toBeNull());
}

beforeEach(async () => {
  history.replaceState(null, '');
  localStorage.clear();
  for (const { id } of await library.list()) await library.remove(id);
  vi.spyOn(worker, 'judgeInWorker').mockReturnValue(async (file) => judgeText(PROTOCOLS, await file.text()));
});
afterEach(cleanup);

test('of 200 listed games, only those that scroll into view have their verdict computed', async () => {
  for (let day = 0; day < 200; day += 1)
    await keep(recordOf(`g${day}`), { ...ROOM, savedAt: Date.now() - day * 864e5 });
  const judge = vi.spyOn(await OFFERED_PROTOCOLS[0].full.load(), 'judge');
  inView(6);
  await open();
  await waitFor(() => expect(document.querySelectorAll('.rounds')).toHaveLength(6));
  expect([document.querySelectorAll('li.game').length, judge.mock.calls.length]).toEqual([200, 6]);
});

test('games are named and grouped by day and fellow players, and one without a move isn’t listed', async () => {
  const players = [
    { place: 'P1', name: 'Ada' },
    { place: 'A2', name: '<b>Bo</b>' },
  ];
  await keep(recordOf('g1', { story: 'crossing' }), { ...ROOM, players, place: 'P1', savedAt: Date.now() - 2 });
  await keep(recordOf('g2'), { ...ROOM, players, place: 'P1', savedAt: Date.now() - 1 });
  await keep(recordOf('g3'), { ...ROOM, name: '0ALONE2', codes: ['0ALONE2'] });
  await keep(unplayed('g4'));
  // An earlier release's card doesn't say whether its game has a move.
  const { card, body } = await library.find('g4');
  await library.keep({ card: { ...card, id: 'g5', hasMove: undefined }, body });
  await open();
  expect(headings(2).slice(0, -1)).toEqual(['Today, on your own', 'Today, with <b>Bo</b>']);
  expect(links()).toEqual(['/replay/g3', '/replay/g2', '/replay/g1']);
  expect(headings(3)).toEqual(['Solo game', 'Room K7Q 4MX', 'Crossing proposals']);
});

test('the preview table of a game saved from one seat’s view shows only what that seat knows', async () => {
  inView();
  await keepSeat('g1', 'A3');
  await open();
  await waitFor(() => expect(rows()).not.toEqual([]));
  expect(rows()).not.toContain(true);
  expect(document.body.textContent).not.toContain('06:00');
  cleanup();
  await keep(recordOf('g1'));
  await open();
  await waitFor(() => expect(rows()).toContain(true));
});

test.each([
  ['k7q 4mx', 1],
  ['o4', 9],
  ['two-phase', 1],
  ['f3.jsonl 06:00', 1],
  ['nowhere', 0],
])('a search for %s finds %i', async (value, count) => {
  await keep(recordOf('g'));
  await keep(recordOf('c', {}, 'two-phase-commit/all-ready'), { origin: 'file', name: 'c', codes: [] });
  for (let i = 0; i < 8; i += 1) await keep(recordOf(`f${i}`), { origin: 'file', name: `f${i}.jsonl`, codes: [] });
  await open();
  await fireEvent.click(screen.getByRole('button', { name: 'Show earlier games (4)' }));
  await fireEvent.input(screen.getByLabelText('Search'), { target: { value } });
  expect(links()).toHaveLength(count);
});

describe('an imported game', () => {
  test('is listed once, even if it is imported twice with different line endings', async () => {
    await open();
    await bring(['a.jsonl', recordOf('g1')], ['b.jsonl', recordOf('g1').replaceAll('\n', '\r\n')]);
    await waitFor(() => expect(document.activeElement?.getAttribute('href')).toBe('/replay/g1'));
    expect(headings(3)).toEqual(['Paxos, 3 armies']);
    screen.getByText(/a\.jsonl/);
  });

  test('is merged with this browser’s full or one-seat copy, but not with a game that only shares its id', async () => {
    await keep(recordOf('g1'));
    for (const id of ['g2', 'g3']) await keepSeat(id, 'A1');
    await open();
    await bring(['1', recordOf('g1')], ['2', recordOf('g2')], ['3', recordOf('g3', {}, 'duel')]);
    await waitFor(() => expect(links().sort()).toEqual(['/replay/g1', '/replay/g2', '/replay/g3', '/replay/g3.A1']));
    expect(headings(3).sort()).toEqual(['Paxos, 3 armies', 'Room K7Q 4MX', 'Room K7Q 4MX', 'Room K7Q 4MX']);
  });

  test('that is damaged or has no move shows an error, and doesn’t stop other files from being imported', async () => {
    await open();
    await bring(
      ['bad', recordOf('g1').replace('"seq":1,', '"seq":7,')],
      ['idle', unplayed('g2')],
      ['ok', recordOf('g3')],
    );
    await waitFor(() => expect(links()).toEqual(['/replay/g3']));
    expect(document.body.textContent).toMatch(/bad.*Line 2.*seq 7, but 1 was expected.*idle.*Nobody moved/s);
  });
});

describe('a class’s games', () => {
  const game = (session: string, rest: object) => ({ session, room: 'ROOM22', at: Date.now(), lesson: null, ...rest });
  const games = [game('g1', { assignment: 1 }), game('g2', { meeting: 3, roomNumber: 2, battle: 1 })];

  const COPY = { origin: 'class', name: 'ROOM22', codes: ['ROOM22', CLASS.code] };
  const titleOf = (id: string) => games.find(({ session }) => session === id) ?? null;

  function serve(open = (session: string): object => ({ text: recordOf(session) })) {
    const answer = (path: string, session: string): object =>
      path.startsWith('/shares/games')
        ? { name: 'Systems', rehearsal: false, games }
        : { room: 'ROOM22', lesson: null, place: null, title: titleOf(session), ...open(session) };
    vi.spyOn(http, 'post').mockImplementation((path, { session, sessions }) =>
      Promise.resolve({ ok: true, ...(sessions ? { titles: sessions.map(titleOf) } : answer(path, session)) }),
    );
  }

  test('are listed and opened for its instructor, without being stored in the browser', async () => {
    rememberOwnClass(CLASS);
    serve();
    inView();
    await open();
    await waitFor(() => expect(document.querySelectorAll('.rounds')).toHaveLength(2));
    expect(headings(2).slice(0, -1).sort()).toEqual(['Today, Systems, Homework 1', 'Today, Systems, Meeting 3']);
    expect(headings(3)).toContain('Room 2, battle 1');
    expect(await findFullestGame(OFFERED_PROTOCOLS, 'g2')).toMatchObject({
      body: { text: recordOf('g2') },
      isFetched: true,
    });
    expect(await library.list()).toEqual([]);
  });

  test('can be searched by student, attack time, red army tactic and result, and Back returns to the search', async () => {
    rememberOwnClass(CLASS);
    const about = {
      trick: 'capture',
      times: ['14:00'],
      quadrant: 'fatal',
      players: [{ name: 'Tomáš Ørn', typed: 'Tommy' }],
    };
    // The class describes its oldest game only when it is asked for all of them.
    vi.spyOn(http, 'post').mockImplementation((_, { describe: which }) =>
      Promise.resolve({
        ok: true,
        name: 'Systems',
        games: [games[0], { ...games[1], ...(which === 'all' && { about }) }],
      }),
    );
    inView(0);
    await open();
    for (const value of ['tomas ORN', 'tommy', '14:00', 'ambush', 'broken']) {
      await fireEvent.input(await screen.findByLabelText('Search'), { target: { value } });
      await waitFor(() => expect(links(), value).toEqual(['/replay/g2']));
    }
    expect(screen.getByRole('listitem').textContent).toContain('Tomáš Ørn');
    expect(JSON.stringify([await library.list(), { ...localStorage }, { ...sessionStorage }])).not.toContain('Tom');

    cleanup();
    await open();
    await waitFor(() => expect([screen.getByLabelText('Search').value, links()]).toEqual(['broken', ['/replay/g2']]));
  });

  test.each([
    ['Room 2, battle 3', ['g23']],
    ['room 3 battle 2', ['g32']],
    ['room 2', ['g22', 'g23']],
    ['meeting 3 ambush battle 3', ['g23', 'g203']],
    ['房间2，第3战', ['g23']],
  ])('are found by their titles, as in “%s”', async (value, ids) => {
    rememberOwnClass(CLASS);
    if (value.includes('房')) language.choose('zh');
    onTestFinished(() => language.choose('en'));
    const about = { trick: 'capture', times: [], quadrant: null, players: [] };
    const many = [22, 23, 32, 203].map((id) =>
      game(`g${id}`, { meeting: 3, roomNumber: Math.floor(id / 10), battle: id % 10, about, at: 1 }),
    );
    vi.spyOn(http, 'post').mockResolvedValue({ ok: true, name: 'Systems', games: many });
    const { games: listed } = await listClassGames(OFFERED_PROTOCOLS, 'all', true);
    const found = searchGames(OFFERED_PROTOCOLS, listed, value).map(({ id }) => id);
    expect(found).toEqual(ids);
  });

  test.each([
    ['the teaching team’s browser drops', rememberOwnClass, ['g2']],
    ['a student’s browser keeps', classCredentials.remember, ['g2', 'gone']],
  ])('%s its copy of one that the class has deleted, and titles the others', async (_, join, kept) => {
    join(CLASS);
    for (const id of ['g2', 'gone']) await keep(recordOf(id, { trick: 'capture' }), COPY);
    serve();
    await open();
    await waitFor(async () =>
      expect(sessionTitle(OFFERED_PROTOCOLS, (await library.find('g2')).card)).toBe('Room 2, battle 1'),
    );
    await waitFor(() => expect(links().sort()).toEqual(['g1', ...kept].map((id) => `/replay/${id}`)));
    expect(screen.queryByRole('button', { name: /^Delete.*Room 2, battle 1/ })).toBeNull();
  });

  test('aren’t listed twice for a student who has a stored copy, or at all if the class withholds the record', async () => {
    classCredentials.remember(CLASS);
    await keepSeat('g2', 'A3', { origin: 'class', name: 'ROOM22', codes: ['ROOM22', CLASS.code] });
    serve(() => refusal('record-closed'));
    inView();
    await open();
    await screen.findByText('Today, Systems, Meeting 3');
    await waitFor(() => expect(links()).toEqual(['/replay/g2.A3']));
    expect(within(screen.getByRole('listitem')).getByText(/only that view/)).toBeTruthy();
  });

  test.each([
    ['bad-token', false],
    ['offline', true],
  ])('stay listed from the browser’s storage when the request fails with %s', async (code, isTold) => {
    rememberOwnClass(CLASS);
    await keep(recordOf('g2'), { origin: 'class', name: 'ROOM22', codes: ['ROOM22', CLASS.code] });
    vi.spyOn(http, 'post').mockResolvedValue(refusal(code));
    await open();
    expect([links(), headings(2)[0]]).toEqual([['/replay/g2'], 'Today, Class CLA SS2']);
    expect(screen.queryByText(/can’t be reached/) !== null).toBe(isTold);
  });
});

describe('deleting a game', () => {
  /** What a browser stores about these games, apart from the games themselves. */
  function notesOn(...ids: readonly string[]) {
    const notes = JSON.stringify(ids.map((id) => [id, [{ index: 0, right: true }]]));
    const own = ids.flatMap((id) => [
      [`drafts/${id}/A1`, '{"notes":{"text":"Ann lied"}}'],
      [`retry/${id}.A1`, '[1]'],
      [`retry/${id}.A1.2`, '[1]'],
      [`raid:lesson-of-${id}`, recordOf(id)],
    ]);
    return {
      ...Object.fromEntries(own),
      'side-lines': ids.map((id) => `${id}+3=packed&${id}.2+3=packed`).join('&'),
      drafts: ids.map((id) => `drafts/${id}/A1`).join(' '),
      unsent: JSON.stringify(ids.map((id) => ({ seat: `${id} A1`, moment: '', values: {} }))),
      questions: notes,
      choices: notes,
      asked: notes,
    };
  }

  async function deleteNewest(): Promise<void> {
    await open();
    const before = links().length;
    await fireEvent.click(screen.getAllByRole('button', { name: /^Delete(?! all)/ })[0]);
    await fireEvent.click(screen.getByText('Yes, delete permanently'));
    await screen.findByText(/deleted/i);
    expect(links()).toHaveLength(before - 1);
  }

  beforeEach(() => {
    sessionStorage.clear();
    for (const [key, value] of Object.entries(notesOn('game', 'game2'))) localStorage.setItem(key, value);
  });
  afterEach(() => vi.unstubAllGlobals());

  test.each([
    ['a whole record', () => keep(recordOf('game'))],
    ['one seat’s view', () => keepSeat('game', 'A1')],
  ])('of which the browser has %s deletes all that is stored about it, and nothing about another', async (_, store) => {
    await keep(recordOf('game2'), { ...ROOM, savedAt: Date.now() - 1000 });
    await store();
    sessionStorage.setItem('stopped-moves', '{"game":"game","seat":"A1","moves":[]}');
    sessionStorage.setItem('battles/slips', 'game G4');
    sessionStorage.setItem('battles/met-before', 'game2 promise');
    await deleteNewest();
    expect({ ...localStorage }).toEqual(notesOn('game2'));
    expect({ ...sessionStorage }).toEqual({ 'battles/met-before': 'game2 promise' });
  });

  test('keeps the side lines and notes that another stored game with the same id shares', async () => {
    await keep(recordOf('game'), { ...ROOM, savedAt: Date.now() - 1000 });
    await keep(recordOf('game', { level: 'exam', other: true }), { origin: 'file', name: 'copy.jsonl', codes: [] });
    await deleteNewest();
    expect({ ...localStorage }).toEqual(notesOn('game', 'game2'));
  });

  test('that was played alone deletes its log too, so that its room can’t bring it back', async () => {
    vi.stubGlobal('indexedDB', new IDBFactory());
    vi.stubGlobal('IDBKeyRange', IDBKeyRange);
    const logs = browserStore(Date.now);
    const streams = ['session/game', 'session/game2'];
    await logs.commit(streams.map((stream) => ({ stream, after: 0, lines: ['{}'], commands: [] })));
    await keep(recordOf('game'), { ...ROOM, name: '0SOLO22', codes: ['0SOLO22'] });
    await deleteNewest();
    expect([...(await logs.lengths(streams)).keys()]).toEqual(['session/game2']);
  });
});
