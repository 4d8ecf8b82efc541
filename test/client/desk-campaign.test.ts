/** A seat during a night of a campaign: turns, back-off, the briefing, hunches, chimes and the clock. */
import { cleanup, render, screen, castOf } from './support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { m } from '../../client/i18n/generated/messages.js';
import ResumedNotice from '../../client/room/ResumedNotice.svelte';
import RoomSound from '../../client/seat/RoomSound.svelte';
import SeatBar from '../../client/seat/SeatBar.svelte';
import SoundSwitch from '../../client/seat/SoundSwitch.svelte';
import { nightBriefing, nightTitle } from '../../client/words/nights.ts';
import { MOST_HUNCHES } from '../../shared/room/campaign.ts';
import { canTap, control, page, prompt, settled, stamps, tap, warning } from './support/desk.ts';
import { roomView } from './support/rooms.ts';
import { accept, chosen, paxos, prepare, promised, twoPhaseCommit, type SeatedGame } from './support/seated-game.ts';

const RULES = { ends: 300_000, backOff: { starts: [0, 15_000, 30_000], turn: 45_000, resend: 25_000 } };
const NIGHT = { mission: 2, campaign: RULES };
const CAMPAIGN = { round: 1, night: 2, length: 5, nights: [], ready: [], reactions: {}, hunches: [] };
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
  const room = { view, play: null, report: vi.fn() };
  await game.sit({ room, names: NAMES });
  return room;
}

const openRow = () => document.querySelector('.desk [role=group][aria-current]')?.getAttribute('aria-label');
const promise = (general: number) => new RegExp(`^promise #1,.* from general ${general}$`);
const accepted = (general: number) => `accepted #1, 06:00, from general ${general}`;

describe('an officer', () => {
  test('waits for their turn behind stamps that count down in their places', async () => {
    const game = await paxos('P2', NIGHT).sit({ names: NAMES });
    await pass(game, 3);
    expect(prompt()).toBe('Ann goes before you. Your turn in 12 s');
    const stamp = screen.getByRole('button', { name: 'Ask with #2, allowed in 12 s' });
    expect(stamps()).toEqual([]);
    await pass(game, 12);
    expect([prompt(), openRow()]).toEqual([m.turn_ask(), 'Ask']);
    expect(control('Ask with #2')).toBe(stamp);
    await tap(stamp);
    expect(game.play.view.sent).toHaveLength(3);
  });

  test('backs off when outbid, and may then try again', async () => {
    const game = paxos('P1', NIGHT).wait(15_000).by('P2', prepare(2)).answer('A1', 'A2', 'A3');
    await game.by('P1', prepare(1)).answer('A1', 'A2', 'A3').sit();
    expect(prompt()).toBe(`${m.turn_outbid()} Retry in 75 s`);
    await pass(game, 75);
    expect(prompt()).toBe(m.turn_retry());
    await tap('Ask with #4');
    expect(game.play.view.sent.at(-1)).toMatchObject({ kind: 'prepare', n: 4 });
  });

  test('is told who goes first when an officer sits the night out', async () => {
    const campaign = { ...RULES, backOff: { ...RULES.backOff, starts: [0, null, 30_000] } };
    await paxos('P3', { ...NIGHT, campaign }).sit({ names: NAMES });
    expect(prompt()).toBe('Ann goes before you. Your turn in 30 s');
  });

  test('gets no countdown that outlasts the night, and is told when Resend opens', async () => {
    const game = paxos('P1', { ...NIGHT, campaign: { ...RULES, ends: 80_000 } }).wait(15_000);
    await game.by('P2', prepare(2)).answer('A1', 'A2', 'A3').by('P1', prepare(1)).answer('A1', 'A2').sit();
    expect(prompt()).toBe(m.turn_too_late());
    expect(screen.getByRole('button', { name: 'Ask with #4, too late for tonight' })).toHaveProperty('disabled', true);
    await pass(game, 25);
    expect([prompt(), canTap(/^Resend/)]).toEqual([m.turn_outbid_resend(), true]);
  });

  test('can resend after a wait, and only while a general is silent', async () => {
    const game = await paxos('P1', NIGHT).by('P1', prepare(1)).answer('A1').sit();
    expect(screen.getByRole('button', { name: /^Resend.*allowed in 25 s/ })).toHaveProperty('disabled', true);
    await pass(game, 25);
    expect(prompt()).toBe(m.turn_resend());
    await tap(/^Resend/);
    expect(game.moves).toEqual([prepare(1, ['A2', 'A3'])]);
    game.answer('A2', 'A3');
    await settled();
    expect(screen.queryByRole('button', { name: /^Resend/ })).toBeNull();
  });

  test('is told which step is open but never the time, and can announce again after the order', async () => {
    const game = await promised(paxos('P1', NIGHT)).sit();
    expect([prompt(), openRow(), canTap(m.help_button())]).toEqual([m.turn_propose(), 'Propose', false]);
    expect(canTap(/^Attack/)).toBe(false);
    await tap(promise(1), promise(2), 'Propose 06:00');
    game.answer('A1', 'A2');
    await settled();
    expect([prompt(), openRow()]).toEqual([m.turn_prove(), 'Prove']);
    await tap(accepted(1), accepted(2), 'Announce 06:00');
    expect([prompt(), stamps()]).toEqual([m.order_heading(), ['Attack at 06:00', 'Stay in camp']]);
    await tap('Attack at 06:00');
    await pass(game, 25);
    expect([prompt(), stamps()]).toEqual([m.turn_announce_again(), ['Announce 06:00']]);
    await tap('Announce 06:00');
    expect(game.play.view.sent.filter(({ kind }) => kind === 'announce')).toHaveLength(10);
    expect(game.broken()).toEqual([]);
  });

  test('may propose on too few promises, unwarned', async () => {
    const game = await paxos('P1', NIGHT).by('P1', prepare(1)).answer('A1').sit();
    await tap(promise(1), 'Propose 06:00');
    expect(warning()).toBe('');
    expect(game.broken()).toEqual(['O1']);
  });

  test('may rely on fewer promises than they hold, and is reminded only when they pick none', async () => {
    const game = await promised(paxos('P1', NIGHT)).sit();
    await tap('Propose 06:00');
    expect([warning(), game.moves]).toEqual([m.desk_pick_promises(), []]);
    await tap(promise(1), 'Propose 06:00');
    expect([warning(), game.moves]).toEqual(['', [accept(1, '06:00')]]);
  });
});

describe('a general', () => {
  const told = (game: SeatedGame) =>
    chosen(game)
      .by('P1', { type: 'announce', to: ['A2'], value: '06:00' })
      .wait();

  test('leaves the order to the officer, steps in if none comes, and still answers letters', async () => {
    const game = await told(paxos('A2', NIGHT)).sit({ names: NAMES });
    expect([prompt(), stamps()]).toEqual([m.turn_officer_orders({ who: 'Bo' }), []]);
    await pass(game, 20);
    expect(prompt()).toBe(m.turn_step_in());
    await tap('Attack at 06:00');
    game.by('P2', prepare(2)).wait();
    await settled();
    expect([prompt(), canTap('Promise')]).toEqual(['Bo asks for your promise', true]);
  });

  test('reads the night’s briefing until their first move, or for a few seconds', async () => {
    const briefing = `${nightTitle(castOf({}), 2)} ${nightBriefing(castOf({}), 2)} You’re now general 2.`;
    await paxos('A2', NIGHT).by('P1', prepare(1)).wait().sit();
    expect(page()).toContain(briefing);
    await tap('Refuse');
    expect(page()).not.toContain(briefing);
    cleanup();
    await pass(await paxos('A2', NIGHT).sit(), 12);
    expect(page()).not.toContain(briefing);
  });
});

describe('a hunch', () => {
  test('is asked in a lull, gives way to a letter, and comes back a few times', async () => {
    const game = paxos('P1', NIGHT).by('P1', prepare(1));
    const room = await inRoom(game, { hunches: [{ yes: false, right: null }] });
    await pass(game, 3);
    expect(canTap('Yes')).toBe(false);
    await pass(game, 1);
    expect(screen.getByRole('group', { name: /Is a time chosen yet\?/ })).toBeTruthy();
    game.answer('A1');
    await settled();
    expect(canTap('Yes')).toBe(false);
    for (let made = 1; made < MOST_HUNCHES; made += 1) {
      await pass(game, 4);
      await tap('Yes');
      expect(page()).toContain('We’ll see at dawn');
      await pass(game, 16);
      expect(canTap('Yes')).toBe(false);
    }
    await pass(game, 60);
    expect(canTap('Yes')).toBe(false);
    expect(room.report.mock.calls).toEqual(
      Array.from({ length: MOST_HUNCHES - 1 }, () => [{ type: 'hunch', yes: true }]),
    );
  });

  test('isn’t asked of a player who has been told', async () => {
    const game = chosen(paxos('A2', NIGHT)).by('P1', { type: 'announce', to: ['A2'], value: '06:00' });
    await inRoom(game.wait());
    await pass(game, 10);
    expect(canTap('Yes')).toBe(false);
  });

  test.each([
    ['A2', ['A2'], m.hunch_decided()],
    ['P1', [], m.hunch_in_doubt()],
    ['P1', ['A2'], null],
  ])('in two-phase commit, %s after votes from %j is asked %j', async (seat, voters, question) => {
    const game = twoPhaseCommit(seat, { mission: 2, campaign: { ends: 300_000 } });
    await inRoom(game.by('P1', { type: 'send', kind: 'prepare', to: ['A1', 'A2', 'A3'] }).answer(...voters));
    await pass(game, 5);
    expect(control('Yes')?.parentElement.querySelector('p b').textContent ?? null).toBe(question);
  });
});

describe('chimes', () => {
  test('a letter and a turn feel different, and letters from before a reload are silent', async () => {
    const game = paxos('P1', NIGHT).by('P1', prepare(1)).answer('A1');
    await inRoom(game);
    expect(vibrate).not.toHaveBeenCalled();
    game.answer('A2');
    await settled();
    game.answer('A3');
    await settled();
    expect(vibrate.mock.calls).toEqual([[[50, 60, 50]], [[25]]]);
  });

  test('a class is silent until the student switches sound on, which is remembered apart', async () => {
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

  test('dawn chimes only on a page that saw the night', async () => {
    const { rerender } = render(RoomSound, { view: roomView({ phase: 'over' }) });
    await rerender({ view: roomView() });
    expect(vibrate).not.toHaveBeenCalled();
    await rerender({ view: roomView({ phase: 'over' }) });
    expect(vibrate).toHaveBeenCalledOnce();
  });
});

test('the notice of a resumed membership leaves with the first move', async () => {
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
