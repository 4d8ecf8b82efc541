import { cleanup, fireEvent, screen, within } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, describe, expect, test } from 'vitest';
import type { Session } from '#client/replay/viewer/open-session.ts';
import { exampleSession, openDesk, ownSession, sessionOf, showDiagram } from '../../support/replays.ts';
import { longRecord } from '../../../../tools/bench/support/long-record.ts';
import { writeRecord } from '#shared/engine/game/record.ts';

const crossing = exampleSession('story-crossing');

afterEach(() => {
  cleanup();
  localStorage.clear();
});

const open = (session: Session = crossing, at = 0) => openDesk(session, { at });

function press(key: string, target: EventTarget = window, modifiers: KeyboardEventInit = {}): boolean {
  const event = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...modifiers });
  target.dispatchEvent(event);
  flushSync();
  return event.defaultPrevented;
}

const slider = () => screen.getByRole('slider');
const card = (name: string) => within(screen.getByRole('region', { name }));

describe('by keyboard', () => {
  const MOVES = [
    ['the next act: three letters at once', 'ArrowRight', 0, 3],
    ['the act before', 'ArrowLeft', 17, 15],
    ['ten moves on', 'l', 12, 34],
    ['ten moves back', 'J', 34, 11],
    ['ten back from the beginning', 'j', 4, 0],
    ['ten on from the end', 'L', 52, 57],
    ['the start', 'Home', 30, 0],
    ['the end', 'End', 30, 57],
    ['half of the game', '5', 3, 31],
    ['nothing of it', '0', 30, 0],
    ['the next turning point', 'n', 32, 34],
    ['the turning point before', 'p', 32, 27],
  ] as const;

  test('each key moves the playhead', () => {
    const { head } = open();
    for (const [what, key, from, to] of MOVES) {
      head.seek(from);
      expect([press(key), head.seq], what).toEqual([true, to]);
    }
  });

  test('a letter or a digit does nothing once the focus has left the replay, but an arrow key still steps', () => {
    const { head } = open();
    document.activeElement.blur();
    expect([press('l'), press('5'), head.seq]).toEqual([false, false, 0]);
    expect([press('ArrowRight'), head.seq]).toEqual([true, 3]);
  });

  test('Shift and an arrow key step by one event', () => {
    const { head } = open();
    press('ArrowRight', window, { shiftKey: true });
    expect(head.seq).toBe(1);
  });

  test('plays and pauses by space and by K; each step pauses', () => {
    const { head } = open();
    press(' ');
    expect(head.playing).toBe(true);
    press('k');
    expect(head.playing).toBe(false);
    press('K');
    press('ArrowRight');
    expect(head.playing).toBe(false);
  });

  test('> and < change the speed', () => {
    const { head } = open();
    press('>', window, { shiftKey: true });
    expect(head.speed).toBe(2);
    press('<', window, { shiftKey: true });
    press('<', window, { shiftKey: true });
    expect(head.speed).toBe(0.5);
  });

  test('shortcuts ignore keys that a field, a button or the browser needs', () => {
    const { head } = open(crossing, 20);
    const field = document.body.appendChild(document.createElement('input'));
    expect(press('5', field)).toBe(false);
    expect(press('ArrowLeft', field)).toBe(false);
    field.type = 'radio';
    expect(press('ArrowLeft', field)).toBe(false);
    expect(press('l', field)).toBe(true);
    const area = document.body.appendChild(document.createElement('textarea'));
    expect(press('k', area)).toBe(false);
    expect(press(' ', screen.getByRole('button', { name: 'Play' }))).toBe(false);
    expect(press('l', window, { ctrlKey: true })).toBe(false);
    expect(press('ArrowUp')).toBe(false);
    expect(head.seq).toBe(44);
    field.remove();
    area.remove();
  });

  test('on the slider, the up and down arrows also move the playhead', () => {
    const { head } = open(crossing, 17);
    expect(press('ArrowDown', slider())).toBe(true);
    expect(head.seq).toBe(15);
    expect(press('ArrowUp', slider())).toBe(true);
    expect(head.seq).toBe(16);
  });

  test('? lists the keys', () => {
    open();
    press('?', window, { shiftKey: true });
    expect(within(screen.getByRole('dialog', { name: 'Keyboard shortcuts' })).getByText('Play or pause')).toBeTruthy();
  });
});

describe('the analysis', () => {
  test('the times that can still be chosen follow the playhead', async () => {
    const { head } = open(crossing, 46);
    await fireEvent.click(screen.getByLabelText('Pseudocode'));
    await screen.findByRole('region', { name: 'Times that can still be chosen' });
    expect(card('Times that can still be chosen').getByText('07:00 is chosen')).toBeTruthy();
    head.seek(10);
    flushSync();
    expect(card('Times that can still be chosen').getByText('Any time can still be chosen')).toBeTruthy();
    await fireEvent.click(screen.getByRole('checkbox', { name: 'Pseudocode' }));
  });
});

describe('the list of moves', () => {
  const list = () => within(screen.getByRole('list', { name: 'Moves' }));
  const current = () => list().getByRole('button', { current: 'step' });
  const text = () => screen.getByRole('list', { name: 'Moves' }).textContent;
  const stubborn = exampleSession('story-stubborn');

  test('names the players, marks what mattered, and moves with the playhead', async () => {
    const { head } = openDesk(stubborn, { names: new Map([['P1', 'Ann']]) });
    expect(list().getAllByRole('button', { name: /is captured/ })).toHaveLength(3);
    await fireEvent.click(list().getByRole('button', { name: /^Ann proposes #3.06:00.*highest-numbered report/ }));
    expect(head.seq).toBe(48);
    press('ArrowDown', current());
    expect(current().textContent).toMatch(/General 1 accepts #3/);
    head.seek(32);
    flushSync();
    expect(current().querySelector('.diamond').textContent).toMatch(/07:00.*chosen/);
  });

  test('someone who is following a presenter sees no later move, consequence or result', () => {
    openDesk(stubborn, { at: 48, presenter: { follows: true, onrejoin() {} } });
    expect(list().getAllByRole('button').at(-1)).toBe(current());
    expect(document.body.textContent).not.toMatch(/accepts #3|Consensus|Verdict|What if|and 06:00/);
  });

  test('a seat’s list has only what that seat knew', () => {
    openDesk(stubborn, { as: 'A3' });
    expect(text()).toContain('General 3 accepts #2');
    expect(text()).not.toMatch(/captured|chosen|#3|breaks a rule|general [12]/i);
  });

  test('a player’s own log marks that player’s mistake', () => {
    open(ownSession('story-stubborn', 'P1'));
    expect(list().getByRole('button', { name: /breaks a rule/ }).textContent).toContain('proposes #3');
  });

  test('a long list shows the lines near the playhead, and more on request', async () => {
    open(sessionOf(writeRecord(longRecord(2000))), 1000);
    const count = () => document.querySelectorAll('.moves .move').length;
    expect(count()).toBeGreaterThan(20);
    expect(count()).toBeLessThanOrEqual(60);
    await fireEvent.click(screen.getByText('Show later moves'));
    expect(count()).toBeGreaterThan(60);
  });
});

describe('the diagram', () => {
  test('is one press from the board, and the choice is remembered', async () => {
    const shown = () => ['.valley', '.diagram'].filter((one) => document.querySelector(one) !== null);
    open();
    expect(shown()).toEqual(['.valley']);
    await showDiagram();
    cleanup();
    open();
    await expect.poll(shown).toEqual(['.diagram']);
  });

  test('is filtered by a number, and can be saved', async () => {
    open(crossing, 46);
    await showDiagram();
    await fireEvent.click(screen.getByRole('button', { name: 'Zoom in' }));
    const pale = () => document.querySelectorAll('.diagram .pale').length;
    expect(pale()).toBe(0);
    await fireEvent.change(screen.getByLabelText('Number'), { target: { value: '1' } });
    expect(pale()).toBeGreaterThan(0);
    expect(screen.getAllByText('Export diagram')[1]).toBeTruthy();
  });
});

describe('a long record', () => {
  test('moving the playhead reads only a few events, and never scans the list', () => {
    const { index } = crossing;
    const reads = { events: 0 };
    const counted = new Proxy(index.events, {
      get: (list, key, receiver): unknown => {
        if (typeof key === 'string' && /^\d+$/.test(key)) reads.events += 1;
        return Reflect.get(list, key, receiver);
      },
    });
    const { head } = open({ ...crossing, index: { ...index, events: counted } });
    reads.events = 0;
    for (let seq = 1; seq <= 57; seq += 1) {
      head.seek(seq);
      flushSync();
    }
    // The words of the event are found by halving.
    expect(reads.events / 57).toBeLessThan(25);
  });
});
