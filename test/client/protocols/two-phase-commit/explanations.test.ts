/**
 * Pins what the ending says about each kind of cause, in both languages. After a change of wording, run this file with `-u`, and
 * read the two texts beside their scenes.
 */
import { readdirSync } from 'node:fs';
import { afterEach, expect, test } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { sideLineQuestion } from '#client/replay/viewer/questions.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { playScene } from '../../../shared/protocols/two-phase-commit/scene.ts';
import { castOf } from '../../support/render.ts';
import { exampleSession, gameOf, sessionOf } from '../../support/replays.ts';

afterEach(() => language.choose('en'));

const ASKED = 'armies 2; P1 prepare -> A1 A2; deliver prepare';
const VOTED = `${ASKED}; A1 A2 answer prepare with [prepared] yes`;
const VETOED = `${ASKED}; A1 answers prepare with [prepared] yes; A2 answers prepare with [aborted] no`;
const COMMITS = 'P1 writes [committed]; P1 commit -> A1; deliver commit; A1 answers commit with [committed]';

const SCENES = {
  'a commit before any vote': `${ASKED}; ${COMMITS}`,
  'a commit before the last vote': `${ASKED}; A1 answers prepare with [prepared] yes; deliver yes; ${COMMITS}`,
  'a commit before one’s own vote': `${ASKED}; A1 answers prepare with [prepared] yes; A2 writes [committed]`,
  'a lucky guess beside the cause': `${VOTED}; deliver yes; P1 writes [committed]; A1 writes [committed]; A2 writes [aborted]`,
  'two guesses': `${VOTED}; A1 writes [committed]; A2 writes [aborted]`,
  'a guess that is passed on': `P1 prepare -> A1 A2 A3; deliver prepare; A1 A2 A3 answer prepare with [prepared] yes; A2 ask -> A3; deliver ask; A3 answers ask with [aborted] abort; deliver abort; A2 answers abort with [aborted]; deliver yes; ${COMMITS}`,
  'a mistake after the split': `${VETOED}; A1 writes [committed]; A2 writes [committed]`,
  'a yes that is written as an abort': `${ASKED}; A1 answers prepare with [prepared] yes; A2 answers prepare with [aborted] yes; deliver yes; ${COMMITS}`,
  'a spoilt notebook that is no excuse': `${ASKED}; A1 answers prepare with [working] no; A1 writes [committed]`,
  rain: `${VOTED}; deliver yes; ${COMMITS}; rain A2; A2 writes [aborted]`,
  'a lost decision': `${VETOED}; deliver no; P1 writes [aborted]; P1 abort -> A1; capture abort`,
  'a needless unsure': `${VETOED}; raid P1; A1 ask -> A2; deliver ask; A2 answers ask with [aborted] unsure; deliver unsure`,
  'a split that is still to come': `${VOTED}; deliver yes; P1 writes [committed]; A2 writes [aborted]`,
};

const sceneSession = (moves) => sessionOf(writeRecord(playScene(`${moves}; dawn`.replaceAll(';', '\n')).record));

const GAMES = [
  ...readdirSync('examples/two-phase-commit')
    .map((file) => file.replace('.jsonl', ''))
    .map((name) => [name, exampleSession(`two-phase-commit/${name}`)]),
  ...Object.entries(SCENES).map(([name, moves]) => [name, sceneSession(moves)]),
];

function explanationOf([name, session]) {
  const game = gameOf(session);
  const cast = namedCast(castOf(session.record.header));
  const { headline, cause, charges } = game.summary(cast);
  const line = game.causes[0] && game.correctionOf(game.causes[0].seq);
  const corrected = line ? [sideLineQuestion({ played: game, line }, cast), game.along(line).result(cast)] : [];
  return [
    `== ${name}`,
    headline.words,
    ...cause.map((words) => `  ${cast.sentence(words)}`),
    ...charges.map(({ kind, rule, isBlamed, words }) => `  [${isBlamed ? 'cause' : kind}, ${rule}] ${words}`),
    ...corrected,
    '',
  ].join('\n');
}

test.each(['en', 'zh'])('each kind of cause is explained in the words that were checked, in %s', async (code) => {
  language.choose(code);
  await expect(GAMES.map(explanationOf).join('\n')).toMatchFileSnapshot(`explanations.${code}.txt`);
});

test.each([
  ['a rightful commit that isn’t written down', `${VOTED}; deliver yes; P1 commit -> A1`, 'P1', 'should be: committed'],
  ['a commit without votes that isn’t written down', `${ASKED}; P1 commit -> A1`, 'P1', undefined],
  ['an abort after a yes', `${VOTED}; A1 writes [aborted]`, 'A1', 'should be: prepared'],
  [
    'that abort, once the officer has confirmed it',
    `${VOTED}; A1 writes [aborted]; P1 writes [aborted]; P1 abort -> A1; deliver abort`,
    'A1',
    undefined,
  ],
])('a notebook is compared with what the right move would have left, after %s', (_, moves, seat, words) => {
  const session = sceneSession(moves);
  expect(gameOf(session).part.standings(session.index)(seat, Infinity).note?.words).toBe(words);
});
