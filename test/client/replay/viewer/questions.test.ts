/** "What if?": the questions that a replay offers, and the titles of the lines that answer them. */
import { afterEach, expect, test } from 'vitest';
import { playBattle } from '../../../../tools/bench/support/battle-table.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { sideLineQuestion } from '#client/replay/viewer/questions.ts';
import { WhatIfSuggester } from '#client/replay/viewer/suggester.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { randomGame } from '../../../support/random-game.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { cleanup, fireEvent, screen, within } from '../../support/render.ts';
import { exampleSession, gameOf, openDesk, pressButton, sessionOf } from '../../support/replays.ts';

const crossing = exampleSession('story-crossing');
const cast = namedCast(crossing.protocol.words.cast);

afterEach(() => {
  cleanup();
  localStorage.clear();
  language.choose('en');
});

async function offered(session, move, veiled = false) {
  const played = gameOf(session);
  const suggester = new WhatIfSuggester(played, session.record, session.protocol.replay.analyser?.(played.setting));
  let lines = [];
  for await (const found of suggester.suggest(Math.min(move, played.lines('all').length - 1), veiled, cast))
    lines = found;
  return lines.map((line) => ({ line, question: sideLineQuestion({ played, line }, cast), game: played.along(line) }));
}

test.each([
  ['the crossing scene', () => crossing],
  ['a battle', async () => sessionOf(writeRecord(await playBattle({ seed: 'a', seats: ['P1', 'A1'], sets: true })))],
])('at the end of %s, three what-if questions are offered, and each changes the result', async (_, open) => {
  const session = await open();
  const answers = (await offered(session, Infinity)).map(({ game }) => game.result(cast));
  expect(answers).toHaveLength(3);
  expect(answers).not.toContain(gameOf(session).result(cast));
});

test('if agreement broke, the first what-if question is about the mistake, at any replay position', async () => {
  const [{ question, game }] = await offered(exampleSession('story-stubborn'), 2);
  expect([question, game.result(cast)]).toEqual([
    'What if officer 1 had proposed #3\u00a007:00?',
    'Consensus reached: 07:00',
  ]);
});

test('a battle that ended early on conflicting orders is played to its end once its mistake is corrected', async () => {
  const mistaken = { A1: 'accepts-all', A2: 'accepts-all', A3: 'accepts-all' };
  const battle = await playBattle({ seed: 'b', seats: ['P1', 'P2', 'A1', 'A2', 'A3'], sets: true, mistaken });
  const [{ line, game }] = await offered(sessionOf(writeRecord(battle)), 0);
  expect(line.corrects).not.toEqual([]);
  expect(game.verdict.battle.armies.map(({ value }) => value)).toEqual(Array(3).fill(game.verdict.chosen[0].value));
});

test('for a mistake that only the notebook shows, the question is about keeping the rules, not the reply', async () => {
  const [{ question }] = await offered(exampleSession('break-g2'), 0);
  expect(question).toMatch(/had kept the rules\?$/);
});

test('a two-phase commit game offers a what-if question about its mistake', async () => {
  const found = await offered(exampleSession('two-phase-commit/break-t3'), 0);
  expect(found.map(({ question }) => question)).toEqual([expect.stringMatching(/had kept the rules\?$/)]);
});

test('while later moves are hidden, no what-if question is about one of them', async () => {
  const session = exampleSession('story-stubborn');
  const found = await offered(session, 11, true);
  expect(found.length).toBeGreaterThan(1);
  expect(found.map(({ question }) => question).join()).not.toMatch(/#3|rules/);
});

test('while later moves are hidden, no what-if question gives away a later delayed letter or mistake', async () => {
  const mistaken = { A1: 'accepts-all', A2: 'accepts-all', A3: 'accepts-all' };
  const battle = await playBattle({ seed: 'b', seats: ['P1', 'P2', 'A1', 'A2', 'A3'], sets: true, mistaken });
  const session = sessionOf(writeRecord(battle));
  const lines = gameOf(session).lines('all');
  const questionsAt = async (move) => (await offered(session, move, true)).map(({ question }) => question).join();
  expect(await questionsAt(2)).not.toMatch(/had reached/);
  expect(await questionsAt(lines.findIndex(({ fault }) => fault))).not.toMatch(/general 3 and general 2/);
});

test('for a letter that never arrived, the question is “What if it had reached…”, not about arriving sooner', async () => {
  const [{ question }] = await offered(crossing, 4);
  expect(question).toBe('What if “prepare #1” had reached general 3?');
});

test('double-clicking a what-if question doesn’t also press “Back to the game as played”', async () => {
  openDesk(exampleSession('story-stubborn'), { at: 48 });
  await pressButton(/^What if officer 1 had proposed/);
  await fireEvent.click(await screen.findByRole('button', { name: 'Back to the game as played' }), { detail: 2 });
  expect(document.querySelector('.sideline')).not.toBeNull();
});

test.each(seedsFrom(1, 12))(
  'every what-if question of a random game has a text, and an alternative game played to its end: seed %i',
  async (seed) => {
    const { header, events } = randomGame(seed, { armies: 3, slips: 0.1 });
    const session = sessionOf(writeRecord({ header: { ...crossing.record.header, ...header }, events }));
    language.choose(seed % 2 === 0 ? 'en' : 'zh');
    const found = await offered(session, seed * 2);
    expect(found.length).toBeGreaterThan(1);
    for (const { question, game } of found) {
      expect(question).toMatch(/^(What if|假如)[^{]+[?？]$/);
      expect(game.isOpen).toBe(false);
    }
  },
);

test('any letter offers what-if questions, and a second change shows “More moves were changed”', async () => {
  openDesk(crossing, { at: 27 });
  await pressButton(/^accept #2, 07:00 from officer 2.*general 3/);
  const questions = within(screen.getByRole('group', { name: 'What if?' })).getAllByRole('button', {
    name: /^What if/,
  });
  expect(questions).toHaveLength(3);
  await pressButton(/^What if.*hadn’t reached general 3/);
  const title = await screen.findByRole('heading', { name: /hadn’t reached general 3\?$/ });
  expect(title.nextElementSibling.textContent).toBe('Consensus reached: 07:00. The game as played ended the same way.');
  await pressButton(/^Officer 1 asks for promises: Officer 1 asks every general to promise #3/);
  await pressButton(/^prepare #3 from officer 1.*general 2/);
  await pressButton(/^What if.*hadn’t reached general 2/);
  await screen.findByText(/More moves were changed/);
});
