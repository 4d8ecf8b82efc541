/** A campaign's nights are saved whole, and Past games lists them by campaign. */
import { cleanup, fireEvent, render, screen, waitFor, within, OFFERED_PROTOCOLS } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { judgeText } from '#shared/engine/judge/judge.ts';
import type { NightView, RoomView } from '#shared/wire/room-view.ts';
import * as files from '#client/platform/browser/save-file.ts';
import { gamesIn, groupGames } from '#client/replay/library/games.ts';
import { campaignStars } from '#client/replay/library/past-games.ts';
import * as http from '#client/platform/net/http.ts';
import { awaitedGames } from '#client/replay/library/awaited-games.ts';
import { fetchAwaited } from '#client/replay/library/fetch-game.ts';
import { findFullestGame } from '#client/replay/library/whole-game.ts';
import { classCredentials } from '#client/accounts/student-credentials.ts';
import { library } from '#client/replay/library/library.ts';
import { storeRecord, OWN_LOG_LIMIT } from '#client/replay/library/store-session.ts';
import type { SessionSummary } from '#client/replay/library/stored-session.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { rememberRoomCredential } from '#client/platform/net/credentials.ts';
import { rememberOwnClass } from '#client/accounts/instructor-credentials.ts';
import * as team from '#client/class/meetings/games/team-replay.ts';
import LibraryPage from '#client/pages/LibraryPage.svelte';
import ReplayPage from '#client/pages/ReplayPage.svelte';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import { openNight, replayOpener } from '#client/game/room/open-replay.ts';
import { reopenReplay } from '#client/game/room/replay-address.ts';
import RoomReplay from '#client/game/room/RoomReplay.svelte';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { exampleText } from '../../../support/example-text.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';
import { roomView } from '../../support/rooms.ts';
import { fakeJudge, fakeLines, fakeWays } from '../../support/stand-ins.ts';

fakeJudge('never');
const ways = fakeWays({ id: 'g1' });

const PLACE = { code: 'K7Q4MX', token: 't'.repeat(32) };
const TWO_STARS = { agreed: true, together: true, clean: false };

function recordOf(id: string): string {
  const [header = '', ...events] = exampleText('story-crossing').split('\n');
  return [JSON.stringify({ ...JSON.parse(header), id }), ...events].join('\n');
}

const player = (member: string, name: string | null, place: string) =>
  ({ member, name, place }) as NightView['players'][number];

/** The reader is Ada. */
function night(number: number, rest: Partial<NightView> = {}): NightView {
  const players = [player('m2', 'Ada', 'P1'), player('m1', 'Bo', 'A2'), player('m3', '<b>Cy</b>', 'red')];
  return { session: `g${number}`, number, stars: TWO_STARS, open: true, players, ...rest };
}

function viewOf(nights: readonly NightView[], rest: Partial<RoomView> = {}, session = 'later'): RoomView {
  const tonight = { ready: [], reactions: {}, next: null, sinceDawn: null };
  const campaign = { round: 1, night: nights.length + 1, length: 5, nights, ...tonight };
  return roomView({ session, rest: { campaign, ...rest } });
}

let line: FakeLine;
let model: RoomModel | undefined;
let fetched: string[];
let isDown: boolean;

beforeEach(async () => {
  for (const { id } of await library.list()) await library.remove(id);
  fetched = [];
  isDown = false;
  vi.spyOn(http, 'post').mockResolvedValue({ ok: false, code: 'bad-token', params: {} });
  rememberRoomCredential(PLACE);
});
afterEach(() => {
  cleanup();
  model?.close();
});

async function enter(room: RoomView, events: readonly object[] = []): Promise<RoomModel> {
  model?.close();
  line = new FakeLine();
  const connection = new Connection(line);
  const request = connection.request.bind(connection);
  vi.spyOn(connection, 'request').mockImplementation((name, payload, take) => {
    if (name !== 'record') return request(name, payload, take);
    const { session } = payload as { session: string };
    fetched.push(session);
    const reply = isDown ? { ok: false, code: 'store-down', params: {} } : { ok: true, text: recordOf(session) };
    take?.(reply);
    return Promise.resolve(reply as never);
  });
  model = new RoomModel(OFFERED_PROTOCOLS, connection, { ...PLACE, code: room.code });
  line.open();
  await settled();
  line.take('enter').answer({ ok: true, room, log: { session: room.game?.session, from: 0, events }, verdict: null });
  await line.flush();
  await saved();
  return model;
}

async function show(room: RoomView): Promise<void> {
  line.send('room', room);
  await line.flush();
  await saved();
}

/** Saving is done in order, so everything is saved once a withheld night has been refused. */
const saved = () => model?.games.keepNight(viewOf([]), night(9, { open: false }));
const games = async () => gamesIn(await library.list());
const ENDED = [
  { at: 1, type: 'sent', letter: { id: 'L1', from: 'P1', to: 'A1', kind: 'prepare', n: 1 } },
  { at: 2, type: 'ended' },
];

describe('saving', () => {
  test('a night is saved whole and once, with its campaign, stars, place and names', async () => {
    await enter(viewOf([]));
    await show(viewOf([night(1, { stars: null })]));
    await show(viewOf([night(1)]));
    await enter(viewOf([night(1)]));
    expect(fetched).toEqual(['g1']);
    expect(await library.list()).toHaveLength(1);
    expect(await library.find('g1')).toMatchObject({
      body: { kind: 'record', text: recordOf('g1') },
      card: {
        name: 'K7Q4MX',
        place: 'P1',
        night: { campaign: 'g1', round: 1, number: 1, id: 'rivals', length: 5, stars: TWO_STARS },
        players: [
          { place: 'P1', name: 'Ada' },
          { place: 'A2', name: 'Bo' },
          { place: 'red', name: '<b>Cy</b>' },
        ],
      },
    });
  });

  test('a player who returns during a later night gets the nights that they watched or played, also as the red army', async () => {
    const red = night(2, { players: [player('m2', 'Ada', 'red')] });
    await enter(viewOf([night(1), red, night(3, { players: [player('m1', 'Bo', 'P1')] })]));
    expect(fetched).toEqual(['g1', 'g2', 'g3']);
    expect((await library.find('g2'))?.card).toMatchObject({ place: 'red', night: { id: 'lost-proposal' } });
  });

  test('a failed request for a night’s record is retried at the next room update', async () => {
    isDown = true;
    await enter(viewOf([night(1)]));
    expect(await games()).toEqual([]);
    isDown = false;
    await show(viewOf([night(1)]));
    expect(await games()).toMatchObject([{ id: 'g1' }]);
  });

  test('while a class withholds a night, only the player’s own log is listed, and the whole record later replaces it', async () => {
    const withheld = night(1, { open: false });
    const room = await enter(viewOf([withheld], { class: 'CLASS2' }, 'g1'), ENDED);
    expect(await openNight(room, withheld)).toMatch(/class is holding replays back/);
    expect(fetched).toEqual([]);
    expect(await games()).toMatchObject([{ id: 'g1.P1', night: { number: 1 } }]);
    render(LibraryPage);
    expect(await screen.findByText(/have only that view/)).toBeTruthy();
    await show(viewOf([night(1)], { class: 'CLASS2' }, 'g1'));
    expect(await games()).toMatchObject([{ id: 'g1', seat: null, ownLogs: [{ id: 'g1.P1' }] }]);
  });

  test('a night opens from the room without a second request, and is fetched again if it was deleted', async () => {
    const room = await enter(viewOf([night(1)]));
    expect(await openNight(room, night(1))).toBeNull();
    expect([room.replay, ways.goToReplay.mock.calls]).toEqual([{ id: 'g1', seq: 0 }, []]);
    expect(fetched).toEqual(['g1']);
    await library.remove('g1');
    await openNight(room, night(1));
    expect(await games()).toMatchObject([{ id: 'g1' }]);
  });

  test('a replay inside the room shows a countdown to the next night, and closes when that night starts', async () => {
    vi.spyOn(history, 'back').mockReturnValue();
    const between = { phase: 'over', mission: { number: 1, finished: true, nextIn: 30_000 } } as const;
    const room = await enter(viewOf([night(1)], between, 'g1'));
    await openNight(room, night(1));
    render(RoomReplay, { model: room, id: 'g1', seq: 0 });
    expect(screen.getByRole('timer').textContent).toBe('Next night in 30 s');
    expect((await screen.findByLabelText('View as')).textContent).toContain('Bo');
    await show(viewOf([night(1)], between, 'g1'));
    expect(room.replay).not.toBeNull();
    const late = replayOpener(room, ways.goToReplay);
    await show(viewOf([night(1)]));
    await late('g1');
    expect(room.replay).toBeNull();
  });

  test.each([
    ['an open night', 'g1', true, 'over', { id: 'g1', seq: 0, fort: 2 }],
    ['a saved night that the class withholds', 'g1', false, 'over', null],
    ['another room’s game', 'g7', true, 'over', null],
    ['a night, while the next one is on', 'g1', true, 'playing', null],
  ])(
    'a room URL that names %s opens the replay only if the room currently offers it',
    async (_, id, open, phase, opened) => {
      await enter(viewOf([night(1), night(7)]));
      const room = await enter(viewOf([night(1, { open })], { phase }));
      const query = `?replay=${id}&fort=2&at=5#~abc`;
      history.replaceState(null, '', query);
      await reopenReplay(room);
      expect([room.replay, location.search + location.hash]).toEqual([opened, opened ? query : '']);
    },
  );

  test('names outlast a friend’s leaving the room, and importing the same record', async () => {
    await enter(viewOf([night(1)]));
    await enter(viewOf([night(1, { players: [player('m2', 'Ada', 'P1'), player('m1', null, 'A2')] })]));
    const judged = judgeText(PROTOCOLS, recordOf('g1'));
    if (judged.ok) await storeRecord(library, recordOf('g1'), judged, { origin: 'file', name: 'a.jsonl', codes: [] });
    expect(await games()).toMatchObject([{ origin: 'room', players: [{ name: 'Ada' }, { name: 'Bo' }, {}] }]);
  });
});

describe('a single game', () => {
  const lines = fakeLines();
  const over = (rest: Partial<RoomView>) => roomView({ session: 'g1', rest: { phase: 'over', ...rest } });
  const RECORD = { ok: true, text: recordOf('g1') };

  /** Answers the requests on the page's next connection, in order. */
  async function serve(number: number, answers: Record<string, object>): Promise<void> {
    await waitFor(() => expect(lines.length).toBeGreaterThan(number));
    lines[number].open();
    for (const [name, answer] of Object.entries(answers)) {
      await settled();
      lines[number].take(name).answer(answer);
      await lines[number].flush();
    }
  }

  test('is saved in full automatically, and the address of the player’s log then opens the full game', async () => {
    await enter(over({ record: true }), ENDED);
    await waitFor(async () => expect(await games()).toMatchObject([{ id: 'g1', place: 'P1', ownLogs: [{}] }]));
    await show(over({ record: true }));
    expect(fetched).toEqual(['g1']);
    expect(await findFullestGame(OFFERED_PROTOCOLS, 'g1.P1')).toMatchObject({
      card: { id: 'g1' },
      body: { kind: 'record' },
    });
    expect(lines).toEqual([]);
  });

  test('shows only the player’s own view until the class releases the full record', async () => {
    localStorage.clear();
    classCredentials.remember({ code: 'CLASS2', token: 's'.repeat(32) });
    const room = over({ class: 'CLASS2', code: 'ROOM22', record: false });
    await enter(room, ENDED);
    const early = findFullestGame(OFFERED_PROTOCOLS, 'g1.P1');
    await serve(0, { enter: { ok: true, room }, record: { ok: false, code: 'record-closed', params: {} } });
    expect(await early).toMatchObject({ body: { kind: 'own' }, lack: 'withheld' });
    expect([fetched, await findFullestGame(OFFERED_PROTOCOLS, 'g1')]).toEqual([[], null]);
    const late = findFullestGame(OFFERED_PROTOCOLS, 'g1.P1');
    await serve(1, { enter: { ok: true, room }, record: RECORD });
    expect(await late).toMatchObject({ card: { origin: 'class', place: 'P1' }, body: { kind: 'record' } });
    expect(await games()).toHaveLength(1);
  });

  test('shows nothing while it runs, and is fetched afterwards for a player who left', async () => {
    await enter(roomView({ session: 'g1' }));
    await Promise.all([
      fetchAwaited(OFFERED_PROTOCOLS),
      serve(0, { look: { ok: true, home: PLACE.code, room: { phase: 'playing' } } }),
    ]);
    expect([fetched, await games(), await findFullestGame(OFFERED_PROTOCOLS, 'g1.P1')]).toEqual([[], [], null]);
    const later = fetchAwaited(OFFERED_PROTOCOLS);
    await serve(1, { look: { ok: true, home: PLACE.code, room: { phase: 'over' } } });
    await serve(2, { enter: { ok: true, room: over({}) }, record: RECORD });
    await later;
    expect([await games(), awaitedGames()]).toMatchObject([[{ id: 'g1', seat: null, place: 'P1' }], []]);
  });

  test('is evicted for newer ones only if it has never been opened', async () => {
    const { verdict, extent } = judgeText(PROTOCOLS, RECORD.text);
    for (let savedAt = 0; savedAt < OWN_LOG_LIMIT + 2; savedAt += 1) {
      const from = { origin: 'room', name: PLACE.code, codes: [], unopened: true, savedAt } as const;
      await storeRecord(library, '{}', { verdict: { ...verdict, record: `g${savedAt}` }, extent }, from);
      if (savedAt === 0) await findFullestGame(OFFERED_PROTOCOLS, 'g0');
    }
    expect((await games()).slice(-2).map(({ id }) => id)).toEqual(['g2', 'g0']);
  });
});

describe('Past games', () => {
  test('a campaign is listed as one group, with its players, stars, nights and a link back to the room', async () => {
    await enter(viewOf([night(1), night(2)]), []);
    render(LibraryPage);
    const heading = await screen.findByRole('heading', { name: 'Today, with Bo and <b>Cy</b>' });
    const campaign = within(heading.closest('section') as HTMLElement);
    expect(campaign.getByRole('img', { name: '4 of 15 stars' })).toBeTruthy();
    expect(campaign.getAllByRole('link', { name: /^Replay: Night/ })).toHaveLength(2);
    expect(screen.getByRole('link', { name: /^Back to room/ }).getAttribute('href')).toBe('/room/K7Q4MX');
  });

  test('deleting a night also deletes the player’s own log of it', async () => {
    await enter(viewOf([night(1)], { code: '0ALONE2' }, 'g1'), ENDED);
    expect(await library.list()).toHaveLength(2);
    render(LibraryPage);
    await fireEvent.click(await screen.findByRole('button', { name: /^Delete: Night 1/ }));
    await fireEvent.click(screen.getByRole('button', { name: 'Yes, delete permanently' }));
    expect(await screen.findByText(/^No games yet/)).toBeTruthy();
    expect(await library.list()).toEqual([]);
  });

  test('deleting a game keeps the others', async () => {
    for (const id of ['g1', 'g2']) {
      const from = { origin: 'file', name: `${id}.jsonl`, codes: [] } as const;
      await storeRecord(library, recordOf(id), judgeText(PROTOCOLS, recordOf(id)), from);
    }
    render(LibraryPage);
    const card = (await screen.findByText(/g1\.jsonl/)).closest('li');
    await fireEvent.click(within(card).getByRole('button', { name: /^Delete: / }));
    await fireEvent.click(screen.getByRole('button', { name: 'Yes, delete permanently' }));
    await waitFor(async () => expect(await games()).toMatchObject([{ id: 'g2' }]));
  });

  test('campaigns of one room are told apart, and the newest comes first', () => {
    const card = (campaign: string, number: number, savedAt: number) =>
      ({ id: `${campaign}${number}`, seat: null, savedAt, night: { campaign, number, stars: TWO_STARS } }) as never;
    const found = groupGames([card('a', 2, 2), card('b', 1, 3), card('a', 1, 1)]);
    expect([...found.values()].map((nights) => nights.map(({ id }) => id))).toEqual([['b1'], ['a2', 'a1']]);
  });

  test('entries of earlier releases are listed, each game once and without rule ids', async () => {
    const bare = { origin: 'room', name: 'ABC234', savedAt: 1, armies: 3, events: 9, ended: true } as const;
    const judged = { ...bare, outcome: 'victory', quadrant: 'lucky' } as const;
    const about = { codes: ['ABC234'], times: [], rules: ['G2'], size: 9 };
    const old: readonly SessionSummary[] = [
      { ...judged, id: 'g1', seat: null, about },
      { ...judged, id: 'g1.A2', seat: 'A2', about },
      { ...judged, id: 'g2.P1', seat: 'P1', about, lesson: { en: 'The duel', zh: '对决' } },
      { ...bare, id: 'unread', origin: 'file', name: 'a.jsonl', seat: null, outcome: null, quadrant: null },
    ];
    for (const card of old) await library.keep({ card, body: { kind: 'record', text: recordOf(card.id) } });
    render(LibraryPage);
    const titles = await screen.findAllByRole('heading', { level: 3 });
    expect(titles.map((title) => title.textContent).sort()).toEqual(['Paxos, 3 armies', 'Room ABC 234', 'The duel']);
    expect(document.body.textContent).toContain('a.jsonl');
    expect(document.body.textContent).not.toContain('G2');
    expect(document.querySelector('a[href="/retry"]')).not.toBeNull();
  });
});

test('a saved night’s replay shows its title and players, and its download has no names', async () => {
  await enter(viewOf([night(1)]));
  const saveFile = vi.spyOn(files, 'saveFile').mockImplementation(() => undefined);
  render(ReplayPage);
  expect(await screen.findByRole('heading', { level: 1, name: /Night 1: / })).toBeTruthy();
  await waitFor(() => expect(screen.getByRole('option', { name: /Bo/ })).toBeTruthy());
  await fireEvent.click(await screen.findByRole('button', { name: 'Download' }));
  expect(saveFile).toHaveBeenCalledWith('K7Q4MX-1-rivals.jsonl', recordOf('g1'), 'application/jsonl');
});

test('an instructor who can’t reach the class sees none of the names that a player left in this browser', async () => {
  await enter(viewOf([night(1)], { class: 'C1ASS2' }));
  rememberOwnClass({ ...PLACE, code: 'C1ASS2' });
  vi.spyOn(team, 'fetchTeamReplay').mockResolvedValueOnce('unreachable');
  render(ReplayPage);
  await screen.findByRole('option', { name: /general 2/i });
  expect(document.body.textContent).not.toMatch(/\bBo\b/);
});

test('a first night that was played again stays in its campaign, and its stars no longer count', async () => {
  await enter(viewOf([night(4)]));
  const again = night(4, { session: 'again', stars: { ...TWO_STARS, together: false } });
  const view = viewOf([again]);
  await show({ ...view, campaign: { ...view.campaign, replaced: [night(4)] } });
  expect([...groupGames(await games()).values()].map(campaignStars)).toEqual([{ stars: 1, most: 6 }]);
});
