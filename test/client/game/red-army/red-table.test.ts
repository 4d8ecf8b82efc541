import { lessonFromView } from '#client/game/model/room-view.ts';
import { cleanup, fireEvent, render, screen, within, OFFERED_PROTOCOLS, paxos } from '../../support/render.ts';
import { tick } from 'svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { applyRedEvent, newRedView, estimateProgress, type RedView } from '#client/game/model/red-army-view.ts';
import { RedArmyGame } from '#client/game/model/red-army-game.svelte.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import RedTable from '#client/game/red-army/RedTable.svelte';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import type { RedEvent } from '#shared/engine/game/redact.ts';
import { RED_MOVE_MS, type RedCommand } from '#shared/engine/game/commands.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';
import { gameView, roomView } from '../../support/rooms.ts';

const departed = (letter: string, from: Seat, to: Seat, at = 0, copy = 1): RedEvent => ({
  at,
  type: 'departed',
  letter,
  copy,
  from,
  to,
});
const diverted = (letter: string, held: boolean, at = 0): RedEvent => ({ at, type: 'diverted', letter, copy: 1, held });
const gone = (type: 'delivered' | 'captured', letter: string, at = 0, copy = 1): RedEvent => ({
  at,
  type,
  letter,
  copy,
});

function after(...events: readonly RedEvent[]): RedView {
  const state = newRedView();
  for (const event of events) applyRedEvent(state, event);
  return state;
}

const walked = (state: RedView, now: number): number => {
  const [walker] = state.walkers.values();
  return walker === undefined ? NaN : estimateProgress(walker, now);
};

describe('a messenger as the red army sees it', () => {
  test('stops short of the camp until it is delivered', () => {
    const state = after(departed('L1', 'P1', 'A2', 1000));
    expect([500, 1000, 2000, 3000].map((now) => walked(state, now))).toEqual([0, 0, 0.25, 0.5]);
    expect([9000, 900_000].map((now) => walked(state, now))).toEqual([0.85, 0.85]);
    applyRedEvent(state, gone('delivered', 'L1', 9000));
    expect([state.walkers.size, state.arrived, state.captured.size]).toEqual([0, 1, 0]);
  });

  test('is drawn at the usual pace of those that have arrived, without counting any that were held', () => {
    const walk = (id: string, ms: number, ...between: RedEvent[]) => [
      departed(id, 'P1', 'A2'),
      ...between,
      gone('delivered', id, ms),
    ];
    const held = ['H1', 'H2'].flatMap((id) => walk(id, 30_000, diverted(id, true)));
    const state = after(...walk('L1', 1000), ...walk('L2', 2000), ...walk('L3', 20_000), ...held);
    applyRedEvent(state, departed('L4', 'P1', 'A2', 40_000));
    expect(walked(state, 41_000)).toBe(0.5);
  });

  test('walks on by itself when a paid hold is over, and each further hold adds its time', () => {
    const hold = (at: number): RedEvent => ({ ...diverted('L1', false, at), byRed: true });
    const state = after(departed('L1', 'P1', 'A2'), hold(1000), hold(2000));
    const free = 1000 + 2 * RED_MOVE_MS.hold;
    expect([free, free + 1000].map((now) => walked(state, now))).toEqual([0.25, 0.5]);
  });

  test('stands still while it is held, and continues from there when released', () => {
    const state = after(departed('L1', 'P1', 'A2'), diverted('L1', true, 1000));
    expect(walked(state, 60_000)).toBe(0.25);
    applyRedEvent(state, diverted('L1', false, 60_000));
    expect([60_000, 61_000].map((now) => walked(state, now))).toEqual([0.25, 0.5]);
    expect(state.news).toMatchObject({ what: 'goes' });
  });

  test('is marked as slowed when it is delayed, but not when it is released from a hold', () => {
    const state = after(departed('L1', 'P1', 'A2'), diverted('L1', false, 2000));
    expect(state.news).toMatchObject({ what: 'slowed', walker: { slowed: true, held: false } });
    expect(after(departed('L1', 'P1', 'A2'), diverted('L1', true), diverted('L1', false)).news).toMatchObject({
      walker: { slowed: false },
    });
  });

  test('is tracked separately from other copies of its letter', () => {
    const state = after(departed('L1', 'P1', 'A2'), departed('L1', 'P1', 'A2', 10, 2), gone('captured', 'L1'));
    expect([...state.walkers.values()].map(({ copy }) => copy)).toEqual([2]);
    expect([state.captured.size, state.arrived]).toEqual([1, 0]);
  });
});

describe('the room of whoever commands the red army', () => {
  test('the model builds the red army’s view from the log, and refetches the log when the role changes', async () => {
    localStorage.clear();
    const line = new FakeLine();
    const model = new RoomModel(OFFERED_PROTOCOLS, new Connection(line), { code: 'K7Q4MX', token: 't'.repeat(32) });
    line.open();
    await settled();
    const events = [departed('L1', 'P1', 'A2'), departed('L2', 'P1', 'A3'), gone('captured', 'L2')];
    line.take('enter').answer({
      ok: true,
      room: roomView({ seat: null, role: 'red' }),
      log: { session: 'g1', from: 0, events },
      verdict: null,
    });
    await line.flush();
    expect([...(model.red?.march.walkers.keys() ?? [])]).toEqual(['L1 1']);
    expect(model.red?.march.captured.size).toBe(1);
    expect([model.play, model.watch]).toEqual([null, null]);
    line.send('room', roomView({ seat: null, role: 'spectator' }));
    await line.flush();
    expect(model.red).toBeNull();
    expect(line.take('enter').request).toMatchObject({ have: 0 });
    model.close();
  });
});

describe('the red army’s screen', () => {
  let red = new RedArmyGame();
  let ordered: unknown[] = [];

  beforeEach(() => {
    red = new RedArmyGame();
    ordered = [];
  });

  afterEach(() => {
    cleanup();
    vi.useRealTimers();
    language.choose('en');
  });

  const rule = (command: RedCommand) => {
    ordered.push(command);
    return Promise.resolve(null);
  };

  function open(now = () => 5000, rest: Partial<RoomView> = {}, ends: number | null = null): void {
    const model = {
      red,
      act: rule,
      rule: rule as RoomModel['rule'],
      now,
      ends,
      lesson: lessonFromView(paxos.lessons, rest.lesson ?? null),
    };
    render(RedTable, { model, view: roomView({ seat: null, role: 'red', rest }) });
  }

  async function take(...events: readonly RedEvent[]): Promise<void> {
    red.take(events);
    await tick();
    await tick();
  }

  const button = (name: string | RegExp) => screen.getByRole('button', { name });
  const press = (name: string | RegExp, detail = 1) => fireEvent.click(button(name), { detail }).then(settled);
  const way = 'officer 1 to general 2';

  test('raids a camp, shows for how long it is down, and ends the raid with the same button', async () => {
    open(() => 12_000);
    const camp = button('Raid general 2');
    await fireEvent.click(camp).then(settled);
    await take({ at: 2000, type: 'crashed', seat: 'A2' });
    expect(camp.closest('[data-seat=A2]')?.textContent).toMatch(/raided\s*End raid on general 2\s*20 s/);
    await fireEvent.click(camp);
    expect(ordered).toEqual([
      { type: 'raid', seat: 'A2' },
      { type: 'recover', seat: 'A2' },
    ]);
    await take({ at: 13_000, type: 'recovered', seat: 'A2' });
    expect(screen.queryByText(/End raid|^raided$/)).toBeNull();
  });

  test('has no raid buttons in a lesson, but shows the raids that the lesson scripts', async () => {
    open(undefined, { lesson: { id: 'unknown', own: null, played: 'unknown', saboteurs: [] } });
    await take({ at: 2000, type: 'crashed', seat: 'P1' });
    expect(screen.getByText('raided').closest('li')?.dataset['seat']).toBe('P1');
    expect(screen.queryByRole('button', { name: /raid/i })).toBeNull();
  });

  test('one tap on a letter captures, holds, delays or copies it, as the chosen stamp says', async () => {
    open();
    expect(screen.getByText(/can’t read, alter or forge letters/)).toBeTruthy();
    await take(departed('L1', 'P1', 'A2'));
    const stamps = [...document.querySelectorAll('.stamp')];
    expect(stamps.map((stamp) => stamp.textContent.trim())).toEqual(['Capture', 'Hold', 'Delay 10 s', 'Copy']);
    for (const stamp of stamps) await fireEvent.click(stamp).then(() => press(way));
    const one = { letter: 'L1', copy: 1 };
    expect(ordered).toEqual([
      { type: 'capture', ...one },
      { type: 'hold', ...one },
      { type: 'delay', ...one, by: 10_000 },
      { type: 'copy', ...one },
    ]);
  });

  test('a captured letter is shown being taken, a delivered one arriving, and neither can be tapped', async () => {
    open();
    await take(departed('L1', 'P1', 'A2'), departed('L2', 'A3', 'P1'));
    await take(gone('captured', 'L1'), gone('delivered', 'L2'));
    const count = (selector: string) => document.querySelectorAll(selector).length;
    expect(['.captured .envelope', '.delivered .envelope', '.messenger'].map(count)).toEqual([1, 1, 0]);
  });

  test('in homework, the clock counts down to the goal, and the student can end the game', async () => {
    const lesson = { id: 'red-army', own: null, played: 'red-army', saboteurs: [] };
    open(() => 23_000, { lesson, attempt: 1 });
    expect(screen.getByText('Let no time be chosen for 60 s.')).toBeTruthy();
    expect(screen.getByRole('timer').textContent).toContain('0:37');
    await press('End now');
    await press('Yes, end it now');
    expect(ordered).toEqual([{ type: 'dawn', within: 0 }]);
  });

  test('each stopped messenger counts once against the budget, until the goal’s minute is over', async () => {
    open(() => 23_000, { lesson: { id: 'red-army', own: null, played: 'red-army', saboteurs: [] } });
    const captures = (count: number, at: number) =>
      Array.from({ length: count }, (_, i) => `C${at}-${i}`).flatMap((id) => [
        departed(id, 'P1', 'A2', at),
        gone('captured', id, at),
      ]);
    await take(departed('L1', 'P1', 'A2'), diverted('L1', true), diverted('L1', false), gone('captured', 'L1'));
    await take(departed('L2', 'P1', 'A3'), gone('delivered', 'L2'), ...captures(19, 1000));
    expect(screen.getByText('Captures left: 0 of 20')).toBeTruthy();
    await take(...captures(1, 59_999), ...captures(1, 60_000));
    expect(screen.getByText('Over budget: 21 stopped, 20 allowed')).toBeTruthy();
  });

  test('in a room, the clock counts down to dawn, and only the host can end the game', () => {
    open(() => 5000, {}, 25_000);
    expect(screen.getByRole('timer').textContent).toContain('0:20');
    expect(screen.queryByRole('button', { name: 'End now' })).toBeNull();
  });

  test('with Hold chosen, a tap on a held letter releases it', async () => {
    await take(departed('L1', 'P1', 'A2'), diverted('L1', true, 2000));
    open();
    await press('Hold');
    await press(`${way}, held`);
    expect(ordered).toEqual([{ type: 'release', letter: 'L1', copy: 1 }]);
  });

  test('copies of a letter are told apart, both on screen and for screen readers', async () => {
    await take(departed('L1', 'P1', 'A2'), departed('L1', 'P1', 'A2', 0, 2));
    open();
    expect(button(`${way}, copy 2`).textContent).toContain('×2');
    await press(`${way}, copy 2`);
    expect(ordered).toEqual([{ type: 'capture', letter: 'L1', copy: 2 }]);
  });

  test('captures and arrivals are announced and counted', async () => {
    open();
    const said = () => screen.getByRole('status').textContent;
    await take(departed('L1', 'P1', 'A2'), departed('L2', 'A3', 'P1'));
    const announced = document.querySelector<HTMLElement>('[aria-live=polite]');
    expect(within(announced).getAllByRole('button')).toEqual([button(way), button('general 3 to officer 1')]);
    await take(gone('captured', 'L1'));
    expect(said()).toBe('Captured: officer 1 to general 2.');
    await take(gone('delivered', 'L2'));
    expect(said()).toBe('Arrived: general 3 to officer 1.');
    expect(screen.getByText('1 captured, 1 arrived')).toBeTruthy();
  });

  test('the arrow keys go round the letters, and a focused letter that goes leaves the focus on no other', async () => {
    open();
    await take(departed('L1', 'P1', 'A2'), departed('L2', 'A3', 'P1'));
    const visited = [];
    for (const key of ['ArrowRight', 'ArrowRight', 'ArrowLeft']) {
      await fireEvent.keyDown(document.activeElement, { key });
      visited.push(document.activeElement);
    }
    expect(visited).toEqual([button(way), button('general 3 to officer 1'), button(way)]);
    await take(gone('delivered', 'L1'));
    expect(document.activeElement).toBe(screen.getByRole('group', { name: 'Letters on the way' }));
  });

  test('a messenger’s arrival doesn’t take the focus from elsewhere on the page', async () => {
    open();
    await take(departed('L1', 'P1', 'A2'), departed('L2', 'A3', 'P1'));
    button('Raid general 2').focus();
    await take(gone('delivered', 'L1'));
    expect(document.activeElement).toBe(button('Raid general 2'));
  });

  describe('against friends', () => {
    function openGame(): void {
      const header = { ...gameView('g1', null).header, battle: true, redLimits: { moves: 4, ends: 145_000 } };
      const view = roomView({ seat: null, role: 'red', game: { header } });
      render(RedTable, { model: { red, act: rule, rule, now: () => 5000, ends: null, lesson: null }, view });
    }

    test('a tap on a messenger makes the chosen move, and a tap on a camp raids it', async () => {
      openGame();
      expect(screen.getByRole('timer').textContent).toContain('2:20');
      await take(departed('L1', 'P1', 'A2'));
      for (const name of [way, /^Hold/, way, /^Copy/, way, 'Raid general 2']) await press(name);
      expect(ordered.map(({ type }) => type)).toEqual(['capture', 'hold', 'copy', 'raid']);
    });

    test('a double click spends one move', async () => {
      openGame();
      await take(departed('L1', 'P1', 'A2'));
      await press(/^Hold/);
      for (const detail of [1, 2]) await press(way, detail);
      expect(ordered).toHaveLength(1);
    });

    test('a held letter shows for how long it stays', async () => {
      openGame();
      await take(departed('L1', 'P1', 'A2'), { ...diverted('L1', false, 3000), byRed: true });
      expect(button(`${way}, held`).textContent).toContain(`${RED_MOVE_MS.hold / 1000 - 2} s`);
    });

    test('Copy says that it won’t fool bots', async () => {
      openGame();
      await press(/^Copy/);
      expect(screen.getByText(/never bots/)).toBeTruthy();
    });

    test('each action uses up moves from the budget, and a raid is refused with only one move left', async () => {
      openGame();
      const raid = { at: 0, type: 'crashed', seat: 'P1', byRed: true };
      await take(departed('L1', 'P1', 'A2'), { ...diverted('L1', false), byRed: true }, raid);
      expect(screen.getByText('Moves left: 1 of 4')).toBeTruthy();
      await press('Raid general 2');
      expect([ordered, screen.queryAllByText(/too few moves/).length]).toEqual([[], 1]);
    });
  });

  describe('in a campaign', () => {
    function openNight(refusal = null): void {
      const header = { ...gameView('g1', null).header, mission: 5, campaign: { ends: 180_000, catches: 2 } };
      const act = (command: RedCommand) => rule(command).then(() => refusal);
      const view = roomView({ seat: null, role: 'red', game: { header } });
      render(RedTable, { model: { red, act, now: () => 5000, ends: null, lesson: null }, view });
    }
    const caught = (letter: string): RedEvent => ({ ...gone('captured', letter), byRed: true });

    test('one tap catches a messenger, and there is no other command', async () => {
      openNight();
      expect(screen.getByText(/You command the red army\. Tap/)).toBeTruthy();
      expect(screen.getByText(/2 captures stop one majority/)).toBeTruthy();
      await take(departed('L1', 'P1', 'A2'));
      expect(screen.getAllByRole('button')).toEqual([button(way)]);
      await Promise.all([press(way), press(way)]);
      expect(ordered).toEqual([{ type: 'capture', letter: 'L1', copy: 1 }]);
    });

    test('only the player’s own captures use up the budget, and with none left a tap sends nothing', async () => {
      openNight();
      await take(
        ...['L1', 'L2', 'L3', 'L4'].map((id) => departed(id, 'P1', 'A2')),
        gone('captured', 'L1'),
        caught('L2'),
      );
      expect(screen.getByText('Captures left: 1 of 2')).toBeTruthy();
      await take(caught('L3'));
      await press(way);
      expect(ordered).toEqual([]);
      expect(screen.getByText(/No captures left/)).toBeTruthy();
    });

    test('a tap that comes too late says that the messenger is no longer on the way', async () => {
      openNight({ code: 'no-messenger', params: {} });
      await take(departed('L1', 'P1', 'A2'));
      await press(way);
      expect(await screen.findByText('That messenger is no longer on the way.')).toBeTruthy();
    });
  });

  test('a messenger can be captured with the page in Chinese', async () => {
    language.choose('zh');
    await take(departed('L1', 'P1', 'A2'));
    open();
    const valley = within(screen.getByRole('region', { name: '山谷里' }));
    await fireEvent.click(valley.getByRole('button', { name: /参谋1.*将军2/ }));
    expect(await screen.findByText(/^截获：/)).toBeTruthy();
    expect(ordered).toEqual([{ type: 'capture', letter: 'L1', copy: 1 }]);
  });
});
