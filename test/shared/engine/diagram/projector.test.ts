import { describe, expect, test } from 'vitest';
import { viewportBefore } from '../../../../shared/engine/diagram/projector.ts';
import { along } from '../../../../shared/engine/diagram/geometry.ts';
import { pictureOf, unitsIn } from '../../../../shared/engine/diagram/picture.ts';
import { timeOf } from '../../../../shared/engine/diagram/time-scale.ts';
import type { Words } from '../../../../shared/engine/diagram/picture-labels.ts';
import { drawn, exampleGame } from '../../../support/witnessed-game.ts';

const WORDS: Words = {
  letter: (letter) => [
    letter.kind,
    ...(letter.kind === 'promise' && letter.accepted !== null ? [`reports ${letter.accepted.value}`] : []),
  ],
  captured: 'captured',
  rule: (id) => id,
  mark: ({ type, n, value }) =>
    type === 'chosen' ? `chosen: ${n}, ${value}` : type === 'knows' ? `knows ${value}` : (value ?? 'hold'),
};

/** As much as there is below the words of a wall: 1920 × 1080, 1280 × 720 and 1024 × 768. */
const PLACES = [
  { width: 1800, height: 690 },
  { width: 1200, height: 430 },
  { width: 960, height: 420 },
];
const GAMES = ['break-o3', 'duel', 'story-stubborn', 'five-armies', 'sleeping-officer'];

describe.each(GAMES)('%s on a wall', (name) => {
  const state = drawn(exampleGame(name));
  const viewport = viewportBefore(state, state.at);

  test.each(PLACES)('fills $width × $height, with the moment in sight and letters that can be read', (place) => {
    const look = { moment: state.at, viewport, turned: false, projectorAspect: place.width / place.height };
    const picture = pictureOf(state, look, WORDS);
    expect(picture.width / picture.height).toBeCloseTo(look.projectorAspect);
    const now = along(picture.frame, timeOf(state, state.at));
    expect(now).toBeGreaterThan(picture.edge);
    expect(now).toBeLessThan(picture.width);
    // Nothing about time that is not drawn.
    expect(picture.folds).toEqual([]);
    // Words are 14 units high.
    expect(14 / picture.height).toBeGreaterThan(0.025);
    expect(picture.marks.every(({ point }) => point.y > 0 && point.y < picture.height)).toBe(true);
  });

  test('on a phone time runs down, and the moment is in sight, too', () => {
    const [height, breadth] = [350, 366];
    const units = unitsIn(height);
    const look = { moment: state.at, viewport: viewportBefore(state, state.at, units), turned: true, units, breadth };
    const picture = pictureOf(state, look, WORDS);
    expect(picture.height).toBe(height);
    expect(along(picture.frame, timeOf(state, state.at))).toBeLessThan(height);
  });
});

test('the report in a promise is labelled even if that covers letters', () => {
  const game = exampleGame('break-o3');
  const state = drawn({ ...game, seen: game.seen.slice(0, 22) });
  const look = { moment: state.at, viewport: viewportBefore(state, state.at), turned: false, projectorAspect: 2.6 };
  const words = pictureOf(state, look, WORDS).labels.flatMap(({ lines }) => lines);
  expect(words).toContain('reports 06:00');
});
