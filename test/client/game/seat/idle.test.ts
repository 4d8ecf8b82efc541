/** Scenery is slow to compute, and a redraw that gives the same picture leaves no trace in the DOM. So calls are counted. */
import { cleanup, render } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import * as hill from '#client/ui/board/hill.ts';
import * as layout from '#client/ui/board/layout.ts';
import { Night } from '../../../support/march.ts';
import { sit } from '../../support/march-seat.ts';
import { battle, prepare, twoPhaseCommit } from '../../support/seated-game.ts';
import { soloLesson } from '../../support/solo-lesson.ts';
import TickingHill from '../../support/TickingHill.svelte';

beforeEach(() => vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] }));
afterEach(() => {
  cleanup();
  localStorage.clear();
  vi.useRealTimers();
});

const TICK_MS = 250;

const seated = (newGame, request) => async (seat) => {
  const game = await newGame(seat).sit();
  return { move: () => game.by('P1', request).wait(), wait: (milliseconds) => (game.now += milliseconds) };
};

/** Each shows a seat. `move` adds to its log, and `wait` lets game time pass. */
const GAMES = {
  'a battle': seated(battle, prepare(1)),
  'two-phase commit': seated(twoPhaseCommit, { type: 'send', kind: 'prepare', to: ['A1', 'A2', 'A3'] }),
  'the march'(seat) {
    const night = new Night('road');
    const { wait } = sit(night, seat);
    function move() {
      night.dutifully('P1');
      return wait(5000);
    }
    return { move, wait: (milliseconds) => night.wait(milliseconds) };
  },
  async 'a lesson'(seat) {
    const lesson = await soloLesson(seat === 'P1' ? 'one-officer' : 'one-general', seat);
    return { move: lesson.wait, wait() {} };
  },
};

async function idle(game, milliseconds) {
  for (let passed = 0; passed < milliseconds; passed += TICK_MS) {
    game.wait(TICK_MS);
    await vi.advanceTimersByTimeAsync(TICK_MS);
  }
}

const isDigits = ({ type, target, oldValue }) =>
  type === 'characterData' && oldValue.replaceAll(/\d/g, '') === target.data.replaceAll(/\d/g, '');

describe.each(Object.entries(GAMES))('in %s', (_, open) => {
  test.each(['P1', 'A2'])(
    'seat %s draws its scenery once, and changes only a clock’s digits while idle',
    async (seat) => {
      const spies = [vi.spyOn(hill, 'pineWoodPath'), vi.spyOn(layout, 'roadPath')];
      const drawn = () => spies.map(({ mock }) => mock.calls.length);
      const game = await open(seat);
      await vi.advanceTimersByTimeAsync(TICK_MS);
      const once = drawn();
      // A general who heads a column has no roads.
      expect(once[0]).toBeGreaterThan(0);

      await game.move();
      // The briefing goes, and each messenger arrives or becomes overdue.
      await idle(game, 12_000);
      const changes = [];
      const observer = new MutationObserver((records) => changes.push(...records.filter((one) => !isDigits(one))));
      observer.observe(document.body, {
        subtree: true,
        childList: true,
        attributes: true,
        characterDataOldValue: true,
      });
      await idle(game, 2000);
      observer.disconnect();

      expect(drawn()).toEqual(once);
      expect(changes.map(({ type, target }) => `${type}: ${target.textContent}`)).toEqual([]);
    },
  );
});

test('the hill in the scenery computes each of its four rows of shading strokes only once', async () => {
  const hachures = vi.spyOn(hill, 'hachures');
  // The rows come at an interval without a delay, which a fake timer would run only once.
  const every = setInterval;
  vi.stubGlobal('setInterval', (work, delay = 1) => every(work, delay));
  render(TickingHill);
  vi.unstubAllGlobals();
  await vi.advanceTimersByTimeAsync(8 * TICK_MS);
  expect(hachures).toHaveBeenCalledTimes(4);
});
