/** `check raft` passes correct servers, whichever freedoms they use, and fails faulty ones. */
import { expect, test } from 'vitest';
import { Dice } from '#shared/engine/game/dice.ts';
import { Director } from '#shared/protocols/raft/programs/director.ts';
import { FAULTS } from '#shared/protocols/raft/programs/faults.ts';
import { Referee } from '#shared/protocols/raft/programs/referee.ts';
import { LONG_LOG_CASES } from '#shared/protocols/raft/programs/test-cases.ts';
import { BUGS, checkVariant, FREEDOMS, HABITS, movesIn, raft, variant } from '../../support/programs/raft-variants.ts';
import { isLong, seedsFrom } from '../../support/seeds.ts';

const CHOICES = [...FREEDOMS, ...HABITS];
const seeds = (count) => Array.from({ length: isLong ? count : 1 }, (_, i) => String(i + 1));
const sample = (cases) => cases.filter((_, i) => isLong || i % 3 === 0);
const mixtures = sample(seedsFrom(1, 60)).map((seed) => new Dice(String(seed)).shuffled(CHOICES).slice(0, 6).join(' '));
const CORRECT = [
  ...(isLong ? [...FREEDOMS, 'followerCountsLeader', 'dropsLateVotes'] : ['storesNextAnswer']),
  'textbook',
  CHOICES.join(' '),
];

test.each([
  ...CORRECT.flatMap((names) => seeds(10).map((seed) => [names, seed])),
  ...[...mixtures, 'dropsLateVotes'].map((names) => [names, names]),
])('the correct Raft server “%s” passes the check (seed %s)', async (names, seed) => {
  // The scripted games don't depend on the seed, so each server plays them once.
  const role = Number(seed) > 1 ? { ...raft, scriptedGames: () => [] } : raft;
  const { failed, scores, remarks } = await checkVariant(names, { role, seed });
  expect([...remarks]).toEqual([]);
  expect([failed?.fault ?? failed?.breakdown, Object.values(scores)]).toEqual([undefined, [1, 1, 1, 1, 1]]);
});

/** Ends the check once it has a failure. */
function untilFailure() {
  let hasFailed = false;
  return {
    onFailure: () => void (hasFailed = true),
    onGame() {
      if (hasFailed) throw new Error('enough');
    },
  };
}

// Only random games are given the seed, and they come last. A server that fails without them fails alike with every seed.
test.each(sample(BUGS))('the Raft bug “%s” is reported as %s in the stage %s', async (names, kind, area) => {
  const { failed, failures } = await checkVariant(names, { randomGames: 0, ...untilFailure() });
  expect([failed.fault?.kind ?? 'exception', ...failures.keys()]).toEqual([kind, area]);
  expect(movesIn(failed)).toBeLessThanOrEqual(30);
  const story = failed.fault ? raft.explainFailure(failed) : raft.explainBreakdown(failed);
  expect(story).toContain(failed.fault ? 'Figure 2' : 'no valid answer');
  expect(story).not.toMatch(/undefined|NaN|Infinity/);

  const { setup, steps } = raft.load(raft.save(failed));
  const failsAgain = async (program) => (await raft.play(setup, variant(program), () => steps)).hasFailed;
  expect([await failsAgain(names), await failsAgain('textbook'), await failsAgain(CHOICES.join(' '))]).toEqual([
    true,
    false,
    false,
  ]);
});

const LEADERS = ['', 'backsUpFully', 'hints', 'pipelines', 'hints noOps buffers sendsOnHeartbeats emptyHeartbeats'];

test.each(sample([5, 10, 16, 20, 32, 50, 100, 128].flatMap((size) => LEADERS.map((way) => `batchesOf${size} ${way}`))))(
  'the server “%s” passes the long-log games, but fails if its follower commits beyond the appended entries',
  async (names) => {
    const faultsOf = async (program) => {
      const faults = new Set();
      for (const [, scene] of LONG_LOG_CASES) {
        const steps = (cluster) => scene(new Director(cluster, {}));
        const { fault, breakdown } = await raft.play({ servers: ['A', 'B', 'C'] }, variant(program), steps);
        faults.add(fault?.kind ?? breakdown?.reason);
      }
      return [...faults].filter(Boolean);
    };
    expect([await faultsOf(names), await faultsOf(`${names} commitsBeyondNew`)]).toEqual([[], ['wrong_command']]);
  },
);

test('a failure report abbreviates runs of commands, copies or entries, and numbers its moves to match', async () => {
  const { failed } = await checkVariant('commitsBeyondNew batchesOf8', { randomGames: 0, ...untilFailure() });
  const story = raft.explainFailure(failed);
  expect(story).toMatch(/8 commands, c1 to c8[^]*append with c1, …, c7, c8:[^]*times in a row[^]*c9 at indexes 1 to 9/);
  const [, move] = /gets A’s append of term 1, sent in move (\d+)/.exec(story);
  expect(story).toMatch(new RegExp(` ${move}\\. .*\n +It sends B, C an append with c1`));
});

test('a follower that is silent when its log is too short is told to refuse', async () => {
  const { failed } = await checkVariant('silentPastEnd', { randomGames: 0, ...untilFailure() });
  expect(raft.explainFailure(failed)).toMatch(/The rule: .*send a refusal if the log is too short/);
});

test('shrinking a failed game of over 200 steps takes fewer than 400 replays', async () => {
  let plays = 0;
  const play = (...args) => ((plays += 1), raft.play(...args));
  const game = {
    setup: { servers: ['A', 'B', 'C'] },
    steps: (cluster) => LONG_LOG_CASES[2][1](new Director(cluster, {})),
  };
  const role = { ...raft, play, scriptedGames: () => [game] };
  const { failed } = await checkVariant('commitsBeyondNew batchesOf100', { role, randomGames: 0 });
  expect(failed.steps.length).toBeGreaterThan(200);
  expect(plays).toBeLessThan(400);
});

const MISUSED_COMMANDS = [
  [['c2'], 'invented'],
  [['c1', 'c1'], 'repeated'],
];

test.each(MISUSED_COMMANDS)(
  'a leader that is given only c1 but commits %j is reported for the fault: %s command',
  (commands, kind) => {
    const entries = commands.map((command) => ({ term: 1, command }));
    const append = { type: 'appendEntries', term: 1, prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: 0 };
    const ack = { type: 'appendEntriesReply', term: 1, success: true, matchIndex: entries.length };
    const referee = new Referee(['A', 'B', 'C']);
    const judge = (server, input, send = [], apply = []) => referee.judge({ server, input, output: { send, apply } });
    const fault =
      judge('A', { type: 'timeout' }, [{ type: 'requestVote', term: 1, lastLogIndex: 0, lastLogTerm: 0 }]) ??
      judge('A', { type: 'requestVoteReply', from: 'B', term: 1, voteGranted: true }) ??
      judge('A', { type: 'command', command: 'c1' }, [append]) ??
      judge('B', { ...append, from: 'A' }, [ack]) ??
      judge(
        'A',
        { ...ack, from: 'B' },
        [],
        commands.map((command, i) => ({ index: i + 1, command })),
      );
    expect(fault.kind).toBe(kind);
  },
);

test('the bugs in this file together violate every clause that the checker cites', () => {
  const cited = new Set([...BUGS, ...MISUSED_COMMANDS].map(([, kind]) => FAULTS[kind]?.[1]));
  expect(
    Object.values(FAULTS)
      .map(([, clause]) => clause)
      .filter((clause) => !cited.has(clause)),
  ).toEqual([]);
});

test.each(
  sample([
    ['ignoresCommands unstoredVote', '10000'],
    ['throwsOnCommands', '10000'],
    ['onlyElects', '10000'],
    ['onlyElects noOps silent repeatsRequests unstoredTerm voteKeepsTimer', '10000'],
    ['votesTwice', '01111'],
    ['matchesOwnLength noOps', '10111'],
    ['indexPastEnd noOps', '11011'],
    ['unstoredTerm unstoredVote unstoredLog', '11101'],
    ['keepsTail unstoredLog', '11001'],
    ['appendKeepsTimer', '11110'],
    ['voteKeepsTimer votesTwice', '01110'],
    ['countsUnstoredCopy storesOnHeartbeats', '11101'],
    ['appendKeepsTimer alwaysTruncates', '11010'],
  ]),
)('the Raft server “%s” gets the stage scores %s', async (names, expected) => {
  const { scores } = await checkVariant(names, isLong ? {} : { randomGames: 10 });
  expect(Object.values(scores).join('')).toBe(expected);
});

test.each([
  ['onlyElects voteKeepsTimer', 'election', []],
  ['onlyElects', 'crashes', ['replication']],
  ['unstoredVote', 'crashes', ['crashes']],
  ['matchesOwnLength', 'network', []],
  ['voteKeepsTimer', 'progress', ['progress']],
])('the Raft server “%s”, checked with --stage %s, fails the stages %j', async (names, stage, areas) => {
  const { failures } = await checkVariant(names, { stage, randomGames: 0 });
  expect([...failures.keys()]).toEqual(areas);
});

test('a needless reset of the timer gets a remark, and costs nothing', async () => {
  const { failed, remarks } = await checkVariant('resetsOnOldTerms', { randomGames: 0 });
  expect([failed, ...remarks]).toEqual([null, 'T1']);
});

test('a saved game survives other line endings, but not damage to any line', async () => {
  const lines = raft
    .save((await checkVariant('votesTwice', untilFailure())).failed)
    .trimEnd()
    .split('\n');
  expect(raft.load(`\uFEFF${lines.join('\r\n')}`)).not.toBeNull();
  const damaged = lines.flatMap((_, i) => [lines.slice(0, i), lines.toSpliced(i, 1), lines.with(i, '{}')]);
  expect(damaged.filter((one) => raft.load(one.join('\n')) !== null)).toEqual([]);
});
