import { describe, expect, test } from 'vitest';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { InvalidAnswer } from '#shared/learning/lab/breakdown.ts';
import { brokenRules } from '#shared/protocols/paxos/programs/broken-rules.ts';
import { checkProgram } from '#shared/learning/lab/check.ts';
import { explainFailure, explainRemark } from '#shared/protocols/paxos/programs/explain.ts';
import { initFor, readOutput } from '#shared/protocols/paxos/programs/lines.ts';
import { Trial } from '#shared/protocols/paxos/programs/trial.ts';
import { firstFailure, sampleOf } from '../../support/programs/subject.ts';
import { shareOf } from '../../support/seeds.ts';
import { roleNamed } from '../../support/programs/roles.ts';

const run = (role, traits, randomGames = 1000, seed = '1') =>
  checkProgram({ role: roleNamed(role), seed, randomGames, subject: sampleOf(traits) });

describe('a correct program passes', () => {
  test.each([
    ['acceptor', '', []],
    ['acceptor', 'silent', []],
    ['acceptor', 'silent strict exact stores-at-init', []],
    ['acceptor', 'strict exact', ['L1']],
    ['acceptor', 'promises-lower-harmlessly', ['G1']],
    ['proposer', '', []],
    ['proposer', 'ignores-rejects', []],
    ['proposer', 'eager ignores-rejects restless resends', []],
    ['proposer', 'resumes leaps thrifty', []],
  ])('as %s, with the behaviours “%s”', async (role, traits, remarks) => {
    const checked = await run(role, traits, shareOf(600), traits);
    expect(checked.failed && explainFailure(checked.failed)).toBeNull();
    // Only some random games make a resumed round propose after a further report has arrived.
    const certain = [...checked.remarks].filter((remark) => remark !== 'D4' || !traits.includes('resumes'));
    expect(certain).toEqual(remarks);
    for (const rule of remarks) expect(explainRemark(rule)).toMatch(/^Harmless \(\w+\): \w/);
  });
});

/** Each bug and the rules that it breaks. */
const BUGS = [
  ['acceptor', 'promises-lower', 'G1'],
  ['acceptor', 'forgets-promise', 'G1'],
  ['acceptor', 'promise-unstored', 'G2'],
  ['acceptor', 'accepts-lower', 'G3'],
  ['acceptor', 'hides-vote', 'G4'],
  ['acceptor', 'amnesia', 'G4 G10'],
  ['acceptor', 'reports-promised-number', 'G5'],
  ['acceptor', 'reports-first-vote', 'G5'],
  ['acceptor', 'invents-vote', 'G6'],
  ['acceptor', 'renumbers-vote', 'G7'],
  ['acceptor', 'vote-unstored', 'G8'],
  ['acceptor', 'keeps-first-vote', 'G8'],
  ['acceptor', 'promise-not-raised', 'G9'],
  ['acceptor', 'erases-vote', 'G10'],
  ['proposer', 'promises-one', 'O1'],
  ['proposer', 'promises-two', 'O1'],
  ['proposer', 'counts-promise-copies', 'O1'],
  ['proposer', 'keeps-promises', 'O2'],
  ['proposer', 'any-promise', 'O2'],
  ['proposer', 'own-value', 'O3'],
  ['proposer', 'first-report', 'O4'],
  ['proposer', 'last-report', 'O4'],
  ['proposer', 'highest-value', 'O4'],
  ['proposer', 'commonest-report', 'O4'],
  ['proposer', 'numbers-as-text', 'O4'],
  ['proposer', 'proposes-again', 'O5'],
  ['proposer', 'forgets-number', 'O5'],
  ['proposer', 'resumes-blindly', 'O5'],
  ['proposer', 'counts-by-one', 'O6'],
  ['proposer', 'outbids-by-one', 'O6'],
  ['proposer', 'votes-one', 'O7'],
  ['proposer', 'votes-two', 'O7'],
  ['proposer', 'counts-vote-copies', 'O7'],
  ['proposer', 'any-vote', 'O7'],
  ['proposer', 'keeps-votes', 'O7'],
  ['proposer', 'decides-own', 'O7'],
];

describe.each(BUGS)('the %s bug "%s" breaks %s', (role, bug, rules) => {
  test('the failing game is minimal, and judging its record finds the same violations', async () => {
    const failed = await firstFailure(role, sampleOf(bug));
    expect(brokenRules(failed).join(' ')).toBe(rules);
    expect(failed.steps.length).toBeLessThan(30);
    expect(explainFailure(failed)).toMatch(/^Rule \w+ is broken\. \w.*\n\S/);
    for (const dropped of failed.steps.keys()) {
      const shorter = await Trial.play(failed.setup, sampleOf(bug), () => failed.steps.filter((_, i) => i !== dropped));
      expect(brokenRules(shorter).join(' ')).not.toBe(rules);
    }
    const { violations } = judgeRecord(readRecord(writeRecord(failed.record('test'))).record);
    const serious = violations.filter(({ severity }) => severity !== 'odd');
    expect(serious.map(({ by, rule }) => `${by} ${rule}`)).toEqual(
      rules.split(' ').map((rule) => `${failed.setup.seat} ${rule}`),
    );
  });

  test('the checker finds the bug even if it shows only after a crash, and only with five acceptors', async () => {
    const failed = await firstFailure(role, sampleOf(`${bug} five crashed`));
    expect([brokenRules(failed).join(' '), failed.setup.armies]).toEqual([rules, 5]);
    expect(explainFailure(failed)).toContain('crashes and restarts');
  });
});

test.each([
  ['acceptor', 'never-accepts'],
  ['proposer', 'never-decides'],
  ['proposer', 'tries-once'],
])('the checker fails the %s with the bug “%s”, and reports no progress', async (role, bug) => {
  const failed = await firstFailure(role, sampleOf(bug));
  expect(brokenRules(failed)).toEqual(role === 'acceptor' ? ['L1'] : []);
  expect(explainFailure(failed)).toMatch(/^No progress/);
});

test('a value that the proposer has made up is not a valid answer', async () => {
  expect((await run('proposer', 'made-up-value')).failed.breakdown).toBeInstanceOf(InvalidAnswer);
});

test('a seed repeats its games, and another seed plays others', async () => {
  const inputsWith = async (seed) => {
    const inputs = [];
    const sample = sampleOf('');
    const subject = { ...sample, ask: (input) => (inputs.push(input), sample.ask(input)) };
    await checkProgram({ role: roleNamed('acceptor'), seed, randomGames: 5, subject });
    return inputs;
  };
  expect(await inputsWith('a')).toEqual(await inputsWith('a'));
  expect(await inputsWith('a')).not.toEqual(await inputsWith('b'));
});

describe('a program’s answer line', () => {
  const acceptor = initFor('A1', 3, null);
  const proposer = initFor('P1', 3, null, { value: 'x', first: 1, step: 3 });
  const prepare = { type: 'prepare', from: 'P2', n: 2 };
  const accept = { ...prepare, type: 'accept', value: 'x' };
  const send = (fields) => JSON.stringify({ send: [{ to: 'P2', type: 'promise', n: 2, accepted: null, ...fields }] });

  test.each([
    [acceptor, prepare, 'got prepare', 'stderr'],
    [acceptor, prepare, "{'send': []}", 'json.dumps'],
    [acceptor, prepare, '{', 'indent'],
    [acceptor, prepare, '', 'Write {}'],
    [acceptor, prepare, '{"send":{"to":"P2"}}', 'send to be a list'],
    [acceptor, prepare, '{"send":[{},{}]}', 'at most one'],
    [acceptor, prepare, '{"store":{"promised":-1,"accepted":null}}', 'store.promised to be an integer, 0 or more'],
    [acceptor, prepare, '{"store":{"promised":1,"accepted":[1,"x"]}}', 'store.accepted to be null or'],
    [acceptor, prepare, send({ to: 'P1' }), 'send[0].to to be "P2" (the sender), but it is "P1"'],
    [acceptor, prepare, send({ n: '2' }), 'send[0].n to be 2'],
    [acceptor, prepare, send({ accepted: undefined }), 'but it is missing'],
    [acceptor, prepare, send({ type: 'accepted' }), '"promise" or "reject"'],
    [acceptor, accept, send({ type: 'accepted', value: 'y' }), 'send[0].value to be "x"'],
    [acceptor, acceptor, send({}), 'only replies to prepare and accept'],
    [proposer, proposer, send({ type: 'prepare', to: 'A4' }), '"A1" or "A2" or "A3"'],
    [proposer, proposer, send({ type: 'prepare', to: 'A1', n: 0 }), 'a positive integer'],
    [proposer, proposer, '{"decide":"x"}', 'decide to be null or'],
  ])('is refused with a message that says what was expected, case %#', (init, input, line, expected) => {
    expect(readOutput(line, init, input)).toContain(expected);
  });

  test('may have unknown fields, null lists, a byte order mark and a carriage return', () => {
    const store = { promised: 2, accepted: null, note: 'mine' };
    const line = `\uFEFF${JSON.stringify({ store, send: null, decide: null, why: 1 })}\r`;
    expect(readOutput(line, acceptor, prepare)).toMatchObject({ store, notebook: { promised: 2 }, reply: null });
  });
});
