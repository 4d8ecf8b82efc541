/** Outside a battle, a general writes as a step of its own. The line says how, without deciding anything for the player. */
import { cleanup } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import { m } from '#messages';
import { prompt, stamps, tap, warning } from '../../../support/desk.ts';
import { chosen, lateProposal, paxos, prepare, proposedTo } from '../../../support/seated-game.ts';

afterEach(cleanup);

const coached = () => paxos('A2', { level: 'coached' });

/** The line before each tap. */
async function linesThrough(...names) {
  const lines = [];
  for (const name of names) {
    lines.push(prompt());
    await tap(name);
  }
  return lines;
}

test('a general with nothing to report is prompted to write, then to reply, and isn’t then offered to end the game', async () => {
  const game = await coached()
    .by('P1', prepare(1))
    .wait()
    .sit({ ondawn() {} });
  expect(await linesThrough('Write #1 as promised', 'Promise')).toEqual([m.desk_how_write(), m.desk_how_reply()]);
  expect([stamps(), game.broken()]).toEqual([[], []]);
});

test('an accept that raises the promise is written as both accepted and promised, and needs no report', async () => {
  const game = await proposedTo(coached()).sit();
  const lines = await linesThrough(/as accepted$/, /as promised$/, 'Accept');
  expect([lines, game.broken()]).toEqual([[m.desk_how_write(), m.desk_how_raise({ n: 1 }), m.desk_how_reply()], []]);
});

test('a letter that must be refused gets the usual first prompt, and can be refused at once', async () => {
  const game = await lateProposal(coached()).sit();
  expect([await linesThrough('Refuse'), game.moves.length, game.broken()]).toEqual([[m.desk_how_write()], 1, []]);
});

test('promising before writing the number down brings a warning to write first, which the player can override', async () => {
  const game = await chosen(coached()).by('P2', prepare(2)).wait().sit();
  await tap('Promise');
  expect(warning()).toBe(m.desk_write_first({ n: 2 }));
  await tap(/^Report #1/, 'Promise', m.letter_anyway());
  expect(game.broken()).toEqual(['G2']);
});
