import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { testsFor } from '../../tools/check.ts';
import { CI_RUNS, IN_NODE, PARTS, PATTERNS, testFiles, splitByRunner } from '../../tools/test-plan.ts';

const read = (file) => readFileSync(file, 'utf8');
const workflow = (name) => parse(read(`.github/workflows/${name}.yml`));

test('every name in the plan matches a test, so that a renamed test can’t drop out of its run', () => {
  const expand = (pattern) => {
    const [, before, choices, after] = /^(.*)\{([^{}]*)\}(.*)$/.exec(pattern) ?? [];
    return choices === undefined ? [pattern] : choices.split(',').flatMap((one) => expand(before + one + after));
  };
  expect([...new Set(PATTERNS.flatMap(expand))].filter((name) => testFiles([name]).length === 0)).toEqual([]);
});

test('the long run has every test once', () => {
  expect(PARTS.flatMap(({ files }) => files).sort()).toEqual(testFiles(['**/*']));
});

test('CI has every test of trust, access, fog, sign-in and compatibility', () => {
  const kept = ['server/{trust,sign-in}/*', '**/compat/**/*', '**/*{fog,access}*', 'server/kill'];
  expect(CI_RUNS.flatMap(({ files }) => files)).toEqual(expect.arrayContaining(testFiles(kept)));
});

test('at most 6 browser tests have the journey tag, and at most 70 the ci tag', () => {
  const text = testFiles(['e2e/*']).map(read).join('');
  expect(text.match(/ @journey\b/g).length).toBeLessThanOrEqual(6);
  expect(text.match(/ @ci\b/g).length).toBeLessThanOrEqual(70);
});

test('GitHub runs every part of the long run', () => {
  expect(workflow('long').jobs.long.strategy.matrix.part).toEqual(PARTS.map(({ name }) => name));
});

test.each([
  ['shared/protocols/paxos/cunning/trap.ts', 'shared/host/cunning'],
  ['shared/class/meetings/steps/battles.ts', 'server/socket/class/battles'],
  ['shared/protocols/paxos/general-rules.ts', 'conformance/against-naive'],
  ['shared/host/room/authorize.ts', 'server/trust/acting-for-others'],
  ['server/commands/backup.ts', 'server/commands/backup'],
  ['server/store/sqlite-thread.ts', 'server/store/store-in-thread'],
  ['test/support/seeds.ts', 'shared/host/battle'],
  ['test/conformance/scenarios/story-crossing.scene', 'conformance/scenarios/scenes'],
  ['shared/messages/pages/en.json', 'tools/messages'],
])('after a change to %s, npm run check runs test/%s', (source, name) => {
  const selected = testsFor([source]);
  expect(selected).toContain(`test/${name}.test.ts`);
  expect(selected.length).toBeLessThan(IN_NODE.length / 2);
});

test('a selection of Node and browser tests is split between the two runners', () => {
  expect(splitByRunner(['shared/engine', 'e2e/seat', '-g', 'phone'])).toEqual({
    inNode: ['shared/engine'],
    inBrowser: ['e2e/seat', '-g', 'phone'],
  });
  expect(splitByRunner(['e2e/seat']).inNode).toBeNull();
  expect(splitByRunner(['shared/engine', '-t', 'fog']).inBrowser).toBeNull();
});
