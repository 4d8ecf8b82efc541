import { cleanup, fireEvent, render, screen, waitFor, within, OFFERED_PROTOCOLS } from '../support/render.ts';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import { NEXT_GAME_NOTICE_MS } from '#shared/engine/room/battle.ts';
import { TRICKS } from '#shared/engine/room/battle-set.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import { noteObjection } from '#client/game/model/stopped-moves.ts';
import { exampleText } from '../../support/example-text.ts';
import { FakeLine, settled } from '../support/fake-socket.ts';
import { friendsView } from '../support/friends.ts';
import { roomView } from '../support/rooms.ts';
import VerdictPage from '#client/pages/VerdictPage.svelte';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { fakeMotion, fakeWays } from '../support/stand-ins.ts';

const motion = fakeMotion();
const { goToTour } = fakeWays();

const text = exampleText('story-stubborn');
/** A page remembers the films that it has shown, so each test plays a game of its own. */
let games = 0;
let model: RoomModel;

afterEach(() => {
  cleanup();
  model.close();
  vi.useRealTimers();
  localStorage.clear();
  sessionStorage.clear();
});

/** The game is over in which officer 1 broke O4 with event 48. */
async function over(shape: RoomView, seated: RoomView['seats'] = [], onresult = undefined): Promise<FakeLine> {
  const session = `g${(games += 1)}`;
  const room = JSON.parse(JSON.stringify(shape).replaceAll('"g1"', `"${session}"`));
  const line = new FakeLine();
  model = new RoomModel(OFFERED_PROTOCOLS, new Connection(line), { code: room.code, token: 't'.repeat(32) });
  line.open();
  await settled();
  const judged = judge(PROTOCOLS, readRecord(text));
  if (!judged.ok) throw new Error(judged.flaw.code);
  const { verdict, extent } = judged;
  const log = { session, from: 0, events: [] };
  line.take('enter').answer({ ok: true, room, log, verdict: { session, verdict, extent } });
  await line.flush();
  model.seated = seated;
  render(VerdictPage, { model, view: room, onresult });
  // No army has an order in this game, so as a battle it has been stopped.
  if (room.set !== null)
    await giveRecord(line, room.set.battles.at(-1)?.winner === null ? text.replace('{', '{"battle":true,') : text);
  await waitFor(() => expect(document.querySelector('.ending, .dawn')).not.toBeNull());
  return line;
}

async function giveRecord(line: FakeLine, record = text): Promise<void> {
  while (line.asked.includes('record')) line.take('record').answer({ ok: true, name: 'g1.jsonl', text: record });
  await line.flush();
}

const HEADLINE = 'Agreement broken: 07:00 and 06:00 were both chosen';
const result = () => screen.queryByRole('heading', { name: HEADLINE });
const film = () => screen.queryByRole('region', { name: 'Dawn' });
const caption = () => film()?.querySelector('.caption')?.textContent.trim();

test('a player with the record sees a mistake described once, and no details or downloads', async () => {
  await giveRecord(await over(roomView({ seat: 'P2', phase: 'over', rest: { record: true } })));
  await screen.findByRole('table');
  expect(screen.getAllByText(/although the highest-numbered report/)).toHaveLength(1);
  expect(screen.queryByText(/Download|Everyone|Your mistakes|Turning points/)).toBeNull();
});

test('a player without the record sees their own violation once, with no replay link or download', async () => {
  await over(roomView({ seat: 'P1', phase: 'over' }));
  expect(screen.queryByRole('button', { name: 'event 48' })).toBeNull();
  expect(screen.getAllByText(/but not the one with the highest number/)).toHaveLength(1);
  expect(screen.queryByText(/Download/)).toBeNull();
});

test('without the record, the cause and the stars are taken from the verdict', async () => {
  await over(roomView({ seat: 'P2', phase: 'over' }));
  expect(result()).toBeTruthy();
  expect(document.querySelector('.cause')?.textContent).toContain(
    'Officer 1 broke the rule “Use the reported time with the highest number”.',
  );
  const stars = screen.getByRole('list', { name: 'The team’s stars: 0 of 3' });
  expect(stars.textContent).toContain('More than one attack time was chosen.');
});

test('without the game record, the board shows the armies’ orders but no ballot numbers', async () => {
  await over(roomView({ seat: 'P2', phase: 'over' }));
  await waitFor(() => expect(document.querySelector('[data-seat=P1]')?.textContent).toContain('stays in camp'));
  expect(document.querySelector('.board')?.textContent).not.toMatch(/#\d/);
});

describe('the animated recap before the verdict', () => {
  const room = roomView({ seat: 'P2', phase: 'over', rest: { record: true } });
  const tick = (ms: number) => vi.advanceTimersByTimeAsync(ms);
  const withClock = () => vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  const night = (sinceDawn: number | null, rest = {}): RoomView => ({
    ...room,
    campaign: {
      round: 1,
      night: 1,
      length: 5,
      ready: [],
      reactions: {},
      next: null,
      sinceDawn,
      nights: [],
      ...rest,
    },
  });
  const opened = () =>
    waitFor(() => expect(document.querySelector('.ending table, .ending [role=table]')).not.toBeNull());

  test('lifts the fog, plays the turning points and the armies’ attack, and only then gives the result', async () => {
    withClock();
    const said = vi.fn();
    await giveRecord(await over(room, room.seats, said));
    await opened();
    const captions = [];
    for (let second = 0; second < 24; second += 1) {
      expect([result(), screen.queryByRole('list', { name: /stars/ }), said.mock.calls]).toEqual([null, null, []]);
      captions.push(caption());
      await tick(1000);
    }
    const [first, ...points] = new Set(captions);
    expect([first, points.pop(), points.length]).toEqual(['The fog lifts', 'No army attacked.', 6]);
    expect(film()).toBeNull();
    expect(result()).toBeTruthy();
    expect(said).toHaveBeenLastCalledWith(HEADLINE);
  });

  test('can be skipped, and doesn’t play again', async () => {
    await over(room, room.seats);
    await fireEvent.click(screen.getByRole('button', { name: 'Skip to the result' }));
    expect([film(), result() !== null]).toEqual([null, true]);
    cleanup();
    render(VerdictPage, { model, view: model.view });
    await waitFor(() => expect(result()).toBeTruthy());
    expect(film()).toBeNull();
  });

  test('is replaced by a list of turning points if motion is reduced', async () => {
    motion.isReduced = true;
    await giveRecord(await over(room, room.seats));
    expect(film()).toBeNull();
    expect(result()).toBeTruthy();
    expect((await screen.findByRole('region', { name: 'Turning points' })).querySelectorAll('li')).toHaveLength(6);
  });

  test('starts part-way on a page that loads late, and is skipped on one that loads after its end', async () => {
    withClock();
    await giveRecord(await over(night(20_500)));
    await opened();
    expect(caption()).toBe('No army attacked.');
    cleanup();
    model.close();
    await over(night(26_000));
    expect(result()).toBeTruthy();
  });

  test('shows only the armies’ attack if a class withholds the game record', async () => {
    withClock();
    await over({ ...room, record: false, class: 'CLASS' }, room.seats);
    await tick(2500);
    expect([caption(), result()]).toEqual(['No army attacked.', null]);
    await tick(4000);
    expect(result()).toBeTruthy();
  });

  test('in a campaign, is followed by a result that names that night’s players, even after a reload', async () => {
    const players = [{ member: 'm9', name: 'Cy', place: 'P1' }];
    await over(night(null, { nights: [{ session: 'g1', number: 1, stars: null, open: true, players }] }));
    expect(document.querySelector('.cause')?.textContent).toMatch(/Cy/);
  });
});

test.each([
  ['shares the record by itself', null, 1],
  ['in a class, leaves the record closed', 'CLASS', 0],
])('after a game, the host’s page %s', async (_, ofClass, count) => {
  const room = roomView({ seat: 'P1', phase: 'over', rest: { record: true, class: ofClass } });
  const line = await over({ ...room, you: { ...room.you, host: true } });
  await line.flush();
  expect(line.asked.filter((name) => name === 'arrange')).toHaveLength(count);
  while (line.asked[0] === 'record') line.take('record');
  if (count > 0) expect(line.take('arrange').request).toMatchObject({ command: { type: 'release' } });
});

test('the verdict names the players, and shows no rule id', async () => {
  const room = roomView({ seat: 'P2', phase: 'over' });
  const seats = room.seats.map((one) => (one.seat === 'P1' ? { ...one, member: 'm3', name: 'bo', bot: false } : one));
  await over({ ...room, seats });
  model.seated = seats;
  expect(await screen.findByText(/^bo broke the rule/, { selector: '.cause' })).toBeTruthy();
  expect(screen.getByText(/^bo broke the rule/, { selector: 'li b' })).toBeTruthy();
  expect(document.body.innerHTML).not.toMatch(/\bO4\b|claim/);
});

test('the replay is one press away', async () => {
  const line = await over(roomView({ seat: 'P1', phase: 'over', rest: { record: true } }));
  line.take('record').answer({ ok: true, name: 'g1.jsonl', text });
  await line.flush();
  const button = screen.getByRole('button', { name: 'Replay the game' });
  expect(button.closest('details')).toBeNull();
  await fireEvent.click(button);
  await waitFor(async () => {
    await giveRecord(line);
    expect(goToTour).toHaveBeenCalledOnce();
  });
});

test.each([
  ['among friends', {}, 'Ready'],
  ['in a class', { class: 'CLASS', series: { number: 1, ready: [], nextIn: null } }, 'Ready'],
])('after a battle %s, Ready is the only primary button, and the replay button is plain', async (_, rest, name) => {
  const room = roomView({ phase: 'over', rest: { record: true, battle: true, ...rest } });
  await over({ ...room, game: { ...room.game, header: { ...room.game.header, battle: true } } });
  expect([...document.querySelectorAll('.primary')]).toEqual([screen.getByRole('button', { name })]);
  expect(screen.getByRole('button', { name: 'Replay the game' }).classList).toContain('plain');
});

describe.each([
  ['a battle', true],
  ['any other game', false],
])('after %s in which the referee stopped a move of general 2', (_, battle) => {
  async function pageOf(seat): Promise<string> {
    const room = roomView({ seat, phase: 'over', rest: { record: true, battle } });
    const move = { sentence: 'G1', facts: { n: 1, promised: 2 }, isMistake: true };
    noteObjection(`g${games + 1}`, 'A2', move, false);
    await giveRecord(await over({ ...room, game: { ...room.game, header: { ...room.game.header, battle } } }));
    await waitFor(() => expect(document.body.textContent).toContain('highest-numbered report'));
    return document.body.textContent;
  }

  test('their page tells of it before the mistake of another player', async () => {
    expect(await pageOf('A2')).toMatch(/^(?:(?!highest-numbered).)*stopped you from promising #1 after #2/s);
  });

  test('no other page tells of it', async () => {
    expect(await pageOf('A1')).not.toMatch(/referee/i);
  });
});

describe('the verdict of a battle in a series against the red army', () => {
  /** The last of these winners is this battle's. */
  function inSet(winners, rest = {}) {
    const sessionOf = (i) => (i === winners.length - 1 ? 'g1' : `earlier${i}`);
    const battles = winners.map((winner, i) => ({ session: sessionOf(i), trick: TRICKS[i], winner }));
    const set = { battles, next: TRICKS[winners.length] ?? null };
    const room = roomView({ phase: 'over', rest: { record: true, battle: true, set, ...rest } });
    return { ...room, game: { ...room.game, header: { ...room.game.header, battle: true } } };
  }

  test.each([
    ['red', HEADLINE, 'You 1, red army 1'],
    [null, 'The battle was stopped after agreement broke', 'You 1, red army 0'],
  ])('has a red headline only if the red army scores (winner: %s)', async (winner, name, score) => {
    await over(inSet(['blue', winner]));
    expect(screen.getByRole('heading', { name }).closest('.broken') !== null).toBe(winner === 'red');
    expect(screen.queryByText(score)).not.toBeNull();
  });

  test('leads to the final score after the last battle, with a picture of each battle that opens its replay if its record is available', async () => {
    const line = await over(inSet(['blue', null, 'blue', 'red']));
    await fireEvent.click(screen.getByRole('button', { name: 'See the final score' }));
    await settled();
    line.take('record').answer({ ok: false, code: 'record-closed', params: {} });
    await giveRecord(line);
    const battles = screen.getAllByRole<HTMLButtonElement>('button', { name: /(Won|Lost|Stopped)$/ });
    await waitFor(() => expect(battles.map(({ disabled }) => disabled)).toEqual([true, false, false, false]));
    const winners = battles.map((one) => one.querySelector('.aftermath').getAttribute('data-winner'));
    expect(winners).toEqual(['blue', null, 'blue', 'red']);
    expect(screen.queryByRole('table')).toBeNull();
    expect(screen.queryByRole('heading', { name: 'You beat the red army 2–1' })).not.toBeNull();
    expect(screen.queryByRole('button', { name: 'Ready' })).not.toBeNull();
  });

  test.each([
    [600_000, false],
    [10_000, true],
  ])(
    'in a class, skips the animation only if the next battle is near (%i ms away, skipped: %s)',
    async (nextIn, isResting) => {
      const room = inSet(['red'], { class: 'CLASS', series: { number: 1, ready: [], nextIn }, sinceDawn: 0 });
      await over(room, room.seats);
      expect(result() !== null).toBe(isResting);
    },
  );

  describe('has a dialog for the next game that', () => {
    const dialog = () => screen.queryByRole('dialog');
    const HOST = { ...roomView().you, host: true };

    test.each([
      ['a battle', {}, 'Start the battle'],
      ['the march', { protocol: 'march', battle: false, campaign: friendsView({}, 'Ada').campaign }, /^Start/],
    ])('ends with the button that starts %s, which closes it', async (_, chosen, name) => {
      await over(inSet(['red'], { you: HOST, ...chosen }));
      await fireEvent.click(screen.getByRole('button', { name: 'Change game or seats' }));
      const start = within(dialog()).getByRole('button', { name });
      expect(start.closest('.dialog-foot')).not.toBeNull();
      await fireEvent.click(start);
      expect(dialog()).toBeNull();
    });

    test('closes on a guest’s page when the countdown begins', async () => {
      await over(inSet(['red']));
      await fireEvent.click(screen.getByRole('button', { name: 'Seats' }));
      expect(dialog()).not.toBeNull();
      vi.spyOn(model, 'nextAt', 'get').mockReturnValue(performance.now() + NEXT_GAME_NOTICE_MS);
      await waitFor(() => expect(dialog()).toBeNull());
    });
  });

  describe('has an animation that', () => {
    const sceneNow = () => film().dataset.scene ?? 'rest';
    const tick = (ms) => vi.advanceTimersByTimeAsync(ms);
    const press = (name) => fireEvent.click(screen.getByRole('button', { name }));
    async function reveal(sinceDawn, onresult = undefined) {
      vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
      await over(inSet(['red'], { sinceDawn }), [], onresult);
    }

    test('plays by itself, while a screen reader already has the result', async () => {
      const onresult = vi.fn();
      await reveal(0, onresult);
      expect([sceneNow(), result(), onresult.mock.lastCall]).toEqual(['fog', null, [HEADLINE]]);
      expect(film().querySelector('.cell:not(.unknown)')).toBeNull();
      const scenes = new Set();
      for (let passed = 0; passed < 17_500; passed += 500) scenes.add(await tick(500).then(sceneNow));
      expect([...scenes]).toEqual(['fog', 'row', 'link', 'charge', 'rest']);
    });

    test.each([
      [2000, 'row'],
      [4000, 'rest'],
      [null, 'rest'],
    ])(
      'follows the server’s clock: a page opened %s ms after the battle ends is at the scene “%s”',
      async (sinceDawn, scene) => {
        await reveal(sinceDawn);
        expect(sceneNow()).toBe(scene);
      },
    );

    test('can be paused, resumed where it stood, and skipped', async () => {
      await reveal(0);
      await press('Pause');
      await tick(60_000);
      await press('Resume');
      expect(await tick(500).then(sceneNow)).toBe('fog');
      expect(await tick(1500).then(sceneNow)).toBe('row');
      await press('Skip');
      expect(result()).not.toBeNull();
    });
  });
});

test('the red army’s player sees the result from their side: “You win” if agreement broke', async () => {
  await over(roomView({ seat: null, role: 'red', phase: 'over' }));
  expect(screen.getByRole('heading', { name: 'You win: their agreement broke' })).toBeTruthy();
});

test('the red army doesn’t win a battle that was stopped', async () => {
  const room = roomView({ seat: null, role: 'red', phase: 'over', rest: { battle: true } });
  await over({ ...room, game: { ...room.game, header: { ...room.game.header, battle: true } } });
  expect(screen.queryByRole('heading', { name: /^The battle was stopped/ })).not.toBeNull();
});
