/** The panel between nights, the finale and its honours. */
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { cleanup, fireEvent, render, screen, within, castOf } from '../../support/render.ts';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { OFFERED_PROTOCOLS } from '#client/protocols/registry.ts';
import { nightConductIn, type PlayerConduct } from '#client/game/room/campaign/conduct.ts';
import { honoursOf } from '#client/game/room/campaign/honours.ts';
import { teamRankOf } from '#client/game/room/campaign/score.ts';
import NextNight from '#client/game/room/campaign/NextNight.svelte';
import { nightBriefing, nightTitle } from '#client/ui/words/nights.ts';
import type { SeatOrRed } from '#shared/engine/room/parts/members.ts';
import type { CampaignView, NightView, RoomView } from '#shared/wire/room-view.ts';
import { exampleText } from '../../../support/example-text.ts';
import { friendsView } from '../../support/friends.ts';

afterEach(cleanup);

const WON = { agreed: true, together: true, clean: true };
const LOST = { agreed: false, together: false, clean: true };
const FRIENDS = { P1: 'Ada', A1: 'Bo', A2: 'Cy' };

function night(number: number, stars: NightView['stars'], places: Readonly<Record<string, SeatOrRed>>): NightView {
  const players = Object.entries(places).map(([name, place]) => ({ member: name, name, place }));
  return { session: `g${number}`, number, stars, open: true, players };
}

function afterNight(number: number, you: string, campaign: Partial<CampaignView> = {}, rest: Partial<RoomView> = {}) {
  const nights = Array.from({ length: number }, (_, i) => night(i + 1, WON, { Ada: 'P1', Bo: 'A1', Cy: 'A2' }));
  const mission = rest.mission ?? { number, finished: true, nextIn: null };
  const view = friendsView(FRIENDS, you, { night: number, nights, ...campaign }, { phase: 'over', ...rest, mission });
  const arrange = vi.fn();
  const nextAt = mission.nextIn === null ? null : performance.now() + mission.nextIn;
  render(NextNight, { model: { arrange, nextAt }, view, campaign: view.campaign });
  return arrange;
}

const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const counting = (number: number) => ({ mission: { number, finished: true, nextIn: 30_000 } });

test('every night of every protocol has a name and a briefing, in a later campaign too', () => {
  for (const { id: protocol, nights } of PROTOCOLS.map(({ outline }) => outline)) {
    for (let number = 1; number <= nights.length; number += 1) {
      expect(nightTitle(castOf({ protocol }), number + nights.length)).toMatch(new RegExp(`^Night ${number}: \\w`));
      expect(nightBriefing(castOf({ protocol }), number)).not.toBe('');
    }
  }
});

test.each([
  ['a first march', { session: 'g5' }, false],
  ['a march that beat the record', { session: 'g5', improved: true }, true],
  ['a march that fell short of it', { session: 'earlier', improved: true }, false],
])('the finale shows “New best!” only for a beaten record: %s', (_, best, isNew) => {
  const nights = [{ ...night(5, WON, { Bo: 'A1' }), open: false }];
  afterNight(5, 'Bo', { nights, best: { taken: 30, of: 52, length: 1000, road: null, ...best } });
  expect(screen.queryByText('New best!') !== null).toBe(isNew);
});

describe('the panel between a campaign’s nights', () => {
  test('has Ready as its first button, and shows who isn’t ready, the countdown, the next seat and the score', async () => {
    const arrange = afterNight(2, 'Bo', { ready: ['Ada'], next: 'P2' }, counting(2));
    expect(screen.getAllByRole('button')[0]?.textContent.trim()).toBe('Ready');
    expect(screen.getByRole('status').textContent).toBe('Waiting for you and Cy');
    expect(screen.getByRole('timer').textContent).toBe('Starts in 30 s');
    for (const text of ['Night 3: Stragglers', 'You’ll be officer 2.', '6 of 6 stars so far']) screen.getByText(text);
    expect(screen.getAllByRole('button', { name: /^Replay night/ })).toHaveLength(2);
    await press('Ready');
    expect(arrange).toHaveBeenCalledExactlyOnceWith({ type: 'ready', on: true });
  });

  test.each([
    ['paxos', 'Keep any time from being chosen.'],
    ['two-phase-commit', 'Keep the generals from reaching a decision.'],
  ])(
    'in %s, tells the player who will be the red army that role’s goal, not the armies’ briefing',
    (protocol, goal) => {
      afterNight(1, 'Bo', { next: 'red' }, { protocol });
      const panel = screen.getByRole('region', { name: 'Before the next night' }).textContent;
      expect(panel).toContain(`${goal} You can capture only a few letters`);
      expect(panel).not.toContain(nightBriefing(castOf({ protocol }), 2));
      expect(panel).not.toContain('The referee is leaving');
    },
  );

  test('doesn’t address a spectator as “you” in the briefing, as if they were in an army', () => {
    afterNight(4, 'Di', { next: null });
    expect(screen.getByText(/wants a different time/).textContent).not.toMatch(/\byou/i);
  });

  test('says that the first Ready starts a countdown, until one is running', () => {
    afterNight(2, 'Bo');
    expect(screen.getByRole('status').textContent).toBe('The first Ready starts a countdown.');
    cleanup();
    afterNight(2, 'Bo', {}, counting(2));
    expect(screen.getByRole('status').textContent).toBe('Waiting for you, Ada and Cy');
  });

  test('a host who is ready can take it back, or start without the others', async () => {
    const arrange = afterNight(2, 'Ada', { ready: ['Ada'] });
    expect(screen.getByRole('status').textContent).toBe('Waiting for Bo and Cy');
    // The second half of a double tap on Ready.
    for (const button of screen.getAllByRole('button').slice(0, 2)) await fireEvent.click(button, { detail: 2 });
    await press('Ready');
    await press('Start now');
    expect(arrange.mock.calls).toEqual([[{ type: 'ready', on: false }], [{ type: 'start' }]]);
  });

  test('doesn’t wait for an absent player, and lets one whom a bot replaced press Ready as usual', async () => {
    const seats = friendsView(FRIENDS, 'Bo').seats.map((one) => ({ ...one, bot: true, here: one.name !== 'Cy' }));
    const arrange = afterNight(2, 'Bo', { ready: ['Ada'] }, { seats });
    expect(screen.getByRole('status').textContent).toBe('Everyone is waiting for you');
    await press('Ready');
    expect(arrange).toHaveBeenCalledExactlyOnceWith({ type: 'ready', on: true });
  });

  test.each([
    [1, 1],
    [2, 0],
    [6, 0],
  ])('after night %i, shows the notice that the referee stops warning of mistakes %i times', (number, times) => {
    afterNight(1, 'Bo', {}, { mission: { number, finished: true, nextIn: null } });
    expect(screen.queryAllByText(/The referee is leaving/)).toHaveLength(times);
  });

  test('sends the player’s emoji reaction, and shows a friend’s reaction beside their name', async () => {
    const arrange = afterNight(1, 'Bo', { reactions: { Cy: 'sorry' } });
    expect(screen.getByRole('img', { name: 'My fault!' }).closest('li')?.textContent).toContain('Cy');
    await press('Ha ha!');
    expect(arrange).toHaveBeenCalledExactlyOnceWith({ type: 'react', with: 'laugh' });
  });

  test('shows a lone player a “Next night” button, with no waiting list or reactions', () => {
    afterNight(1, 'Ada', {}, { seats: friendsView({ P1: 'Ada' }, 'Ada').seats });
    screen.getByRole('button', { name: 'Next night' });
    expect(screen.queryByRole('status')).toBeNull();
    expect(screen.queryByRole('group', { name: 'React' })).toBeNull();
  });

  test('in a class, has no “Start now” button, and no replay button for a game whose record is withheld', () => {
    afterNight(1, 'Ada', { ready: ['Ada'], nights: [{ ...night(1, WON, {}), open: false }] }, { class: 'CCCC33' });
    screen.getByRole('button', { name: 'Ready', pressed: true });
    expect(screen.queryByRole('button', { name: /Start now|Replay/ })).toBeNull();
  });
});

describe('between the nights of a march', () => {
  const MARCH = { protocol: 'march' };

  test.each([1, 2, 3, 4])(
    'after night %i, the player is shown the next night’s illustration before they can press Ready',
    async (number) => {
      const arrange = afterNight(number, 'Bo', {}, MARCH);
      await screen.findByRole('img', { name: /officer/ });
      await press(`See night ${number + 1}`);
      expect(arrange).not.toHaveBeenCalled();
      await press('Ready');
      expect(arrange).toHaveBeenCalledExactlyOnceWith({ type: 'ready', on: true });
      expect(screen.queryByText(/The referee is leaving/)).toBeNull();
    },
  );

  test('the next night’s illustration scrolls into view when the countdown is nearly over', () => {
    const scroll = vi.spyOn(Element.prototype, 'scrollIntoView');
    afterNight(2, 'Bo', {}, { ...MARCH, mission: { number: 2, finished: true, nextIn: 9000 } });
    expect(scroll.mock.contexts.at(-1).textContent).toContain('Night 3: The storm');
  });

  test.each([true, undefined])(
    'the player’s next role is explained only if it is new to them (new: %s)',
    (newToNextRole) => {
      afterNight(3, 'Bo', { next: 'P2', newToNextRole }, MARCH);
      expect(document.body.textContent.includes(castOf(MARCH).job('P2'))).toBe(newToNextRole === true);
    },
  );

  test.each([2, 5])(
    'when offered, the host can choose to play night %i again, and a guest is told of that choice',
    async (number) => {
      const arrange = afterNight(number, 'Ada', { again: 'offered' }, MARCH);
      await press('Play this night again');
      expect(arrange).toHaveBeenCalledExactlyOnceWith({ type: 'ready', on: true, again: true });
      cleanup();
      afterNight(number, 'Bo', { again: 'chosen' }, MARCH);
      screen.getByText(/^Same night, same seats/);
      expect(screen.queryByRole('button', { name: /again/ })).toBeNull();
    },
  );

  test('a march that began at night 4 is scored out of two nights', () => {
    afterNight(5, 'Bo', { nights: [4, 5].map((number) => night(number, WON, { Bo: 'A1' })) }, MARCH);
    screen.getByRole('img', { name: '6 of 6 stars' });
    expect(screen.getByRole('list', { name: 'Nights' }).children).toHaveLength(2);
    screen.getByRole('heading', { name: /^Night 1/ });
  });
});

describe('a campaign’s final screen', () => {
  test('shows the total, a rank, “Play again”, and basic honours if no game record can be read', async () => {
    const nights = [WON, WON, LOST, WON, WON].map((stars, i) =>
      night(i + 1, stars, { Ada: 'P1', Bo: 'A1', Cy: 'red' }),
    );
    const arrange = afterNight(5, 'Bo', { nights });
    screen.getByRole('img', { name: '13 of 15 stars' });
    screen.getByText('Masters of consensus');
    screen.getByText('2 more stars would earn the next rank.');
    expect(screen.queryByText('Comrade in arms')).toBeNull();
    await screen.findByText('Terror of the night');
    const honours = within(screen.getByRole('list', { name: 'Honours' })).getAllByRole('listitem');
    expect(honours.map(({ textContent }) => textContent.replaceAll(/\s+/g, ' ').trim())).toEqual([
      'Ada · Comrade in arms Shared in 4 victories',
      'Bo · Comrade in arms Shared in 4 victories',
      'Cy · Terror of the night Won a night as the red army',
    ]);
    await press('Play again');
    expect(arrange).toHaveBeenCalledExactlyOnceWith({ type: 'ready', on: true });
  });

  test('gives no rank until the last night is judged', () => {
    afterNight(5, 'Bo', { nights: [night(5, null, { Bo: 'A1' })] });
    expect(screen.queryByText('Lost in the fog')).toBeNull();
    expect(screen.queryByRole('list', { name: 'Honours' })).toBeNull();
  });

  test.each([
    [15, 15, 'Living legends', null],
    [12, 15, 'Masters of consensus', 15],
    [11, 15, 'Seasoned campaigners', 12],
    [0, 15, 'Lost in the fog', 5],
    [12, 12, 'Living legends', null],
  ])('%i of %i stars earn the rank %s', (stars, most, title, next) => {
    expect(teamRankOf(stars, most)).toEqual({ title, next });
  });
});

describe('the honours awarded to players at the end of a campaign', () => {
  const seat = (rest: Partial<PlayerConduct> = {}): PlayerConduct => ({ deeds: [], moved: true, slip: null, ...rest });
  const record = (seats: Record<string, PlayerConduct>, catches = 0) => ({
    seats: new Map(Object.entries(seats)),
    catches,
  });
  const lines = (...of: Parameters<typeof honoursOf>) =>
    honoursOf(...of).map(({ title, reason }) => `${title}: ${reason}`);
  const read = (text: string) => nightConductIn(OFFERED_PROTOCOLS, { kind: 'record', text });

  test('reflect what each player did in all the seats they held, and differ between players', () => {
    const nights = [
      night(1, WON, { Ada: 'P1', Bo: 'A1', Cy: 'red' }),
      night(2, WON, { Ada: 'A1', Bo: 'P1', Cy: 'P2' }),
    ];
    const records = [
      record({ P1: seat({ deeds: ['proposed'] }), A1: seat({ deeds: ['accepted'] }) }, 4),
      record({ P1: seat({ deeds: ['gave-up'] }), A1: seat({ deeds: ['accepted'] }), P2: seat({ slip: 'other' }) }),
    ];
    expect(lines(nights, records)).toEqual([
      'Master planner: Proposed the chosen time on one night',
      'Team player: Gave up their time for the winning one on one night',
      'Worthy foe: Captured 4 messengers as the red army',
    ]);
  });

  test('“By the book” needs every game record, at least one move, and no mistake', () => {
    const nights = [1, 2].map((number) => night(number, WON, { Ada: 'P1' }));
    const clean = record({ P1: seat() });
    expect(lines(nights, [clean, clean])).toEqual(['By the book: No mistake got through in 2 nights']);
    const idle = record({ P1: seat({ moved: false }) });
    for (const records of [
      [clean, null],
      [clean, record({ P1: seat({ slip: 'other' }) })],
      [idle, idle],
    ]) {
      expect(lines(nights, records)).toEqual(['Comrade in arms: Shared in 2 victories']);
    }
  });

  test('draw on a game record for who broke agreement and who erred harmlessly, and ignore a bot’s moves', async () => {
    const slips = async (name: string) =>
      [...((await read(exampleText(name)))?.seats.values() ?? [])].map(({ slip }) => slip);
    expect((await slips('two-to-blame')).filter((slip) => slip === 'broke')).toHaveLength(1);
    expect(await slips('lucky-report')).toContain('lucky');
    const text = exampleText('battle-luck');
    expect((await read(text))?.seats.get('P1')).toMatchObject({
      deeds: expect.arrayContaining(['proposed']),
      moved: true,
    });
    const [header, ...events] = text
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    const covered = [{ at: 0, type: 'seated', seat: 'P1', player: null, bot: true }, ...events];
    const renumbered = [header, ...covered.map((event, i) => ({ ...event, seq: i + 1 }))];
    expect((await read(renumbered.map((line) => JSON.stringify(line)).join('\n')))?.seats.get('P1')).toEqual(
      seat({ moved: false }),
    );
  });

  test('go to all ten players, even after a campaign without a star', () => {
    const places = Object.fromEntries(Array.from({ length: 10 }, (_, i) => [`Friend ${i}`, 'A1' as const]));
    expect(lines([night(1, LOST, places)], [])).toEqual(
      Array.from({ length: 10 }, () => 'Night owl: Was there for one night'),
    );
  });
});
