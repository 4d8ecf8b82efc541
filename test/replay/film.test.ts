import { describe, expect, test } from 'vitest';
import { readRecord } from '../../shared/paxos/play/record.ts';
import { filmOf, type Film } from '../../shared/paxos/replay/film.ts';
import { sessionIndexOf, type SessionIndex } from '../../shared/paxos/replay/session-index.ts';
import { exampleText } from '../support/example-text.ts';
import { randomGame } from '../support/random-game.ts';

function example(name: string): SessionIndex {
  const read = readRecord(exampleText(name));
  if (!read.ok) throw new Error(`${name} is no record`);
  return sessionIndexOf(read.record);
}

/** Each scene in a line: what is said, to or from whom, what became of it, and ◆ where a time is chosen. */
function told({ scenes }: Film): readonly string[] {
  return scenes.map(({ letter, letters, chosen, refused }) => {
    const ways = letters.map(({ letter: { from, to }, fate }) => `${from}${to}${fate === 'arrived' ? '' : ` ${fate}`}`);
    const marks = `${chosen ? ' ◆' : ''}${refused ? ' refused' : ''}`;
    return `${letter.kind}${'value' in letter ? ` ${letter.value}` : ''}: ${ways.join(', ')}${marks}`;
  });
}

describe('the film of a game', () => {
  test.each([
    [
      'story-crossing',
      ['accept 06:00: P1A1, P1A2', 'accept 07:00: P2A2, P2A3 ◆', 'promise: A1P1, A2P1', 'accept 07:00: P1A1, P1A2 ◆'],
    ],
    [
      'battle-defeat',
      [
        'prepare: P1A1, P1A2, P1A3',
        'accept 06:00: P1A1, P1A2, P1A3 ◆',
        'accepted 06:00: A1P1, A2P1, A3P1 late',
        'announce 06:00: P1A2 captured, P1A3 captured',
      ],
    ],
    ['announcements-alone', ['announce 06:00: P1P2', 'announce 06:00: P2P1', 'announce 06:00: P1P2 captured']],
  ])('has the letters that mattered, in their order: %s', (name, scenes) => {
    expect(told(filmOf(example(name)))).toEqual(scenes);
  });

  test('of promises the one with the highest report speaks', () => {
    const { letter } = filmOf(example('story-crossing')).scenes[2] ?? {};
    expect(letter).toMatchObject({ kind: 'promise', accepted: { n: 2, value: '07:00' } });
  });

  test('shows what each general had accepted by then, and whether it is chosen', () => {
    const { scenes, accepted } = filmOf(example('story-stubborn'));
    expect(scenes[0]?.accepted).toEqual([{ army: 1, n: 1, value: '06:00', chosen: false }]);
    expect(accepted.map(({ army, value, chosen }) => [army, value, chosen])).toEqual([
      [1, '06:00', true],
      [2, '06:00', true],
      [3, '07:00', true],
    ]);
  });

  test('a duel shows who is refused', () => {
    expect(told(filmOf(example('duel'))).filter((scene) => scene.endsWith('refused'))).toHaveLength(3);
  });

  test('lasts ten seconds at most, whatever happened', () => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const { header, events } = randomGame(seed);
      const film = filmOf(sessionIndexOf({ header: { format: 'three-armies.record/1', ...header }, events }));
      expect(film.ends).toBeLessThanOrEqual(10_000);
      expect(film.scenes.map(({ at }) => at)).toEqual([...film.scenes.keys()].map((i) => i * 1800));
    }
  });

  test('without a record there is the battle alone', () => {
    expect(filmOf(null)).toMatchObject({ scenes: [], dawn: 0, accepted: [] });
  });
});
