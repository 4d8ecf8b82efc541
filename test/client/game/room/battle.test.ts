/** What a room shows during and after a battle. */
import { afterEach, expect, test, vi } from 'vitest';
import { ladderHeadline } from '#client/game/model/match-words.ts';
import AfterBattle from '#client/game/room/AfterBattle.svelte';
import OtherGames from '#client/game/room/OtherGames.svelte';
import { settled } from '../../support/desk.ts';
import { paxos, prepare } from '../../support/seated-game.ts';
import StallNotice from '#client/game/room/notices/StallNotice.svelte';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { battleSettings, friendsSettings, storySettings } from '#shared/engine/room/battle.ts';
import WishFields from '#client/protocols/paxos/WishFields.svelte';
import { areDefaultWishes } from '#shared/protocols/paxos/settings.ts';
import { friendsView } from '../../support/friends.ts';
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';

afterEach(cleanup);

const press = (name) => fireEvent.click(screen.getByRole('button', { name }));
const EXAM = { ...battleSettings(outline), level: 'exam' };

test.each([
  ['Another battle, roles swapped', EXAM, EXAM, { swap: true }],
  [
    'Next scene: The stubborn officer',
    storySettings(outline, 'crossing'),
    storySettings(outline, 'stubborn-officer'),
    {},
  ],
  ['A battle, roles swapped', storySettings(outline, 'stubborn-officer'), friendsSettings(outline), { swap: true }],
])(
  'after a game, the host’s button “%s” applies the next game’s settings and starts it',
  async (name, played, next, how) => {
    const view = friendsView({ P1: 'Ada', A1: 'Bo' }, 'Ada', {}, { settings: played });
    const model = { view, pending: [], arrange: vi.fn() };
    render(AfterBattle, { model, view, played });
    await press(name);
    expect(model.arrange.mock.calls.flat()).toEqual([
      { type: 'settle', settings: next },
      { type: 'start', ...how },
    ]);
  },
);

/** Ada's, Bo's or Cy's page after a battle. Di is away. */
function afterBattle(you, nextGame) {
  const names = { P1: 'Ada', A1: 'Bo', P2: 'Cy', A2: 'Di' };
  const room = friendsView(names, you, {}, { settings: EXAM, nextGame: { ready: [], nextIn: null, ...nextGame } });
  const view = { ...room, seats: room.seats.map((seat) => ({ ...seat, here: seat.here && seat.name !== 'Di' })) };
  return { model: { view, pending: [], arrange: vi.fn() }, view, played: EXAM };
}

test.each([
  [[], 'Not ready yet: Bo, Cy'],
  [['Bo'], 'Not ready yet: Cy'],
  [['Bo', 'Cy'], 'Everyone is ready'],
])('with %j ready, the host reads “%s”', (ready, words) => {
  render(AfterBattle, afterBattle('Ada', { ready }));
  expect(screen.getByRole('status').textContent).toBe(words);
});

test('the host starts the next battle with a countdown, and pressing again doesn’t restart the countdown', async () => {
  const props = afterBattle('Ada');
  const { rerender } = render(AfterBattle, props);
  await press('Another battle, roles swapped');
  await rerender({ view: afterBattle('Ada', { nextIn: 5000 }).view });
  await press('Another battle, roles swapped');
  expect(props.model.arrange.mock.calls.flat().slice(1)).toEqual([{ type: 'start', swap: true, notice: true }]);
});

test.each([
  [[], true],
  [['Bo'], false],
])('when the ready players are %j, a guest’s only button sets their readiness to %s', async (ready, on) => {
  const props = afterBattle('Bo', { ready });
  render(AfterBattle, props);
  await fireEvent.click(screen.getByRole('button'));
  expect(props.model.arrange).toHaveBeenCalledExactlyOnceWith({ type: 'ready', on });
});

const FRIENDS = friendsSettings(outline);
const MID_SET = { set: { battles: [], next: 'copy' } };
const SET_OVER = { set: { battles: [], next: null } };
const turnOf = (next, red: string | null = null) => ({
  settings: FRIENDS,
  versus: { score: { blue: 3, red: 2 }, next, ...(red && { winner: 'red' }) },
  red: red && { member: red, name: red, here: true },
});

test.each([
  ['Next: The echo', { ...MID_SET, ...turnOf('Bo') }, FRIENDS, { swap: true }],
  ['Next: Bo commands the red army', { ...SET_OVER, ...turnOf('Bo') }, FRIENDS, { red: 'Bo' }],
  ['Next: you command the red army', turnOf('Ada', 'Eve'), FRIENDS, { red: 'Ada' }],
  ['Back to sets of four', turnOf('Bo', 'Eve'), FRIENDS, { red: null }],
  ['Four more battles', { ...SET_OVER, ...turnOf('Bo') }, FRIENDS, { swap: true }],
  // A room that 0.8.0 stored plays on as it did, until its host asks for a red army.
  ['Four more battles', SET_OVER, EXAM, {}],
  ['Play as the red army', SET_OVER, { ...EXAM, versus: true }, { red: 'Ada' }],
])(
  'after a battle, “%s” applies its settings and starts the game in one press (%#)',
  async (name, shown, settings, how) => {
    const { model, view, played } = afterBattle('Ada');
    const room = { ...view, ...shown };
    render(AfterBattle, { model: { ...model, view: room }, played, view: room });
    await press(name);
    expect(model.arrange.mock.calls.flat()).toEqual([
      { type: 'settle', settings },
      { type: 'start', ...how, notice: true },
    ]);
  },
);

const MID_MATCH = { ladder: [{ member: 'Eve', place: 1, seconds: 90 }], last: {}, isOver: false };

test.each([
  ['a friend is owed a turn', 'Bo'],
  ['everyone who is owed a turn is away', null],
])('the host is asked before a match ends while %s', async (_, next) => {
  const { model, view, played } = afterBattle('Ada');
  render(AfterBattle, { model, played, view: { ...view, versus: { next, match: MID_MATCH } } });
  await press('End the match now');
  expect(model.arrange).not.toHaveBeenCalled();
  await press('Yes, end it now');
  expect(model.arrange).toHaveBeenCalledExactlyOnceWith({ type: 'end-match' });
});

test.each([
  ['Eve is the best commander', [{ member: 'Eve', name: 'Eve' }]],
  ['Someone who left is the best commander', undefined],
])('a finished match whose winner has left says “%s” if the room has the names %j', (words, left) => {
  const ladder = [...MID_MATCH.ladder, { member: 'Ada', place: 2, seconds: 40 }];
  const match = { ...MID_MATCH, ladder, isOver: true, left };
  expect(ladderHeadline({ ...afterBattle('Ada').view, versus: { match } }, match).words).toBe(words);
});

test('a match that ends with only one time has no winner', () => {
  const headline = ladderHeadline(afterBattle('Eve').view, { ...MID_MATCH, isOver: true });
  expect(headline).toEqual({ words: 'The match ended without a winner', won: null });
});

test('the score of all games includes the battles that were played alone', () => {
  const { model, view, played } = afterBattle('Ada');
  const versus = { score: { blue: 1, red: 0 }, alone: { blue: 2, red: 1 }, winner: 'blue', next: null };
  render(AfterBattle, { model, played, view: { ...view, versus } });
  expect(document.body.textContent).toContain('All games: blue 3, red 1');
});

test('after a game against a human red army, a guest sees the running score and who plays the red army next', () => {
  const { model, view, played } = afterBattle('Cy');
  render(AfterBattle, { model, played, view: { ...view, ...turnOf('Bo', 'Eve') } });
  expect(document.body.textContent).toMatch(/All games: blue 3, red 2\s+Next: Bo commands the red army/);
});

test('an officer’s preferred time is blank in the settings while the game assigns it, and a typed one is kept', async () => {
  const draft = { settings: FRIENDS, change: vi.fn() };
  const { rerender } = render(WishFields, { draft });
  const field = screen.getByLabelText('Time wanted by officer 1');
  expect([field.value, field.placeholder]).toEqual(['', 'dealt']);
  await fireEvent.change(field, { target: { value: '06:00' } });
  const [[{ wishes }]] = draft.change.mock.calls;
  await rerender({ draft: { ...draft, settings: { ...FRIENDS, wishes } } });
  expect([field.value, areDefaultWishes(wishes)]).toEqual(['06:00', false]);
});

test('after a battle without warnings, the host can start another with warnings in one press', async () => {
  const settings = battleSettings(outline);
  const view = friendsView({ P1: 'Ada', A1: 'Bo' }, 'Ada', {}, { settings });
  const model = { view, pending: [], arrange: vi.fn() };
  render(OtherGames, { model, played: { ...EXAM, uncoached: true } });
  await press('Another battle, with warnings again');
  expect(model.arrange.mock.calls.flat().slice(-2)).toEqual([
    { type: 'settle', settings: { ...settings, keepLevel: true } },
    { type: 'start', swap: true },
  ]);
});

test('the host is offered “End the battle” after a silence, and again some time after dismissing it', async () => {
  const model = { play: { view: { at: 10_000 } }, rule: vi.fn() };
  const { rerender } = render(StallNotice, { model, now: 0 });
  const isOfferedAt = async (now) => {
    await rerender({ now });
    return screen.queryByRole('button', { name: 'End the battle' }) !== null;
  };
  expect([await isOfferedAt(50_000), await isOfferedAt(56_000)]).toEqual([false, true]);
  await press('Dismiss');
  expect([await isOfferedAt(100_000), await isOfferedAt(180_000)]).toEqual([false, true]);
  await press('End the battle');
  await press('Yes, end it now');
  expect(model.rule).toHaveBeenCalledExactlyOnceWith({ type: 'end' });
});

test('the host is not offered “End the battle” while a letter waits for their answer', async () => {
  const game = await paxos('A2', { level: 'coached' }).sit();
  render(StallNotice, { model: { play: game.play }, now: 400_000 });
  expect(screen.queryByRole('button', { name: 'End the battle' })).not.toBeNull();
  game.by('P1', prepare(1, ['A2'])).wait(10_000);
  await settled();
  expect(screen.queryByRole('button', { name: 'End the battle' })).toBeNull();
});

test('the host is not offered “End the battle” against a friend, who is playing for a stall', () => {
  const view = { game: { header: { redLimits: { moves: 6, ends: 145_000 } } } };
  render(StallNotice, { model: { view, play: { view: { at: 20_000 } } }, now: 68_000 });
  expect(screen.queryByRole('button', { name: 'End the battle' })).toBeNull();
});

test('the host is offered “End the battle” in a long duel, although letters keep arriving', () => {
  render(StallNotice, { model: { play: { view: { at: 399_000 } } }, now: 400_000 });
  expect(screen.queryByRole('button', { name: 'End the battle' })).not.toBeNull();
});
