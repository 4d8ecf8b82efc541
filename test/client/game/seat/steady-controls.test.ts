/**
 * Whatever arrives, no control changes its place or meaning. A row of stamps may be replaced as a whole, and
 * test/e2e/moves-in-sight.spec.ts checks that its new stamps then ignore taps.
 */
import { cleanup } from '../../support/render.ts';
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { m } from '#messages';
import { Dice } from '#shared/engine/game/dice.ts';
import { nextMarchMove, DEFAULT_STRATEGY } from '#shared/protocols/paxos/march/bots.ts';
import { generalBot } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { adviceForOfficer } from '#shared/protocols/paxos/play/help.ts';
import { nextMove as commitMove } from '#shared/protocols/two-phase-commit/help.ts';
import { Night } from '../../../support/march.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { nameOf, settled, tap } from '../../support/desk.ts';
import { sit } from '../../support/march-seat.ts';
import { battle, paxos, twoPhaseCommit } from '../../support/seated-game.ts';

beforeEach(() => vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'setTimeout', 'clearTimeout'] }));
afterEach(() => {
  cleanup();
  localStorage.clear();
  vi.useRealTimers();
});

const enabled = () =>
  [...document.querySelectorAll('.top button, .field .face, .controls button')].filter(
    (one) => one.matches('button:not([disabled], [aria-disabled=true])') && !one.closest('fieldset[disabled]'),
  );
const indexOf = (element) => [...element.parentElement.children].indexOf(element);

/** The desk's rows are counted from the bottom, to which they are fixed. */
function placeOf(control) {
  if (control.dataset.fort) return `fort ${control.dataset.fort}`;
  const [hill, place, step] = ['[data-seat]', '.place', 'ol > li'].map((part) => control.closest(part));
  if (hill ?? step) return `${hill ? 'hill' : 'step'} ${indexOf(hill ?? step)}`;
  if (place)
    return `gate ${indexOf(place.closest('.queues > div'))} of ${place.closest('.queues').children.length}, ${indexOf(place)}`;
  const row = control.parentElement;
  const rows = [...document.querySelectorAll('.controls [role=group]')].reverse();
  return `row ${rows.indexOf(row)}, ${indexOf(control)} of ${row.children.length}`;
}

function meaningOf(control) {
  if (control.dataset.move === 'wait') return 'Wait';
  const name =
    control.dataset.fort ??
    (control.matches('[aria-label], .face') ? nameOf(control) : (control.querySelector('b') ?? control).textContent);
  if (control.dataset.fort || control.closest('.queues')) return name;
  const fort = document.querySelector('[data-fort][aria-pressed=true]')?.dataset.fort;
  // A token names what it writes, and no stamp answers an announcement.
  const slip = document.querySelector(`article:not([aria-label^="${m.face_announce()}"])`);
  const letter = /^Write (?!.*and )/.test(name) ? '' : slip?.textContent;
  return [name.replace(/^Resend/, 'Send'), fort, letter].join(' | ');
}

const controls = () => enabled().map((element) => ({ element, place: placeOf(element), meaning: meaningOf(element) }));

/** Taps at random, and compares the controls around each turn of the rest of the world. Returns how many it compared. */
async function playAmid(dice, turns, world) {
  let compared = 0;
  for (let turn = 0; turn < turns; turn += 1) {
    await settled();
    const stamps = enabled().filter((one) => !one.dataset.fort || dice.below(12) === 0);
    if (stamps.length > 0 && dice.below(3) === 0) await tap(dice.pick(stamps));
    const before = controls();
    await world();
    await settled();
    for (const { element, place, meaning } of controls()) {
      if (element.dataset.move && !before.some((one) => one.element === element)) continue;
      const slot = (text) => text.replace(/(, \d+) of \d+$/, '$1');
      for (const earlier of before.filter((one) => one.element === element || slot(one.place) === slot(place))) {
        expect({ turn, place, meaning }).toEqual({ turn, place: earlier.place, meaning: earlier.meaning });
        compared += 1;
      }
    }
  }
  return compared;
}

const paxosMove = (view, now) => (view.seat.startsWith('A') ? generalBot(view) : adviceForOfficer(view, now));

describe.each(['P1', 'A2'])('incoming events never move a control or change its meaning: seat %s', (seat) => {
  test.each(seedsFrom(1, 30))('on the march, seed %i', async (seed) => {
    const dice = new Dice(`march ${seed}`);
    const night = new Night(['storm', 'raids', 'first', 'road'][seed % 4], {
      seed: String(seed),
      armies: 3 + (seed % 3),
    });
    const { wait } = sit(night, seat);
    const compared = await playAmid(dice, 90, () => {
      for (const other of night.seats.filter((one) => one !== seat && dice.below(2) === 0)) {
        const move = nextMarchMove(night.views[other], night.game.now(), { ...DEFAULT_STRATEGY, takeOver: 5000 });
        if (move !== null) night.act(other, move);
      }
      return wait(1000);
    });
    expect(compared).toBeGreaterThan(0);
  });

  describe.each([
    ['Paxos', paxos, paxosMove],
    ['a battle', battle, paxosMove],
    ['two-phase commit', twoPhaseCommit, (view, now) => commitMove(view, now, 1500)],
  ])('in %s', (_, newGame, think) => {
    // A waiting officer has no stamps, so a single game may have nothing to compare.
    let compared = 0;
    afterAll(() => expect(compared).toBeGreaterThan(0));

    // In the added seeds, the army's other seat gives the order, or a letter arrives after it.
    test.each([...new Set([...seedsFrom(1, 30), 9, 22, 23, 55, 92])])('seed %i', async (seed) => {
      const dice = new Dice(`game ${seed}`);
      const game = await newGame(seat, { level: ['exam', 'coached', 'guided'][seed % 3] }).sit(
        seed % 2 ? { ondawn() {} } : {},
      );
      const others = Object.keys(game.views).filter((one) => one !== seat);
      compared += await playAmid(dice, 60, () => {
        for (const other of others.filter(() => dice.below(3) === 0)) {
          const move = think(game.views[other], game.now);
          if (move !== null && !game.play.view.ended) game.by(other, move);
        }
        if (dice.below(80) === 0 && !game.play.view.ended && game.play.view.ends === null)
          game.by('host', { type: 'dawn', within: 60_000 });
        game.wait();
        vi.advanceTimersByTime(250);
      });
    });
  });
});
