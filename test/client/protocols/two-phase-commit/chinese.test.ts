/** The code that names two-phase commit's letters uses the reader's language. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import classWords from '#client/protocols/two-phase-commit/class/class-words.ts';
import { highlight } from '#client/protocols/two-phase-commit/puzzles/film.ts';
import { moveWords, turnWords } from '#client/protocols/two-phase-commit/puzzles/words.ts';
import { optionFace, pictureOf } from '#client/protocols/two-phase-commit/questions/picture.ts';
import words from '#client/protocols/two-phase-commit/words.ts';
import { REPLIES } from '#shared/protocols/two-phase-commit/letters.ts';
import { GAME } from '#shared/protocols/two-phase-commit/puzzles/position.ts';

beforeAll(() => language.choose('zh'));
afterAll(() => language.choose('en'));

const englishIn = (texts) => texts.filter((text) => /[a-z]{2}/i.test(text ?? ''));

test.each(Object.keys(REPLIES))(
  'the letter “%s” has no English in Chinese cards, questions or evidence for marks',
  (kind) => {
    const letter = { from: 'A1', kind };
    const history = [{ type: 'received', ...letter }, { type: 'raid' }, { type: 'received', ...letter }];
    const position = { armies: 3, seat: 'A2', history, notebook: 'working', down: [] };
    const { events, open } = pictureOf({ prompt: { form: 'answer-ask' }, position });
    const texts = [
      words.letter(letter),
      words.kind(letter),
      words.face(letter).title,
      ...events.map(({ title }) => title),
      open.kind,
      optionFace(null, { kind: 'move', sends: kind, state: 'prepared' }).title,
      classWords.move({ seat: 'P1', command: { type: 'send', kind } }),
      classWords.move({ seat: 'A2', letter, command: { type: 'answer', entry: {}, reply: { kind } } }),
    ];
    expect(englishIn(texts)).toEqual([]);
  },
);

test.each([true, false])('the moves of a puzzle or a slide are told in Chinese, if army 3 is ready: %s', (isReady) => {
  const challenge = {
    plan: { commit: 'all', doubt: 'wait' },
    ready: [true, true, isReady],
    powers: { raid: 0, copy: 0 },
  };
  const moves = GAME.movesNamed(challenge, ['d1', 'd2', 'd3', 'v1', 'v2', 'v3', 'd1']);
  const game = GAME.positionsOf(challenge, moves);
  const texts = moves.flatMap((move, i) => {
    const played = game.slice(0, i + 2);
    return [moveWords(move, game[i]), turnWords(challenge, played), highlight(challenge, played)];
  });
  expect([texts.length, englishIn(texts)]).toEqual([21, []]);
});
