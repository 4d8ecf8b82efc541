/** The diagram's labels, in their real words. */
import { afterEach, describe, expect, test } from 'vitest';
import { diagramPartOf } from '#client/ui/diagram/diagram-part.ts';
import { pictureWords } from '#client/ui/diagram/picture-words.ts';
import { replayPartForGame } from '#client/replay/viewer/plan-game.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { lineCrossesBox, boxesOverlap, contains } from '#shared/engine/diagram/labels.ts';
import { overviewOf } from '#shared/engine/diagram/overview.ts';
import { pictureOf, unitsForWidth } from '#shared/engine/diagram/picture.ts';
import { layOutInRows, rowPictureOptions, MS_PER_UNIT } from '#shared/engine/diagram/rows.ts';
import { markBox } from '#shared/engine/diagram/view.ts';
import { wholeViewport } from '#shared/engine/diagram/viewport.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { sloppyGame } from '../../../support/sloppy-game.ts';
import { paxos, twoPhaseCommit } from '../../support/render.ts';
import { exampleSession } from '../../support/replays.ts';

afterEach(() => language.choose('en'));

const bare = (text) => text.replaceAll(/\s/g, '');

describe.each([
  ['en', { turned: false, units: unitsForWidth(600) }],
  ['zh', { turned: false, units: unitsForWidth(900) }],
  ['en', { turned: true, breadth: 360 }],
])('diagram labels in the language %s, at the size %o', (tag, size) => {
  function drawn(record) {
    language.choose(tag);
    const index = paxos.replay.index(record);
    const { drawing } = index;
    const words = pictureWords(diagramPartOf(paxos));
    const picture = pictureOf(drawing, { moment: drawing.at, viewport: wholeViewport(drawing.time), ...size }, words);
    const said = picture.labels.map(({ lines }) => bare(lines.join('')));
    const named = paxos.replay.account(paxos.judge(record), index).points.flatMap((point) => {
      const letters = point.letters.slice(0, 1).map((letter) => words.letter(letter).join(''));
      if (point.type === 'chosen') return [words.mark({ type: 'chosen', ...point.pair })];
      if (point.type === 'mistake') return [words.rule(point.mistake.rule), ...letters];
      return point.type === 'proposed' ? letters : [];
    });
    return { picture, said, named, missing: named.filter((text) => !said.includes(bare(text))) };
  }

  test.each(['story-sequential', 'story-crossing', 'story-stubborn', 'break-g2', 'break-g4', 'two-to-blame'])(
    'every choice, proposal and mistake among the turning points of %s has its label',
    (name) => expect(drawn(exampleSession(name).record).missing).toEqual([]),
  );

  test('both promises that report a vote to the officer in the story-stubborn example are labelled', () => {
    const { said } = drawn(exampleSession('story-stubborn').record);
    expect(said.filter((text) => text.includes('#3('))).toHaveLength(2);
  });

  test('in random games, nearly all key events get a label, and no label covers a mark or a cross', () => {
    const games = seedsFrom(1, 600).map((seed) => ({ seed, ...drawn(sloppyGame('paxos', seed)) }));
    for (const {
      seed,
      picture: { marks, letters, labels },
    } of games) {
      const spots = [
        ...marks.map(({ mark, centre }) => (mark.shape === 'triangle' ? { ...centre, y: centre.y - 20 } : centre)),
        ...letters.flatMap(({ fate, end }) => (fate === 'captured' ? [end] : [])),
      ].map(({ x, y }) => ({ x: x - 4, y: y - 4, width: 8, height: 8 }));
      expect(
        labels.filter(({ box }) => spots.some((spot) => boxesOverlap(spot, box))),
        `seed ${seed}`,
      ).toEqual([]);
    }
    expect(games.flatMap(({ missing }) => missing).length / games.flatMap(({ named }) => named).length).toBeLessThan(
      size.turned ? 0.1 : 0.05,
    );
  });
});

const grown = ({ x, y, width, height }, by) => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

test.each([
  ['paxos', 'en', 455, paxos],
  ['paxos', 'zh', 360, paxos],
  ['two-phase-commit', 'en', 390, twoPhaseCommit],
])(
  'in the row layout, no labels or marks touch, and each label stays by its letter (%s, %s, %i)',
  (id, tag, breadth, protocol) => {
    language.choose(tag);
    let checked = 0;
    for (const seed of seedsFrom(1, 150)) {
      const record = sloppyGame(id, seed);
      const { drawing, header, seen } = replayPartForGame(protocol, record.header).index(record);
      const rows = layOutInRows(drawing, header, seen);
      const picture = pictureOf(
        rows,
        rowPictureOptions(rows, breadth, 0, rows.time / MS_PER_UNIT),
        pictureWords(diagramPartOf(protocol)),
      );
      const marks = picture.marks.map(({ key, mark, point }) => ({
        ...mark,
        key,
        box: markBox(picture, mark.shape, point),
      }));
      const covered = marks.filter((a) =>
        marks.some((b) => a.seat === b.seat && a.time < b.time && boxesOverlap(a.box, b.box)),
      );
      const touching = picture.labels.filter((a) =>
        [...picture.labels, ...marks].some((b) => a !== b && boxesOverlap(grown(a.box, 3), b.box)),
      );
      const adrift = picture.letters.filter((letter) => {
        const label = picture.labels.find(({ key }) => key === `letter ${letter.key}`);
        if (label === undefined) return false;
        checked += 1;
        return !lineCrossesBox(letter, grown(label.box, 9));
      });
      expect({ covered, touching, adrift }, `seed ${seed}`).toEqual({ covered: [], touching: [], adrift: [] });
    }
    expect(checked).toBeGreaterThan(50);
  },
);

describe.each([
  ['paxos', paxos, { width: 890, height: 450 }],
  ['paxos', paxos, { width: 360, height: 330 }],
  ['two-phase-commit', twoPhaseCommit, { width: 390, height: 350 }],
])('the overview of %s', (id, protocol, box) => {
  function overview(record) {
    const { drawing, header, seen } = replayPartForGame(protocol, record.header).index(record);
    const { rows, options } = overviewOf(drawing, header, seen, box);
    return { drawing, picture: pictureOf(rows, options, pictureWords(diagramPartOf(protocol))) };
  }

  test(`has every letter within ${box.width} × ${box.height} pixels, and every label whole and by its letter`, () => {
    for (const seed of seedsFrom(1, 100)) {
      const { drawing, picture } = overview(sloppyGame(id, seed));
      const sheet = grown({ x: 0, y: 0, width: picture.width, height: picture.height }, 1);
      // The lanes of seven armies need a little more, and the page scales the picture down.
      expect(Math.max(picture.width / box.width, picture.height / box.height), `seed ${seed}`).toBeLessThan(1.1);
      const ends = picture.letters.flatMap(({ start, end }) => [start, end]);
      const adrift = picture.labels.filter(({ key, box: own, leader }) => {
        const letter = picture.letters.find((one) => key === `letter ${one.key}`);
        return leader !== undefined || (letter !== undefined && !lineCrossesBox(letter, grown(own, 30)));
      });
      const outside = [
        ...ends.map((end) => ({ ...end, width: 0, height: 0 })),
        ...picture.labels.map((one) => one.box),
      ];
      expect(picture.letters, `seed ${seed}`).toHaveLength(drawing.flights.done.length + drawing.flights.open.size);
      expect({ adrift, outside: outside.filter((one) => !contains(sheet, one)) }, `seed ${seed}`).toEqual({
        adrift: [],
        outside: [],
      });
    }
  });

  test.runIf(id === 'paxos')(`names each round of the crossing scene at a width of ${box.width}`, () => {
    const said = overview(exampleSession('story-crossing').record).picture.labels.map(({ lines }) => lines.join(' '));
    expect(said).toEqual(expect.arrayContaining(['prepare #1', 'prepare #2', 'prepare #3', '07:00 chosen']));
  });
});
