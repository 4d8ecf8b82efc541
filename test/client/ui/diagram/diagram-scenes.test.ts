/** The story's two scenes at their size, step for step, in the words that readers see. */
import { afterEach, describe, expect, test } from 'vitest';
import { diagramPartOf } from '#client/ui/diagram/diagram-part.ts';
import { pictureWords } from '#client/ui/diagram/picture-words.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { lineCrossesBox, boxesOverlap, type Box } from '#shared/engine/diagram/labels.ts';
import { pictureOf, type Picture, type PictureLetter } from '#shared/engine/diagram/picture.ts';
import { VIEWPORT_MS } from '#shared/engine/diagram/viewport.ts';
import { armyOf } from '#shared/engine/game/seats.ts';
import { drawn, exampleGame } from '../../../support/witnessed-game.ts';
import { paxos } from '../../support/render.ts';

type Scene = 'story-sequential' | 'story-crossing';

function pictureIn(scene: Scene, turned: boolean): Picture {
  const state = drawn(exampleGame(scene));
  const look = {
    moment: state.at,
    viewport: { start: 0, length: Math.max(VIEWPORT_MS, state.time) },
    turned,
    breadth: 336,
  };
  return pictureOf(state, look, pictureWords(diagramPartOf(paxos)));
}

afterEach(() => language.choose('en'));

/** "P1 prepare 1 > A1", and how it ended. */
function told({ letter, fate }: PictureLetter): string {
  const n = 'n' in letter ? ` ${String(letter.n)}` : '';
  return `${letter.from} ${letter.kind}${n} > ${letter.to}${fate === 'captured' ? ' x' : ''}`;
}

/** In the order in which they left. */
const lettersOf = (picture: Picture) => [...picture.letters].sort((a, b) => a.sent - b.sent);
const each = (words: string, seats: string) => seats.split(' ').map((seat) => words.replace('_', seat));

const LETTERS: Readonly<Record<Scene, readonly string[]>> = {
  'story-sequential': [
    ...each('P1 prepare 1 > _', 'A1 A2 A3'),
    ...each('_ promise 1 > P1', 'A1 A2 A3'),
    ...each('P1 accept 1 > _', 'A1 A2 A3'),
    ...each('_ accepted 1 > P1', 'A1 A2 A3'),
    ...each('P2 prepare 2 > _', 'A1 A2 A3'),
    ...each('_ promise 2 > P2', 'A1 A2 A3'),
  ],
  'story-crossing': [
    ...each('P1 prepare 1 > _', 'A1 A2'),
    'P1 prepare 1 > A3 x',
    ...each('_ promise 1 > P1', 'A1 A2'),
    'P2 prepare 2 > A1 x',
    ...each('P2 prepare 2 > _', 'A2 A3'),
    ...each('_ promise 2 > P2', 'A2 A3'),
    ...each('P1 accept 1 > _', 'A1 A2'),
    'A1 accepted 1 > P1',
    'A2 reject 1 > P1',
    ...each('P2 accept 2 > _', 'A2 A3'),
    ...each('_ accepted 2 > P2', 'A2 A3'),
    ...each('P1 prepare 3 > _', 'A1 A2'),
    'P1 prepare 3 > A3 x',
    ...each('_ promise 3 > P1', 'A1 A2'),
    ...each('P1 accept 3 > _', 'A1 A2'),
    ...each('_ accepted 3 > P1', 'A1 A2'),
  ],
};

/** The two ends of a shaft, as it is drawn. */
function shaftOf({ shaft }: PictureLetter) {
  const [x1 = NaN, y1 = NaN, x2 = NaN, y2 = NaN] = shaft.slice(1).split(/[ L]/).map(Number);
  return { start: { x: x1, y: y1 }, end: { x: x2, y: y2 } };
}

const smaller = ({ x, y, width, height }: Box) => ({
  x: x + 0.2,
  y: y + 0.2,
  width: width - 0.4,
  height: height - 0.4,
});

for (const scene of ['story-sequential', 'story-crossing'] as const) {
  describe(scene, () => {
    test('the diagram draws the example game’s letters in the expected order', () => {
      expect(lettersOf(pictureIn(scene, false)).map(told)).toEqual(LETTERS[scene]);
    });

    for (const turned of [false, true]) {
      const axis = turned ? 'x' : 'y';

      test(`letters run from the sender’s lane to the recipient’s, forwards in time (turned: ${turned})`, () => {
        const picture = pictureIn(scene, turned);
        const lane = (seat: string) => picture.lanes.find((one) => one.seat === seat)?.at ?? NaN;
        for (const { letter, start, end, fate } of picture.letters) {
          expect(start[axis], letter.id).toBeCloseTo(lane(letter.from));
          expect(end[turned ? 'y' : 'x'], letter.id).toBeGreaterThan(start[turned ? 'y' : 'x']);
          if (fate === 'arrived') expect(end[axis], letter.id).toBeCloseTo(lane(letter.to));
        }
      });

      test(`a captured letter’s cross lies just before the lane that it didn’t reach (turned: ${turned})`, () => {
        const picture = pictureIn(scene, turned);
        const positions = picture.lanes.map(({ at }) => at);
        const lost = picture.letters.filter(({ fate }) => fate === 'captured');
        expect(lost).toHaveLength(scene === 'story-crossing' ? 3 : 0);
        for (const { letter, start, end } of lost) {
          const goal = picture.lanes.findIndex(({ seat }) => seat === letter.to);
          const down = (positions[goal] ?? NaN) > start[axis];
          const gutter = [positions[goal] ?? NaN, positions[goal + (down ? -1 : 1)] ?? NaN].sort((a, b) => a - b);
          expect(end[axis], letter.id).toBeGreaterThan((gutter[0] ?? NaN) + (turned ? 0 : 17));
          expect(end[axis], letter.id).toBeLessThan((gutter[1] ?? NaN) - (turned ? 0 : 17));
        }
      });

      for (const locale of ['en', 'zh'] as const) {
        test(`no label overlaps another label or a letter (turned: ${turned}, ${locale})`, () => {
          language.choose(locale);
          const picture = pictureIn(scene, turned);
          expect(picture.labels.length).toBeGreaterThan(turned ? 6 : 10);
          picture.labels.forEach(({ box }, i) => {
            for (const other of picture.labels.slice(i + 1)) expect(boxesOverlap(box, other.box)).toBe(false);
          });
          for (const { box, lines } of picture.labels) {
            for (const letter of picture.letters)
              expect(lineCrossesBox(shaftOf(letter), smaller(box)), lines.join(' ')).toBe(false);
          }
        });
      }
    }
  });
}

test('an army’s letters have its colour', () => {
  for (const { letter, army } of pictureIn('story-crossing', false).letters) expect(army).toBe(armyOf(letter.from));
});
