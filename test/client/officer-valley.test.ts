import { cleanup, render } from '@testing-library/svelte';
import { tick } from 'svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { language } from '../../client/i18n/language.svelte.ts';
import { campsAround, wayIntoTheDark } from '../../client/map/camps.ts';
import { lastArrival, lettersOut } from '../../client/map/own-letters.ts';
import { outlookOf } from '../../client/map/outlook.ts';
import { roundsOf } from '../../client/paxos/table/rounds.ts';
import TableValley from '../../client/table/TableValley.svelte';
import { viewOf } from '../support/play.ts';
import { crossing, OfficerSeat } from './support/officer-seat.ts';

beforeEach(() => {
  language.choose('en');
});
afterEach(cleanup);

const FRAME = { width: 720, height: 500 };

describe('the valley as one player knows it', () => {
  test.each([2, 3, 5, 9])('%i camps stand apart, each in the picture', (armies) => {
    const sites = campsAround(armies, FRAME);
    expect(sites.map(({ army }) => army)).toEqual(Array.from({ length: armies }, (_, i) => i + 1));
    for (const a of sites) {
      expect(a.x).toBeGreaterThan(60);
      expect(a.x).toBeLessThan(FRAME.width - 60);
      expect(a.y).toBeGreaterThan(80);
      expect(a.y).toBeLessThan(FRAME.height);
      for (const b of sites) if (a !== b) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(80);
    }
  });

  test.each([2, 3, 5])('with %i armies a letter fades well before the camp that it goes to', (armies) => {
    const sites = campsAround(armies, FRAME);
    for (const from of sites) {
      for (const to of sites) {
        if (from === to) continue;
        const { end } = wayIntoTheDark(from, to, 0.6, true);
        const left = Math.hypot(to.x - end.x, to.y - end.y) / Math.hypot(to.x - from.x, to.y - from.y);
        expect(left).toBeGreaterThan(0.3);
      }
    }
  });

  test.each([2, 3, 5, 9])(
    'with %i armies the own hill lies below, or on the left; the others go on clockwise',
    (armies) => {
      for (const wide of [false, true]) {
        const { own, others, gate } = outlookOf(
          armies,
          2,
          wide ? { width: 750, height: 800 } : { width: 390, height: 365 },
          wide,
        );
        const rest = Array.from({ length: armies - 1 }, (_, i) => ((i + 2) % armies) + 1);
        expect([own.army, ...others.map(({ army }) => army)]).toEqual([2, ...rest]);
        for (const camp of others) expect(wide ? camp.x > gate.x : camp.y < gate.y).toBe(true);
        const along = others.map(({ x, y }) => (wide ? y : x));
        expect(along).toEqual([...along].sort((a, b) => a - b));
      }
    },
  );

  const around = { names: new Map(), wide: false, sealed: [], onopen: () => undefined };

  test('it says in words what the picture shows', () => {
    const { getByRole } = render(TableValley, { view: crossing().play.view, ...around });
    expect(getByRole('img').getAttribute('aria-label')).toBe(
      'The valley as officer 1 sees it; you have sent letters to general 3; ' + 'the last letter came from general 2',
    );
  });

  test('before anything was sent there is nothing on it, and that is said', () => {
    const { getByRole, container } = render(TableValley, { view: new OfficerSeat().play.view, ...around });
    expect(getByRole('img').getAttribute('aria-label')).toContain('you have no letters on the way');
    expect(container.querySelectorAll('.out, button')).toHaveLength(0);
  });

  test('what was there when it was opened stands still; what comes after moves', async () => {
    const seat = crossing();
    const { container, rerender } = render(TableValley, { view: seat.play.view, ...around });
    expect(container.querySelectorAll('.new')).toHaveLength(0);
    seat.by('P1', { type: 'accept', to: ['A2'], n: 4, value: '07:00' });
    await rerender({ view: { ...seat.play.view } });
    await tick();
    expect(container.querySelectorAll('.out.new')).toHaveLength(1);
    expect(container.querySelectorAll('.out')).toHaveLength(2);
  });

  test("a general's replies go out, and what its own officer writes does not cross the valley", () => {
    const view = viewOf(crossing().game, 'A1');
    expect(view.sent.length).toBeGreaterThan(0);
    expect(lettersOut(view)).toEqual([]);
    const other = viewOf(crossing().game, 'A2');
    expect(lettersOut(other).map(({ to, kind }) => `${to} ${kind}`)).toEqual(['P1 promise']);
    expect(lastArrival(other)).toMatchObject({ from: 'P1', kind: 'prepare', n: 4 });
  });
});

describe('what was asked', () => {
  test('letters that say the same are one round, newest first, with a place for each general', () => {
    const seat = new OfficerSeat();
    seat.by('P1', { type: 'prepare', to: ['A2', 'A1'], n: 1 });
    seat.answer('A2');
    seat.by('P1', { type: 'accept', to: ['A2'], n: 1, value: '06:00' });
    seat.by('P1', { type: 'prepare', to: ['A2', 'A3'], n: 1 });
    seat.by('P1', { type: 'announce', to: ['P2'], value: '06:00' });
    const placesIn = (isOpened: boolean) =>
      roundsOf(seat.play.view, () => isOpened).map(({ letter, places }) => [
        letter.kind,
        ...places.map(({ asked, reply }) => (asked ? (reply?.kind ?? '…') : '')),
      ]);
    expect(placesIn(true)).toEqual([
      ['accept', '', '…', ''],
      ['prepare', '…', 'promise', '…'],
    ]);
    expect(placesIn(false)[1]).toEqual(['prepare', '…', '…', '…']);
  });
});
