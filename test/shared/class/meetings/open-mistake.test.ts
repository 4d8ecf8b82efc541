import { expect, test } from 'vitest';
import { attemptsSince, openMistakeIn } from '#shared/class/meetings/open-mistake.ts';
import { standingsOfWork } from '#shared/class/evidence/standing.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

const move = (concept, command, rule: string | null = null, rest = {}) => ({
  concept,
  right: rule === null,
  helped: false,
  ...rest,
  source: { kind: 'move', session: 'g1', seq: 5, command, rule, stopped: false, ...rest.source },
});
const reply = (kind, rule, rest) => move('accepting', { type: 'answer', reply: { kind } }, rule, rest);
const propose = (rule, rest) => move('choosing', { type: 'accept' }, rule, rest);
const vote = (option) => ({ concept: 'accepting', right: true, helped: false, source: { kind: 'vote', option } });
const STOPPED = { source: { stopped: true } };

test.each([
  ['a wrong yes stays after a right yes', [reply('accepted', 'G3'), reply('accepted')], 'G3'],
  ['a wrong yes goes after a right no', [reply('accepted', 'G3'), reply('reject')], undefined],
  ['a wrong yes goes after a vote for a refusal', [reply('accepted', 'G3'), vote('reject-4-nothing')], undefined],
  [
    'a wrong no goes after even a routine yes',
    [reply('reject', 'L1'), reply('accepted', null, { routine: true })],
    undefined,
  ],
  ['a wrong time stays after a free choice', [propose('O3'), propose(null, { routine: true })], 'O3'],
  ['a wrong time goes after an adopted one', [propose('O3'), propose()], undefined],
  ['a mistake stays after a right move with help', [propose('O3'), propose(null, { helped: true })], 'O3'],
  ['one stopped move isn’t listed', [propose('O3', STOPPED)], undefined],
  ['two stopped moves on a concept are', [propose('O3', STOPPED), propose('O4', STOPPED)], 'O4'],
  [
    'a mistake that did harm comes before a later one',
    [propose('O3', { harmful: true }), reply('accepted', 'G3')],
    'O3',
  ],
])('%s', (_, evidence, rule) => {
  expect(openMistakeIn(PROTOCOLS, evidence, standingsOfWork(PROTOCOLS, { meeting: 1 }, evidence))?.rule).toBe(rule);
});

test('dealing with a student covers their stored attempts, and their running game so far', () => {
  const at = (session, seq) => propose('O3', { source: { session, seq } });
  const evidence = [at('g1', 9), at('g2', 4), at('g2', 9), at('g3', 1)];
  expect(attemptsSince(evidence, { attempts: 1, game: { session: 'g2', seq: 6 } })).toEqual(evidence.slice(2));
});
