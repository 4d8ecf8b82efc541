/** A program that throws, writes an invalid line or misspells a field is scored and explained like any other. */
import { expect, test } from 'vitest';
import { brokenRules } from '#shared/protocols/paxos/programs/broken-rules.ts';
import { checkProgram } from '#shared/learning/lab/check.ts';
import { explainBreakdown, explainFailure } from '#shared/protocols/paxos/programs/explain.ts';
import { paxos } from '../../support/programs/paxos.mjs';
import { firstFailure, subjectOf } from '../../support/programs/subject.ts';
import { PAXOS_AREAS, roleNamed } from '../../support/programs/roles.ts';

const run = (role, subject) => checkProgram({ role: roleNamed(role), seed: '1', randomGames: 20, subject });
const lost = ({ scores }) => PAXOS_AREAS.filter((area) => scores[area] === 0).join(' ');

/** The sample, which throws whenever a fault holds. `life` has its inputs since `init`, before this one. */
function throwing(faults, traits = '') {
  let deaths = 0;
  const subject = subjectOf(() => {
    const answer = paxos(traits);
    let life = [];
    return (input) => {
      const output = answer(input);
      const fault = faults.find((holds) => holds({ input, output, life }));
      life = input.type === 'init' ? [input] : [...life, input];
      if (fault === undefined) return output;
      deaths += 1;
      throw new Error(fault.name);
    };
  });
  return { ...subject, deaths: () => deaths };
}

const restoring = ({ input }) => Boolean(input.stored);
const restoringInNewProcess = ({ input, life }) => input.stored && life.length === 0;
const oldReply = ({ input, life }) => input.from && life.every(({ type }) => type !== 'timeout');
const rejecting = ({ output }) => output.send?.[0]?.type === 'reject';
const report = ({ input }) => Boolean(input.accepted);
const fiveAcceptors = ({ input }) => input.acceptors?.length === 5;
const repeatedVote = ({ input, life }) =>
  input.type === 'accepted' && life.some((earlier) => JSON.stringify(earlier) === JSON.stringify(input));
const anyAccept = ({ input }) => input.type === 'accept';

test.each([
  ['acceptor', [restoring], 'crashes'],
  ['acceptor', [restoringInNewProcess], 'crashes'],
  ['acceptor', [rejecting, restoring], 'rivals crashes'],
  ['acceptor', [anyAccept], PAXOS_AREAS.join(' ')],
  ['proposer', [oldReply], 'crashes'],
  ['proposer', [report], 'rivals'],
  ['proposer', [repeatedVote], 'network'],
  ['proposer', [fiveAcceptors], 'network'],
])(
  'the %s that throws on %o loses the points for "%s", and is restarted fewer than 50 times',
  async (role, faults, areas) => {
    const subject = throwing(faults);
    expect(lost(await run(role, subject))).toBe(areas);
    expect(subject.deaths()).toBeLessThan(50);
  },
);

test('an exception does not hide a broken rule', async () => {
  const checked = await run('acceptor', throwing([restoring], 'promise-not-raised'));
  expect([lost(checked), brokenRules(checked.failures.get('network'))]).toEqual(['network crashes', ['G9']]);
});

test('an exception is explained by the shortest game that raises it', async () => {
  const story = explainBreakdown(await firstFailure('proposer', throwing([oldReply])));
  expect(
    story
      .match(/← \w+(?=[,(\n])|crashes|no valid answer/g)
      .slice(1)
      .join(', '),
  ).toBe('← init, ← timeout, crashes, ← init, ← promise, no valid answer');
});

test('an exception that can’t be reproduced in a single game aborts the check', async () => {
  let inputs = 0;
  const once = () => (inputs += 1) === 500;
  await expect(run('acceptor', throwing([once]))).rejects.toThrow('once');
});

test('a program that cannot start a second time earns nothing for the games that it misses', async () => {
  let starts = 0;
  const locked = ({ life }) => life.length === 0 && (starts += 1) > 1;
  expect(lost(await run('acceptor', throwing([locked])))).toBe('rivals network crashes progress');
});

const misspelling = (right, wrong) =>
  subjectOf(() => {
    const answer = paxos();
    return (input) => JSON.parse(JSON.stringify(answer(input)).replaceAll(`"${right}":`, `"${wrong}":`));
  });

test.each([
  ['proposer', 'decide', 'decided', 'Did you mean "decide"?'],
  ['proposer', 'decide', 'result', 'Only "store", "send" and "decide" count'],
  ['proposer', 'store', 'stored', 'Did you mean "store"?'],
  ['acceptor', 'store', 'state', 'Did you mean "store"?'],
  ['acceptor', 'send', 'Send', 'Did you mean "send"?'],
])(
  'the %s that misspells the field “%s” as “%s” is told that it was ignored, with advice',
  async (role, right, wrong, advice) => {
    const text = explainFailure(await firstFailure(role, misspelling(right, wrong)));
    expect(text).toContain(`Ignored the unknown field "${wrong}". ${advice}`);
  },
);

test('a missing field is reported with those that are there', async () => {
  const { breakdown } = await firstFailure('acceptor', misspelling('promised', 'promise'));
  expect(breakdown.message).toMatch(/store\.promised .* missing\. The fields there are "promise", "accepted"/);
});
