/** A bug costs the score of the fault that it needs, and no other. */
import { expect, test } from 'vitest';
import { brokenRules } from '#shared/protocols/paxos/programs/broken-rules.ts';
import { checkProgram } from '#shared/learning/lab/check.ts';
import { explainFailure } from '#shared/protocols/paxos/programs/explain.ts';
import { paxos } from '../../support/programs/paxos.mjs';
import { firstFailure, sampleOf, subjectOf } from '../../support/programs/subject.ts';
import { PAXOS_AREAS, roleNamed } from '../../support/programs/roles.ts';

const run = (role, subject) => checkProgram({ role: roleNamed(role), seed: '1', randomGames: 20, subject });
const lost = ({ scores }) => PAXOS_AREAS.filter((area) => scores[area] === 0).join(' ');

test.each([
  ['acceptor', 'hides-vote', 'rivals'],
  ['acceptor', 'promise-not-raised', 'network'],
  ['acceptor', 'amnesia', 'crashes'],
  ['acceptor', 'promise-unstored', 'crashes'],
  ['acceptor', 'promise-not-raised amnesia', 'network crashes'],
  ['acceptor', 'never-accepts', PAXOS_AREAS.join(' ')],
  ['proposer', 'forgets-number', 'crashes'],
  ['proposer', 'tries-once', 'progress'],
  ['proposer', 'first-report counts-vote-copies forgets-number', 'rivals network crashes'],
  ['proposer', 'votes-one', PAXOS_AREAS.join(' ')],
])('the %s with the bugs “%s” loses the points for “%s”', async (role, traits, areas) => {
  const checked = await run(role, sampleOf(traits));
  expect(lost(checked)).toBe(areas);
  expect(checked.failed === null).toBe(areas === '');
});

test.each([
  ['acceptor', '', ''],
  ['acceptor', 'hides-vote', 'network crashes progress'],
  ['proposer', 'tries-once', 'crashes'],
])('the %s "%s" keeps the points for "%s" without being fully tested', async (role, traits, areas) => {
  const { scores, cutShort } = await run(role, sampleOf(traits));
  expect(PAXOS_AREAS.filter((area) => scores[area] === 1 && cutShort.has(area)).join(' ')).toBe(areas);
});

test.each([
  ['acceptor', 'promise-unstored', 'crashes'],
  ['acceptor', 'hides-vote', 'rivals'],
  ['acceptor', 'promise-not-raised', 'network'],
  ['proposer', 'tries-once', 'progress'],
])('checked stage by stage, the %s "%s" fails only "%s"', async (role, traits, area) => {
  const failing = [];
  for (const stage of PAXOS_AREAS) {
    const { failed } = await checkProgram({
      role: roleNamed(role),
      seed: '1',
      randomGames: 20,
      stage,
      subject: sampleOf(traits),
    });
    if (failed !== null) failing.push(stage);
  }
  expect(failing).toEqual([area]);
});

test('a failure is explained with the message and the store that broke the rule', async () => {
  expect(explainFailure(await firstFailure('acceptor', sampleOf('promise-not-raised')))).toMatch(
    /Rule G9 is broken[^]*← accept\(\d, "\d\d:\d\d"\) from P\d\n {2}→ store \{"promised":0/,
  );
});

test('a program that breaks a rule and later writes invalid output fails for the rule, and scores only for basic play', async () => {
  let hasFailed = false;
  const subject = subjectOf(() => {
    const answer = paxos('hides-vote');
    return (input) => (hasFailed ? 'nonsense' : answer(input));
  });
  const onFailure = () => Promise.resolve(void (hasFailed = true));
  const checked = await checkProgram({ role: roleNamed('acceptor'), seed: '1', randomGames: 60, subject, onFailure });
  expect([brokenRules(checked.failed), lost(checked)]).toEqual([['G4'], 'rivals network crashes progress']);
  expect(checked.interruption?.message).toContain('Expected one JSON object');
});
