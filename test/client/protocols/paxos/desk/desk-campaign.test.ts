/** A seat during a night of a campaign: the briefing, chimes and the clock. */
import { cleanup, render, screen, castOf } from '../../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { m } from '#messages';
import ResumedNotice from '#client/game/room/notices/ResumedNotice.svelte';
import RoomSound from '#client/game/seat/RoomSound.svelte';
import SeatBar from '#client/game/seat/SeatBar.svelte';
import SoundSwitch from '#client/game/seat/SoundSwitch.svelte';
import { nightBriefing } from '#client/ui/words/nights.ts';
import { canTap, control, page, prompt, settled, tap, warning } from '../../../support/desk.ts';
import { roomView } from '../../../support/rooms.ts';
import { chosen, paxos, prepare, promised, type SeatedGame } from '../../../support/seated-game.ts';

const NIGHT = { mission: 2, campaign: { ends: 300_000 } };
const CAMPAIGN = { round: 1, night: 2, length: 5, nights: [], ready: [], reactions: {} };
const NAMES = { P1: 'Ann', P2: 'Bo' };

const vibrate = vi.fn();

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  Object.assign(navigator, { vibrate });
  vibrate.mockClear();
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

/** Lets game time pass, and the page's clock follow. */
async function pass(game: SeatedGame, seconds: number): Promise<void> {
  await settled();
  game.wait(seconds * 1000);
  vi.advanceTimersByTime(250);
  await settled();
}

async function inRoom(game: SeatedGame, campaign = {}, rest = {}) {
  const view = roomView({ seat: game.play.seat, rest: { campaign: { ...CAMPAIGN, ...campaign }, ...rest } });
  const room = { view, play: null };
  await game.sit({ room, names: NAMES });
  return room;
}

describe('an officer in a campaign of Paxos', () => {
  test('resends to the silent generals', async () => {
    const game = await paxos('P1', NIGHT).by('P1', prepare(1)).answer('A1').sit();
    await pass(game, 25);
    await tap('More', 'Resend to generals 2 and 3');
    expect(game.moves).toEqual([prepare(1, ['A2', 'A3'])]);
  });

  test('proposes, announces and attacks at the ordinary desk without breaking a rule', async () => {
    const game = await promised(paxos('P1', NIGHT)).sit();
    await tap('Propose 06:00');
    game.answer('A1', 'A2');
    await settled();
    await tap('Announce 06:00', 'Attack at 06:00');
    expect([game.play.view.order, game.broken()]).toEqual(['06:00', []]);
  });

  test('can propose with too few promises without a warning, and the broken rule is recorded', async () => {
    const game = await paxos('P1', NIGHT).by('P1', prepare(1)).answer('A1').sit();
    await tap('Propose 06:00');
    expect(warning()).toBe('');
    expect(game.broken()).toEqual(['O1']);
  });
});

describe('a general', () => {
  const told = (game: SeatedGame) =>
    chosen(game)
      .by('P1', { type: 'announce', to: ['A2'], value: '06:00' })
      .wait();

  test('can order the attack once the time is announced, and still answers letters', async () => {
    const game = await told(paxos('A2', NIGHT)).sit({ names: NAMES });
    await tap('Attack at 06:00');
    game.by('P2', prepare(2)).wait();
    await settled();
    expect([prompt(), canTap('Promise')]).toEqual(['Bo asks for your promise', true]);
  });

  test('reads the night’s briefing until their first move, or for a few seconds', async () => {
    const briefing = nightBriefing(castOf({}), 2);
    await paxos('A2', NIGHT).by('P1', prepare(1)).wait().sit();
    expect(page()).toContain(`${briefing} Officer 1 asks for your promise`);
    await tap('Refuse');
    expect(page()).not.toContain(briefing);
    cleanup();
    await pass(await paxos('A2', NIGHT).sit(), 12);
    expect(page()).not.toContain(briefing);
  });
});

describe('sound and vibration', () => {
  test('a letter and the player’s turn vibrate differently, and letters from before a reload are silent', async () => {
    const game = paxos('P1', { ...NIGHT, level: 'guided' })
      .by('P1', prepare(1))
      .answer('A1');
    await inRoom(game);
    expect(vibrate).not.toHaveBeenCalled();
    game.answer('A2');
    await settled();
    game.answer('A3');
    await settled();
    expect(vibrate.mock.calls).toEqual([[[50, 60, 50]], [[25]]]);
  });

  test('a class is silent until the student switches sound on, which is stored separately for classes', async () => {
    const game = paxos('A2', NIGHT);
    const { view } = await inRoom(game, {}, { class: 'ABCDEF' });
    game.by('P1', prepare(1)).wait();
    await settled();
    expect(vibrate).not.toHaveBeenCalled();
    render(SoundSwitch, { view });
    await tap('Sound');
    expect([vibrate.mock.calls.length, control('Sound').getAttribute('aria-pressed')]).toEqual([1, 'true']);
    expect([localStorage.getItem('sound/class'), localStorage.getItem('sound')]).toEqual(['true', null]);
    await tap('Sound');
  });

  test('the end of a game is signalled only on a page that was open while it was being played', async () => {
    const { rerender } = render(RoomSound, { view: roomView({ phase: 'over' }) });
    await rerender({ view: roomView() });
    expect(vibrate).not.toHaveBeenCalled();
    await rerender({ view: roomView({ phase: 'over' }) });
    expect(vibrate).toHaveBeenCalledOnce();
  });
});

test('the notice that a player was signed back in disappears with their first move', async () => {
  const props = { credentials: { isResumed: () => true }, code: 'K7Q4MX', name: 'Ann', acts: false };
  const { rerender } = render(ResumedNotice, props);
  expect(canTap(m.door_confirm())).toBe(true);
  await rerender({ acts: true });
  await rerender({ acts: false });
  expect(canTap(m.door_confirm())).toBe(false);
});

test('the header counts down to last orders and then to dawn, beside the night and the stars', async () => {
  const { play } = paxos('P1', NIGHT);
  const nights = [{ stars: { agreed: true, together: true, clean: false } }, { stars: null }];
  const view = roomView({ game: { header: play.header }, rest: { campaign: { ...CAMPAIGN, nights } } });
  const at = async (now: number, ends: number | null) => {
    cleanup();
    render(SeatBar, { model: { view, play, now: () => now, ends } });
    await settled();
    return ['timer', 'status'].map((role) => screen.getByRole(role).textContent.replaceAll(/\s+/g, ' '));
  };
  expect(await at(65_000, null)).toEqual(['Last orders in 3:55', '']);
  expect(page()).toContain('Night 2/5');
  expect(screen.getByRole('img', { name: '2 stars so far' })).toBeTruthy();
  expect(await at(280_000, null)).toEqual(['Last orders in 0:20', m.clock_soon()]);
  expect(await at(301_000, 325_000)).toEqual(['Time until dawn: 0:24', '']);
});
