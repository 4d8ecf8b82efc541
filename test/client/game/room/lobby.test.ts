/** From the home page into a lobby, and to a seat. */
import { cleanup, fireEvent, render, screen, OFFERED_PROTOCOLS } from '../../support/render.ts';
import { tick } from 'svelte';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import * as navigation from '#client/platform/browser/navigation.ts';
import { remember } from '#client/platform/browser/storage.ts';
import { catalogues } from '#client/platform/i18n/catalogues.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { recallName, rememberName } from '#client/platform/net/credentials.ts';
import { stopWantingSeat, wantSeat, wantsSeat } from '#client/platform/net/wanted-seat.ts';
import HomePage from '#client/pages/HomePage.svelte';
import RoomPages from '#client/pages/RoomPages.svelte';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import { willSeatsRotate } from '#client/game/model/room-view.ts';
import AfterBattle from '#client/game/room/AfterBattle.svelte';
import FirstNight from '#client/game/room/lobby/FirstNight.svelte';
import { battleSettings, friendsSettings, storySettings } from '#shared/engine/room/battle.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import type { RoomCommand } from '#shared/engine/room/commands.ts';
import { COMMON_SETTINGS, defaultSettings } from '#shared/engine/room/settings.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';
import { friendsView } from '../../support/friends.ts';
import { fakeLines, fakeWays } from '../../support/stand-ins.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { outline as march } from '#shared/protocols/paxos/march/outline.ts';
import { twoPhaseCommit } from '#shared/protocols/two-phase-commit/index.ts';

const lines = fakeLines();
const { goToRoom } = fakeWays();

const CODE = 'K7Q4MX';
const TOKEN = 't'.repeat(32);
const SIT = { type: 'sit', seat: 'needed' };
let model: RoomModel | undefined;

afterEach(() => {
  cleanup();
  model?.close();
  stopWantingSeat(CODE);
});

async function enter(view: RoomView) {
  const line = new FakeLine();
  model = new RoomModel(OFFERED_PROTOCOLS, new Connection(line), { code: CODE, token: TOKEN });
  line.open();
  await settled();
  line.take('enter').answer({ ok: true, room: view, log: null, verdict: null });
  await line.flush();
  render(RoomPages, { model });
  await tick();
  return {
    async show(room: RoomView): Promise<void> {
      line.send('room', room);
      await line.flush();
    },
    /** Acknowledges the commands that were sent since the last call. */
    async sent(): Promise<readonly RoomCommand[]> {
      const commands: RoomCommand[] = [];
      for (await tick(), await settled(); line.asked.length > 0; await line.flush()) {
        const { request, answer } = line.take('arrange');
        commands.push(request.command);
        answer({ ok: true });
      }
      return commands;
    },
  };
}

const press = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }));

describe('the home page', () => {
  test('offers creating a room, bots, joining and the demo dashboard, and links to the other pages', () => {
    render(HomePage);
    const main = screen.getByRole('main');
    expect([...main.querySelectorAll('button')].map(({ textContent }) => textContent.trim())).toEqual([
      'Create room',
      'Play with bots',
      'Join',
      'See a live dashboard',
    ]);
    const links = [screen.getByRole('link', { name: 'Past games' }), ...main.querySelectorAll('a')];
    expect(links.map((link) => link.getAttribute('href'))).toEqual([
      '/replay',
      '/course/replicas',
      '/lessons',
      '/desk',
    ]);
  });

  test('Create room asks for a missing name on the spot, and Enter then opens a battle', async () => {
    vi.spyOn(navigation, 'preloadRoomPage').mockReturnValue();
    render(HomePage);
    await press('Create room');
    const field = await screen.findByLabelText<HTMLInputElement>('What should your friends call you?');
    expect(document.activeElement).toBe(field);
    await fireEvent.submit(field.form ?? field);
    expect(screen.getByRole('alert').textContent).toBe('Enter the name you want others to see.');
    expect(lines).toHaveLength(0);

    await fireEvent.input(field, { target: { value: 'Ada' } });
    await fireEvent.submit(field.form ?? field);
    const [line = new FakeLine()] = lines;
    line.open();
    await settled();
    const { request, answer } = line.take('open');
    expect(request).toMatchObject({ name: 'Ada', settings: friendsSettings(paxos.outline) });
    answer({ ok: true, code: CODE, token: TOKEN });
    await line.flush();
    await settled();
    expect(goToRoom).toHaveBeenCalledExactlyOnceWith(CODE);
    expect(wantsSeat(CODE)).toBe(true);
  });

  test.each(['Player', '玩家'])(
    'the default name “%s” of a solo game is never suggested as the player’s name',
    (standIn) => {
      remember('name', standIn);
      expect(recallName()).toBe('');
      rememberName('Ada');
      rememberName(standIn);
      expect(recallName()).toBe('Ada');
    },
  );
});

describe('a newcomer', () => {
  const watching = (rest: Partial<RoomView> = {}) => friendsView({ P1: 'Ada' }, 'Bo', {}, rest);
  const seated = friendsView({ P1: 'Ada', P2: 'Bo' }, 'Bo');

  test('is seated automatically only once, so they can leave the seat to watch', async () => {
    wantSeat(CODE);
    const room = await enter(watching());
    expect(await room.sent()).toEqual([SIT]);
    await room.show(seated);
    await press('Leave seat: officer 2');
    await room.show(watching());
    expect(await room.sent()).toEqual([{ type: 'stand' }]);
  });

  test('who arrives during a game is told to wait, and is seated when it ends', async () => {
    wantSeat(CODE);
    const room = await enter(watching({ phase: 'playing' }));
    await screen.findByText(/You’ll get a seat at dawn/);
    expect(await room.sent()).toEqual([]);
    await room.show(watching({ phase: 'over' }));
    expect(await room.sent()).toEqual([SIT]);
  });

  test('isn’t seated automatically in a single game, and can press “Take any seat”', async () => {
    wantSeat(CODE);
    const room = await enter(watching({ mission: null, campaign: null }));
    expect(await room.sent()).toEqual([]);
    await press('Take any seat');
    expect(await room.sent()).toEqual([SIT]);
  });

  test('gets another seat when a change of protocol takes theirs away', async () => {
    const room = await enter(seated);
    await room.show(watching({ protocol: 'two-phase-commit' }));
    expect(await room.sent()).toEqual([SIT]);
  });
});

describe('the lobby', () => {
  const hosting = (settings = campaignSettings(paxos.outline)) =>
    friendsView({ P1: 'Ada', A1: 'Bo' }, 'Ada', {}, { settings, ...shownFor(settings) });
  const shownFor = ({ protocol = 'paxos', campaign, battle = false, story = null }) => ({
    protocol,
    battle,
    story,
    ...(!campaign && { mission: null, campaign: null }),
  });

  test('starts a battle with one press, and for a game with default settings first fills the empty seats', async () => {
    const room = await enter(hosting(battleSettings(paxos.outline)));
    await press('Start the battle');
    await press('Start the battle');
    expect(await room.sent()).toEqual([{ type: 'start' }]);
    await room.show(hosting(defaultSettings(paxos.outline)));
    await press('Start game');
    expect(await room.sent()).toEqual([{ type: 'fill' }, { type: 'start' }]);
  });

  test('seats a guest, and shows them the scene and the seats that have a part in it', async () => {
    wantSeat(CODE);
    const room = await enter(friendsView({ P1: 'Ada' }, 'Bo', {}, shownFor(storySettings(paxos.outline, 'crossing'))));
    expect(await room.sent()).toEqual([SIT]);
    screen.getByText('Crossing proposals');
    expect(screen.getAllByRole('button', { name: /^Sit here/ })).toHaveLength(4);
  });

  test.each([
    ['a battle', 'A1', battleSettings(paxos.outline), 'general 1', /Try your seat$/],
    ['the story', 'P2', storySettings(paxos.outline, 'crossing'), 'officer 2', /Try your seat$/],
    ['the march', 'P2', campaignSettings(march), 'officer 2', /Pick a fort/],
    ['two-phase commit', 'A1', battleSettings(twoPhaseCommit.outline), 'general 1', /write “prepared”/],
  ])(
    'of %s opens with a guest’s seat and its rules or a try-out, and keeps the invitation folded',
    async (_, seat, settings, who, rules) => {
      await enter(friendsView({ P1: 'Ada', [seat]: 'Bo' }, 'Bo', {}, shownFor(settings)));
      expect((await screen.findByRole('region', { name: `You’re ${who}` })).textContent).toMatch(rules);
      expect(document.querySelector('.lobby input')).toBeNull();
      const fold = screen.getByText('Invite friends').closest('details');
      fold.open = true;
      await fireEvent(fold, new Event('toggle'));
      expect(screen.getByRole('textbox').value).toContain(CODE);
    },
  );

  test('says that the red army’s seat starts a match, and offers one once a friend sits there', async () => {
    const view = { ...hosting(friendsSettings(paxos.outline)), versus: { score: { blue: 0, red: 0 }, next: 'Bo' } };
    const room = await enter(view);
    await screen.findByRole('button', { name: 'Sit here: the red army', description: /^Starts a match/ });
    await room.show({ ...view, red: { member: 'Cy', name: 'Cy', here: true } });
    expect((await screen.findByRole('radio', { name: /A match/ })).checked).toBe(true);
    await press('Start the match');
    expect(await room.sent()).toEqual([{ type: 'start' }]);
  });

  test.each([
    ['nobody defends', { member: null }],
    ['a program defends', { program: true }],
  ])('offers a battle and no match if %s against the red army', async (_, change) => {
    const view = hosting(friendsSettings(paxos.outline));
    const seats = view.seats.map((seat) => ({ ...seat, ...change }));
    await enter({ ...view, seats, versus: { next: null }, red: { member: 'Cy', name: 'Cy', here: true } });
    await screen.findByRole('button', { name: 'Start the battle' });
    expect(document.body.textContent).not.toMatch(/\bmatch\b/);
  });

  test('of a campaign lists its nights, offers the red army’s seat, and starts with one press', async () => {
    const room = await enter(hosting());
    expect((await screen.findByRole('list', { name: 'Nights' })).children).toHaveLength(5);
    screen.getByText(/Keep any time from being chosen\.\s+If taken, it plays every night, in turns\./);
    expect(screen.queryByRole('button', { name: /Put (a )?bot/ })).toBeNull();
    for (const name of ['Sit here: the red army', 'Sit here: general 2', 'Start the campaign']) await press(name);
    expect(await room.sent()).toEqual([{ type: 'command' }, { type: 'sit', seat: 'A2' }, { type: 'start' }]);
  });

  test('offers a seventh player a seat although all six are taken, because a campaign can add seats', async () => {
    await enter(friendsView({ P1: 'Ada', P2: 'b', P3: 'c', A1: 'd', A2: 'e', A3: 'f' }, 'Gus'));
    expect(await screen.findByRole('button', { name: 'Take any seat' })).toBeTruthy();
  });

  test('lets the host set the march’s pace and road code (its seed), without changing the starting night', async () => {
    const third = campaignSettings(march, 4, 3);
    const room = await enter(hosting(third));
    const settles = async (part) => {
      await room.show(hosting({ ...third, ...part }));
      expect(await room.sent()).toStrictEqual([{ type: 'settle', settings: { ...third, ...part } }]);
    };
    const road = await screen.findByLabelText(/Road code/);
    const type = async (value) => {
      await fireEvent.input(road, { target: { value } });
      await fireEvent.change(road);
    };
    expect(screen.getByLabelText('Brisk').checked).toBe(true);
    await fireEvent.click(screen.getByLabelText('No clock'));
    await settles({ clock: 'none' });
    await type('what?');
    await room.show(hosting({ ...third, clock: 'none' }));
    screen.getByText(/up to 12 characters/);
    expect([road.value, await room.sent()]).toEqual(['what?', []]);
    await type(' ｋ7-q 4m');
    await settles({ clock: 'none', road: 'K7Q4M' });
    expect(screen.queryByText(/up to 12 characters/)).toBeNull();
    await type('');
    await settles({ clock: 'none' });
  });

  test('lets the host keep the referee’s warnings on, and switch back to the automatic help level', async () => {
    const battle = battleSettings(paxos.outline);
    const room = await enter(hosting(battle));
    await fireEvent.click(await screen.findByText('Settings'));
    expect((await screen.findByLabelText('Automatic')).checked).toBe(true);
    for (const [label, settings] of [
      ['Warns', { ...battle, keepLevel: true }],
      ['Automatic', battle],
    ]) {
      await fireEvent.click(screen.getByLabelText(label));
      await room.show(hosting(settings));
      expect(await room.sent()).toStrictEqual([{ type: 'settle', settings }]);
    }
  });

  test('renders a newly declared setting, and keeps its value when the protocol changes', async () => {
    const messages = { lobby_moon: 'Moon', lobby_moon_full: 'Full moon', lobby_moon_new: 'New moon' };
    COMMON_SETTINGS.moon = { is: ['full', 'new'], fallback: 'full', label: 'lobby_moon' };
    Object.assign(catalogues.en, messages);
    onTestFinished(() => {
      delete COMMON_SETTINGS.moon;
      for (const key of Object.keys(messages)) Reflect.deleteProperty(catalogues.en, key);
    });
    const room = await enter(hosting(battleSettings(paxos.outline)));
    expect((await screen.findByLabelText('Full moon')).checked).toBe(true);
    for (const [option, { outline }] of [
      ['New moon', paxos],
      ['Two-phase commit', twoPhaseCommit],
    ]) {
      const settings = { ...battleSettings(outline), moon: 'new' };
      await fireEvent.click(screen.getByLabelText(option));
      await room.show(hosting(settings));
      expect(await room.sent()).toEqual([{ type: 'settle', settings }]);
    }
  });

  test('lets the host choose each game of each protocol', async () => {
    const room = await enter(hosting());
    for (const [option, settings] of [
      ['Two-phase commit', campaignSettings(twoPhaseCommit.outline)],
      [/One battle/, battleSettings(twoPhaseCommit.outline)],
      [/Campaign/, campaignSettings(twoPhaseCommit.outline)],
      ['Paxos', campaignSettings(march)],
      [/The story/, storySettings(paxos.outline, 'one-after-another')],
      ['The stubborn officer', storySettings(paxos.outline, 'stubborn-officer')],
      [/One battle/, friendsSettings(paxos.outline)],
      [/The march/, campaignSettings(march)],
    ] as const) {
      await fireEvent.click(await screen.findByLabelText(option));
      await room.show(hosting(settings));
      expect(await room.sent()).toEqual([{ type: 'settle', settings }]);
    }
  });
});

test('when the host has gone, the others are told and can take over', async () => {
  const view = friendsView({ P1: 'Ada', A1: 'Bo' }, 'Bo');
  const room = await enter(view);
  expect(screen.queryByRole('button', { name: 'Take over as host' })).toBeNull();
  await room.show({ ...view, hostGone: true });
  screen.getByText('Ada, the host, has left.');
  expect(screen.queryByText('Waiting for Ada to start')).toBeNull();
  await press('Take over as host');
  expect(await room.sent()).toEqual([{ type: 'take-over' }]);
});

test('after a battle, if the host has left, guests see “Waiting for a new host” instead of the host’s name', async () => {
  const view = friendsView({ P1: 'Ada', A1: 'Bo' }, 'Bo', {}, { hostGone: true, campaign: null, mission: null });
  await enter(view);
  const { container } = render(AfterBattle, { model, view, played: { battle: true } });
  expect(container.textContent).toContain('Waiting for a new host');
  expect(container.textContent).not.toContain('Ada');
});

test('the illustration of the march’s first night scrolls into a guest’s view only once the countdown starts', async () => {
  vi.spyOn(window, 'requestAnimationFrame').mockImplementation((draw) => (draw(0), 0));
  const scroll = vi.spyOn(Element.prototype, 'scrollIntoView');
  const viewAt = (nextIn) =>
    friendsView(
      { P1: 'Ada', A1: 'Bo' },
      'Bo',
      {},
      { protocol: march.id, phase: 'over', nextGame: { ready: [], nextIn } },
    );
  const { rerender } = render(FirstNight, { model: { nextAt: null }, view: viewAt(null) });
  expect(scroll).not.toHaveBeenCalled();
  await rerender({ view: viewAt(5000) });
  expect(scroll).toHaveBeenCalledOnce();
});

test.each([
  ['before the first night', false, undefined, false],
  ['before a night is played again', true, 'chosen', false],
  ['between two nights', true, 'offered', true],
])('seats rotate only when a new night follows: %s', (_, finished, again, moves) => {
  expect(willSeatsRotate(friendsView({}, 'Ada', { again }, { mission: { finished } }))).toBe(moves);
});

test('the host is told that a player’s program couldn’t join the march, and can switch to a battle of Paxos', async () => {
  const view = { ...friendsView({ P1: 'Ada' }, 'Ada'), settings: campaignSettings(march, 3) };
  const room = await enter(view);
  expect(screen.queryByText(/A program couldn’t join/)).toBeNull();
  await room.show({ ...view, turnedAway: true });
  await press('Switch to a battle');
  expect(await room.sent()).toEqual([{ type: 'settle', settings: friendsSettings(paxos.outline) }]);
});
