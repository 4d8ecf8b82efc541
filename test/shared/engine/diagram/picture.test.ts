import { describe, expect, test } from 'vitest';
import { ballotNumbersIn } from '#shared/engine/diagram/filter.ts';
import { lineCrossesBox, boxesOverlap, placeLabels, type Box } from '#shared/engine/diagram/labels.ts';
import { pictureOf, type Picture } from '#shared/engine/diagram/picture.ts';
import type { PictureWords } from '#shared/engine/diagram/picture-labels.ts';
import { wholeViewport } from '#shared/engine/diagram/viewport.ts';
import { randomGame } from '../../../support/random-game.ts';
import { drawn, exampleGame, witnessed, type WitnessedGame } from '../../../support/witnessed-game.ts';

const WORDS: PictureWords = {
  letter: (letter) => [`${letter.kind} ${'n' in letter ? letter.n : letter.value}`],
  captured: 'captured',
  rule: (id) => `rule ${id}`,
  mark: ({ type, n, value }) =>
    type === 'chosen' ? `chosen: ${n}, ${value}` : type === 'knows' ? `knows ${value}` : (value ?? 'hold'),
};

function pictureAt(game: WitnessedGame, turned = false): Picture {
  const state = drawn(game);
  return pictureOf(state, { moment: state.at, viewport: wholeViewport(state.time), turned }, WORDS);
}

const CROSSING = exampleGame('story-crossing');

describe('the crossing scene in full', () => {
  const picture = pictureAt(CROSSING);
  const shapeOf = (id: string) => picture.letters.find(({ letter }) => letter.id === id);
  const lane = (seat: string) => picture.lanes.find((each) => each.seat === seat)?.at ?? NaN;

  test('a letter’s arrow starts when it was sent, and ends just before the recipient’s lane', () => {
    const along = (time: number) => picture.frame.start + time * picture.frame.scale;
    const round = (value: number) => Math.round(value * 10) / 10;
    expect(shapeOf('L1')?.shaft).toMatch(new RegExp(`^M${round(along(1000))} ${lane('P1')}L`));
    expect(shapeOf('L1')?.head).toMatch(new RegExp(`^M[0-9.]+ ${lane('A1') - 2}L`));
  });

  test('a captured letter ends at 80 % of its way, with no arrowhead', () => {
    const { head, end, fate } = shapeOf('L3') ?? {};
    expect([head, fate]).toEqual(['', 'captured']);
    expect(end?.y).toBeCloseTo(lane('P1') + 0.8 * (lane('A3') - lane('P1')));
  });

  test('a vote’s marker ends at the moment of the vote, and a line joins the votes of a quorum', () => {
    const vote = picture.marks.find(({ mark }) => mark.type === 'vote' && mark.n === 2);
    expect((vote?.point.x ?? 0) - (vote?.centre.x ?? 0)).toBe(29);
    expect(picture.threads.map(({ points }) => points.length)).toEqual([2, 2]);
    expect(picture.threads[0]?.points[0]).toEqual(vote?.centre);
  });

  test('letters that an officer sends together share one label, and each reply has its own', () => {
    const said = picture.labels.filter(({ kind }) => kind === 'letter').map(({ lines }) => lines[0]);
    expect(said.filter((words) => words === 'prepare 1')).toHaveLength(1);
    expect(said.filter((words) => words === 'accepted 2')).toHaveLength(2);
  });

  test('at most four labels are dropped for lack of room', () => {
    const wanted = 4 + 3 + 11 + 2 + 2; // fans, captured, replies, chosen, knows
    expect(picture.labels.length).toBeGreaterThanOrEqual(wanted - 4);
  });
});

/** The two ends of a shaft, as it is drawn. */
function shaftOf(d: string) {
  const [x1 = NaN, y1 = NaN, x2 = NaN, y2 = NaN] = d.slice(1).split(/[ L]/).map(Number);
  return { start: { x: x1, y: y1 }, end: { x: x2, y: y2 } };
}

const smaller = ({ x, y, width, height }: Box) => ({
  x: x + 0.2,
  y: y + 0.2,
  width: width - 0.4,
  height: height - 0.4,
});

test.each([false, true])(
  'labels never overlap, and cross an arrow only if they have a leader line (vertical: %s)',
  (turned) => {
    const games = [CROSSING, exampleGame('duel'), exampleGame('five-armies'), exampleGame('copies')];
    for (let seed = 1; seed <= 10; seed += 1) {
      const { header, events } = randomGame(seed);
      games.push(witnessed(header, events));
    }
    let labels = 0;
    for (const game of games) {
      const picture = pictureAt(game, turned);
      labels += picture.labels.length;
      picture.labels.forEach(({ box, leader }, i) => {
        expect(picture.labels.slice(i + 1).filter((other) => boxesOverlap(box, other.box))).toEqual([]);
        if (leader === undefined)
          expect(picture.letters.filter(({ shaft }) => lineCrossesBox(shaftOf(shaft), smaller(box)))).toEqual([]);
      });
    }
    expect(labels).toBeGreaterThan(100);
  },
);

test('in a vertical picture, time runs down and lanes stand side by side', () => {
  const { lanes, letters, width, height } = pictureAt(CROSSING, true);
  expect(height).toBeGreaterThan(width);
  const { start } = shaftOf(letters.find(({ letter }) => letter.id === 'L1')?.shaft ?? '');
  expect(start.x).toBe(lanes[0]?.at);
});

describe('a label', () => {
  const within = { x: 0, y: 0, width: 200, height: 100 };
  const offset = (x: number) => ({ at: { x, y: 50 }, anchor: 'start' as const });

  test('takes the first place that is free', () => {
    const boxes = [{ x: 0, y: 40, width: 60, height: 20 }];
    const [label] = placeLabels([{ key: 'a', lines: ['ok 1'], positions: [offset(10), offset(80)] }], {
      within,
      boxes,
      lines: [],
    });
    expect(label?.at.x).toBe(80);
  });

  test('is shortened where only its short form fits', () => {
    const linesAt = (x: number) =>
      placeLabels([{ key: 'a', lines: ['promise #1'], short: 'promise', positions: [offset(x)] }], {
        within,
        boxes: [],
        lines: [],
      }).map(({ lines }) => lines);
    expect([10, 130, 190].map(linesAt)).toEqual([[['promise #1']], [['promise']], []]);
  });

  test('is left out where it would lie on a letter, or reach out of the picture', () => {
    const line = { start: { x: 0, y: 0 }, end: { x: 100, y: 90 } };
    const wanted = [{ key: 'a', lines: ['ok 1'], positions: [offset(40), offset(190)] }];
    expect(placeLabels(wanted, { within, boxes: [], lines: [line] })).toEqual([]);
  });
});

describe('a stretch of a long game', () => {
  const { header, events } = randomGame(3, { armies: 3, length: 1500 });
  const state = drawn(witnessed(header, events));
  const look = { moment: state.at, turned: false };
  const middle = { start: state.time / 2, length: 60_000 };

  test('includes only the letters and marks that overlap the viewport', () => {
    const { letters, marks, edge, width } = pictureOf(state, { ...look, viewport: middle }, WORDS);
    expect(letters.length).toBeGreaterThan(10);
    expect(letters.length).toBeLessThan(state.flights.done.length / 4);
    for (const { start, end, fate } of letters) {
      if (fate !== 'walking') expect(end.x).toBeGreaterThanOrEqual(edge);
      expect(start.x).toBeLessThanOrEqual(width);
    }
    for (const { point } of marks) expect(point.x).toBeGreaterThanOrEqual(edge);
  });

  test('has less detail the further it is zoomed out', () => {
    const details = [20_000, 160_000, state.time].map((length) => {
      return pictureOf(state, { ...look, viewport: { start: 0, length } }, WORDS).detail;
    });
    expect(details).toEqual(['full', 'less', 'least']);
  });

  test('at the least detail is drawn with a few paths, but still lists every letter', () => {
    const { small, letters } = pictureOf(state, { ...look, viewport: wholeViewport(state.time) }, WORDS);
    expect(letters.length).toBe(state.flights.done.length + state.flights.open.size);
    expect(small.flatMap(({ strokes }) => strokes).length).toBeLessThan(2 * 3 * 9);
  });
});

describe('a filter', () => {
  const state = drawn(CROSSING);
  const shown = (n: number | null, seat: 'A2' | null) => {
    const look = { moment: state.at, viewport: wholeViewport(state.time), turned: false, filter: { n, seat } };
    return pictureOf(state, look, WORDS);
  };

  test('by proposal number highlights only that number’s letters, marks and labels', () => {
    const { letters, marks, labels } = shown(2, null);
    const bright = letters.filter(({ pale }) => !pale);
    expect(bright.map(({ letter }) => 'n' in letter && letter.n)).toEqual(Array.from(bright, () => 2));
    expect([bright.length, letters.length]).toEqual([9, 27]);
    expect(marks.filter(({ pale, mark }) => !pale && mark.type === 'vote')).toHaveLength(2);
    expect(labels.flatMap(({ lines }) => lines).filter((line) => /\d/.test(line) && !line.includes('2'))).toEqual([]);
  });

  test('by seat keeps the letters that the seat sent and received', () => {
    const bright = shown(null, 'A2').letters.filter(({ pale }) => !pale);
    expect(bright.length).toBeGreaterThan(8);
    for (const { letter } of bright) expect([letter.from, letter.to]).toContain('A2');
  });

  test('offers the proposal numbers that occur in letters', () => {
    expect(ballotNumbersIn(state)).toEqual([1, 2, 3]);
  });
});
