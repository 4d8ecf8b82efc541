/** The diagram's labels, in their real words. */
import { afterEach, describe, expect, test } from 'vitest';
import { diagramOf } from '../../../../client/ui/diagram/diagram-part.ts';
import { pictureWords } from '../../../../client/ui/diagram/picture-words.ts';
import { language } from '../../../../client/platform/i18n/language.svelte.ts';
import { overlap } from '../../../../shared/engine/diagram/labels.ts';
import { pictureOf, unitsFor } from '../../../../shared/engine/diagram/picture.ts';
import { wholeOf } from '../../../../shared/engine/diagram/viewport.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { sloppyGame } from '../../../support/sloppy-game.ts';
import { paxos } from '../../support/render.ts';
import { exampleSession } from '../../support/replays.ts';

afterEach(() => language.choose('en'));

const bare = (text) => text.replaceAll(/\s/g, '');

describe.each([
  ['en', { turned: false, units: unitsFor(600) }],
  ['zh', { turned: false, units: unitsFor(900) }],
  ['en', { turned: true, breadth: 360 }],
])('in %s, at %o', (tag, size) => {
  function drawn(record) {
    language.choose(tag);
    const index = paxos.replay.index(record);
    const [{ drawing }, words] = [index, pictureWords(diagramOf(paxos))];
    const picture = pictureOf(drawing, { moment: drawing.at, viewport: wholeOf(drawing.time), ...size }, words);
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

  test('the stubborn officer’s two reports are labelled', () => {
    const { said } = drawn(exampleSession('story-stubborn').record);
    expect(said.filter((text) => text.includes('#3('))).toHaveLength(2);
  });

  test('random games label nearly all that their accounts name, and put no label on a mark or a cross', () => {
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
        labels.filter(({ box }) => spots.some((spot) => overlap(spot, box))),
        `seed ${seed}`,
      ).toEqual([]);
    }
    expect(games.flatMap(({ missing }) => missing).length / games.flatMap(({ named }) => named).length).toBeLessThan(
      size.turned ? 0.1 : 0.05,
    );
  });
});
