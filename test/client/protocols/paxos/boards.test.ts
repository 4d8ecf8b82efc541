/** What a finished game's board says about a wrong move. */
import { describe, expect, test } from 'vitest';
import { paxosStandingOf } from '#client/protocols/paxos/boards/standing.ts';
import { roundVerdictWords } from '#client/protocols/paxos/boards/table-words.ts';
import { summaryOf } from '#client/protocols/paxos/judge/summary.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
import { judged } from '../../../shared/protocols/paxos/table/games.ts';
import { parseScene } from '../../../support/scene/parse.ts';
import { playScene } from '../../../support/scene/play.ts';
import { castOf } from '../../support/render.ts';

/** A scene must state its verdict, which these tests don't read. */
function played(moves) {
  const text = `title Board; checks G3; ${moves}; verdict undecided stuck; battle stalemate`.replaceAll(';', '\n');
  return judged(playScene(parseScene(text, 'board.scene')).record);
}

const round = (officer, n) =>
  `${officer} prepare ${n} -> A1 A2; deliver prepare ${n}; A1 A2 promise; deliver promise ${n}`;

describe('a general’s notebook in a replay', () => {
  const OUTBID = `${round('P1', 1)}; ${round('P2', 2)}; P1 accept 1 11:00 -> A2; deliver accept 1`;
  const ACCEPTED = `${round('P2', 2)}; P2 accept 2 07:00 -> A2; deliver accept 2; A2 accepts`;
  const OUTBID_LATER = `${ACCEPTED}; ${round('P3', 3)}; ${round('P2', 5)}; P3 accept 3 07:00 -> A2; deliver accept 3`;

  test.each([
    [
      'a wrong acceptance that isn’t written down',
      `${OUTBID}; A2 answers P1 accept 1 with [2 | nothing] accepted`,
      undefined,
    ],
    ['a wrong acceptance', `${OUTBID}; A2 answers P1 accept 1 with [2 | 1 11:00] accepted`, 'should be: nothing yet'],
    [
      'a wrong acceptance in place of a right one',
      `${OUTBID_LATER}; A2 answers P3 accept 3 with [5 | 3 07:00] accepted`,
      'should be: #2 07:00',
    ],
    [
      'a right acceptance that isn’t written down',
      `${round('P1', 1)}; P1 accept 1 11:00 -> A2; deliver accept 1; A2 answers P1 accept 1 with [1 | nothing] accepted`,
      'should be: #1 11:00',
    ],
    ['a right acceptance and a higher promise', `${ACCEPTED}; ${round('P3', 3)}`, undefined],
  ])('is compared with what the right move would have left, after %s', (_, moves, words) => {
    const { note } = paxosStandingOf(played(moves).game.index, 'A2', Infinity);
    expect(note?.words.replace('\u00a0', ' ')).toBe(words);
  });
});

describe('an officer who gets proof of the chosen time', () => {
  const ONE_ACCEPTANCE = `${round('P1', 1)}; P1 accept 1 06:00 -> A1 A2; deliver accept 1; A1 A2 accept; deliver A1 accepted 1`;
  const ATTACK = 'P1 claims 1 06:00; P1 orders attack 06:00';

  function endingOf(moves) {
    const { game, account } = played(`${moves}; dawn`);
    const { table } = dawnSummaryOf(game, account);
    const { insight } = summaryOf(account, { cast: namedCast(castOf(game.index.header)), seat: 'P1' });
    return [roundVerdictWords(table[0], table, () => 'you'), insight];
  }

  test('only after attacking on one acceptance isn’t said to have known', () => {
    expect(endingOf(`${ONE_ACCEPTANCE}; ${ATTACK}; deliver A2 accepted 1`)).toEqual([
      'Chosen, but you acted before knowing',
      null,
    ]);
  });

  test('before attacking is said to have known', () => {
    expect(endingOf(`${ONE_ACCEPTANCE}; deliver A2 accepted 1; ${ATTACK}`)).toEqual([
      'Chosen, and you found out',
      expect.stringMatching(/^You knew/),
    ]);
  });
});
