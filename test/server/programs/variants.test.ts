import { describe, expect, test } from 'vitest';
import { brokenRules } from '#shared/protocols/paxos/programs/broken-rules.ts';
import { checkProgram } from '#shared/learning/lab/check.ts';
import { explainFailure, explainRemark } from '#shared/protocols/paxos/programs/explain.ts';
import { randomGame, testCaseGames, type PaxosLabRole } from '#shared/protocols/paxos/programs/games.ts';
import { type TestGame } from '#shared/learning/lab/role.ts';
import { testCasesFor } from '#shared/protocols/paxos/programs/test-cases.ts';
import { Trial } from '#shared/protocols/paxos/programs/trial.ts';
import { isSafeVariant, excusingVariant, SAFE_VARIANTS } from '#shared/protocols/paxos/programs/variants.ts';
import { findingsOnAct, officerIn, type Referee } from '#shared/protocols/paxos/referee.ts';
import { armyOf } from '#shared/engine/game/seats.ts';
import { firstFailure } from '../../support/programs/subject.ts';
import { acceptorWith, highest, proposerWith } from '../../support/programs/variants.ts';
import { isLong } from '../../support/seeds.ts';
import { roleNamed } from '../../support/programs/roles.ts';

const programOf = (role, options) => (role === 'acceptor' ? acceptorWith : proposerWith)(options);

const keepsHighest = ({ seen }) => highest(seen);
const keepsOwnToo = ({ seen, proposed }) => highest([...seen, ...proposed]);
const skipsOne = ({ n, own }) => n === 1 && own;
const skipsNext = ({ n, seen }) => seen.find((one) => one.n === n - 1)?.value;
const skipsChosen = ({ chosen }) => chosen?.value;

const sameRequest = ({ type, n }, answers) => answers.find(({ request }) => request.type === type && request.n === n);
const below = (n, votes) => highest(votes.filter((one) => one.n < n));

/** The role, what the program does, its options, and the variants that it must be told about. */
const SAFE = [
  ['proposer', 'keeps the highest report of any round', { pick: keepsHighest }, ['kept-value']],
  ['proposer', 'skips phase 1 for number 1', { skip: skipsOne }, ['lowest-number']],
  ['proposer', 'skips it again after a crash', { skip: skipsOne, forgets: true }, ['lowest-number']],
  ['proposer', 'stops waiting at a report of the previous number', { skip: skipsNext }, ['next-number']],
  ['proposer', 'proposes a chosen value again', { skip: skipsChosen }, ['chosen-value']],
  [
    'proposer',
    'does all of that, and keeps its own proposals too',
    { pick: keepsOwnToo, skip: (state) => skipsOne(state) || skipsChosen(state) || skipsNext(state) },
    ['chosen-value', 'kept-value', 'lowest-number'],
  ],
  ['acceptor', 'answers a repeated request as before', { replay: sameRequest }, ['repeated-promise']],
  ['acceptor', 'reports its highest vote below the number', { report: below }, ['repeated-promise', 'report-below']],
  ['acceptor', 'confirms an old vote', { confirms: ({ n }, votes) => votes.some((one) => one.n === n) }, []],
] as const;

/** The long run plays every scene. Otherwise a few random games are enough, once all that a test needs has happened. */
function* gamesOf(role: PaxosLabRole, seed: string, isEnough: () => boolean): Iterable<TestGame> {
  const setup = { seat: role === 'acceptor' ? 'A1' : 'P3', armies: 3, proposers: 3, values: ['a', 'b', 'c'] } as const;
  yield* isLong ? testCaseGames(role) : testCasesFor(setup).map((scene) => ({ setup, steps: () => scene }));
  for (let game = 0; game < (isLong || !isEnough() ? 500 : 25); game += 1) yield randomGame(role, `${seed} ${game}`);
}

test.each(SAFE)('the %s that %s passes, and never lets two values be chosen', async (role, name, options, expected) => {
  const subject = programOf(role, options);
  const remarks = new Set<string>();
  async function play({ setup, steps }) {
    const trial = await Trial.play(setup, subject, steps);
    expect(trial.hasFailed && explainFailure(trial)).toBe(false);
    expect(trial.referee.chosenValues.size).toBeLessThan(2);
    for (const remark of trial.remarks) remarks.add(remark);
  }
  const hasShownAll = () => expected.every((variant) => remarks.has(variant));
  for (const game of gamesOf(role, name, hasShownAll)) await play(game);
  expect([...remarks]).toEqual(expect.arrayContaining([...expected]));
});

/** Judged from the acceptors' true state: a majority has voted for another value below n, or still may. */
function isUnsafe({ generals, quorum, proposed, chosen }: Referee, { n, value }): boolean {
  const mayChoose = (m, other) =>
    generals.filter(({ acceptor }) => acceptor.promised <= m || acceptor.votes.get(m)?.has(other)).length >= quorum;
  // An honest bot may still use a free number for any value, unless one is chosen below it.
  const valuesAt = (m) => [...(proposed.get(m) ?? [chosen.find((one) => one.n < m)?.value ?? 'any'])];
  const isOpen = (m) => valuesAt(m).some((other) => other !== value && mayChoose(m, other));
  const nearby = Array.from({ length: 10 }, (_, i) => n - 1 - i);
  return [...proposed.keys(), ...nearby].some((m) => m >= 1 && m < n && isOpen(m));
}

test('every accept that the checker allows as a variant of Paxos is safe, at any moment of a game', async () => {
  const excused = new Set<string | null>();
  function tryAccepts({ referee, setup: { seat: from, proposers, values, lowest = 1, step = proposers } }) {
    const current = officerIn(referee, from).proposer.highest || lowest + armyOf(from) - 1;
    for (const n of [current, current + step]) {
      for (const value of values) {
        const act = { type: 'sent', letter: { id: 'L0', from, to: 'A1', kind: 'accept', n, value } } as const;
        const variants = findingsOnAct(referee, act).map((finding) => excusingVariant(referee, act, finding));
        if (variants.length === 0 || variants.includes(null)) continue;
        expect(isUnsafe(referee, act.letter), `${variants.join()} (${n}, ${value})`).toBe(false);
        for (const variant of variants) excused.add(variant);
      }
    }
  }
  // The second never proposes, so its current number stays free for any value.
  for (const subject of [proposerWith({}), proposerWith({ counts: () => false })]) {
    for (const { setup, steps } of gamesOf('proposer', 'truth', () => true)) {
      await Trial.play(setup, subject, function* (trial) {
        for (const step of steps(trial)) {
          if (step.do !== 'settle') yield step;
          if (step.do === 'deliver' && step.to === setup.seat) tryAccepts(trial);
        }
      });
    }
  }
  expect(excused).toEqual(new Set(['kept-value', 'lowest-number', 'next-number', 'chosen-value']));
});

/** The nearest unsafe neighbours of the programs above, with the rules that they may be failed for. */
const UNSAFE = [
  ['proposer', 'keeps the first report of any round', { pick: ({ seen }) => seen[0] }, /O[34]/],
  ['proposer', 'keeps the last report of any round', { pick: ({ seen }) => seen.at(-1) }, /O[34]/],
  [
    'proposer',
    'prefers its own earlier proposal to any report',
    { pick: ({ proposed, seen }) => highest(proposed) ?? highest(seen) },
    /O[34]/,
  ],
  [
    'proposer',
    'prefers a kept report to a fresh one',
    { pick: ({ seen, fresh }) => highest(seen.filter((one) => !fresh.includes(one))) ?? highest(fresh) },
    /O[34]/,
  ],
  [
    'proposer',
    'skips the fresh majority once it has a report',
    { skip: (state) => keepsHighest(state)?.value },
    /O[12]/,
  ],
  [
    'proposer',
    'skips the fresh majority once it has proposed',
    { skip: ({ proposed }) => proposed[0]?.value },
    /O[12]/,
  ],
  ['proposer', 'skips phase 1 for its own first number', { skip: ({ n, first, own }) => n === first && own }, /O1/],
  ['proposer', 'skips phase 1 for number 2 as well', { skip: ({ n, own }) => n <= 2 && own }, /O1/],
  ['proposer', 'always skips phase 1 if it owns number 1', { skip: ({ first, own }) => first === 1 && own }, /O1/],
  [
    'proposer',
    'stops waiting at a report from two numbers back',
    { skip: ({ n, seen }) => seen.find((one) => one.n === n - 2)?.value },
    /O[12]/,
  ],
  [
    'proposer',
    'proposes its own value at a report of the previous number',
    { skip: (state) => skipsNext(state) && state.own },
    /O[1-4]/,
  ],
  ['proposer', 'proposes its own value once another is chosen', { skip: ({ chosen, own }) => chosen && own }, /O[12]/],
  ['proposer', 'counts a rejection as a promise', { counts: ({ n }, state) => n === state.n }, /O[12]/],
  [
    'acceptor',
    "replays a proposer's promise for its next number",
    {
      replay: ({ type, from }, answers) =>
        answers.find(({ request, reply }) => type === 'prepare' && reply.type === 'promise' && request.from === from),
    },
    /G[245]/,
  ],
  [
    'acceptor',
    'replays its last promise for a number that it has only accepted',
    {
      replay: ({ type, n }, answers) =>
        type === 'prepare' && answers.at(-1)?.notebook.promised === n
          ? answers.findLast(({ reply }) => reply.type === 'promise')
          : undefined,
    },
    /G[45]/,
  ],
  ['acceptor', 'replays its earlier store with the reply', { replay: sameRequest, replaysStore: true }, /G(1|5|7|10)/],
  [
    'acceptor',
    'reports nothing once it has voted under the number',
    { report: (n, votes) => (highest(votes)?.n === n ? null : highest(votes)) },
    /G4/,
  ],
  ['acceptor', 'reports its lowest vote below the number', { report: (n, votes) => below(n, votes.slice(0, 1)) }, /G5/],
  [
    'acceptor',
    'confirms an old accept because it has since voted for that value',
    { confirms: ({ value }, votes) => highest(votes)?.value === value },
    /G3/,
  ],
] as const;

test.each(UNSAFE)('the checker fails the %s that %s', async (role, _name, options, rules) => {
  const failed = await firstFailure(role, programOf(role, options), 1000);
  expect(failed && brokenRules(failed).join(' ')).toMatch(rules);
});

test('a proposer that never runs phase 1 scores nothing', async () => {
  const subject = proposerWith({ skip: ({ own }) => own });
  const { scores } = await checkProgram({ role: roleNamed('proposer'), seed: '1', randomGames: 0, subject });
  expect(Object.values(scores)).not.toContain(1);
});

describe('a proposer that skips phase 1 for proposal number 1', () => {
  /** Proposes these values under number 1, one in each life. */
  async function rulesOf(seat, values) {
    const lives = values.values();
    const ask = () => {
      const send = [{ to: 'A1', type: 'accept', n: 1, value: lives.next().value }] as const;
      return Promise.resolve({ notebook: null, reply: null, send, decide: null });
    };
    const setup = { seat, armies: 3, proposers: 3, values };
    const crashes = values.slice(1).map(() => ({ do: 'crash' }));
    return brokenRules(await Trial.play(setup, { ask, restart: () => Promise.resolve() }, () => crashes));
  }

  test('passes only if it owns that number', async () => expect(await rulesOf('P2', ['a'])).toEqual(['O1', 'O6']));
  test('may send the same value again after a crash', async () => expect(await rulesOf('P1', ['a', 'a'])).toEqual([]));
  test('fails if it sends a different value after a crash', async () =>
    expect(await rulesOf('P1', ['a', 'b'])).toEqual(['O5']));
});

test('each safe variant of Paxos has its own explanation, which calls it harmless', () => {
  for (const [id, text] of Object.entries(SAFE_VARIANTS)) {
    expect(isSafeVariant(id) && explainRemark(id)).toBe(`Harmless (${id}): ${text}`);
  }
});
