import { expect, test } from 'vitest';
import { faultsIn, importsIn, importsOf } from '../../tools/lint/imports.ts';

const faultOf = (from, to) => faultsIn([[`${from}/a.ts`, `${to}/b.ts`]]).join();

test('the source keeps to its layers, and no files import each other in a circle', () => {
  const imports = importsIn('shared', 'client', 'server', 'tools');
  expect(imports.length).toBeGreaterThan(5000);
  expect(faultsIn(imports)).toEqual([]);
});

test.each([
  ['shared/protocols/paxos', 'shared/host/base'],
  ['shared/engine/game', 'shared/engine/judge'],
  ['shared/engine/judge', 'shared/engine/diagram'],
  ['shared/engine/diagram', 'shared/engine/judge'],
  ['shared/engine/judge', 'server'],
  ['shared/engine/replay', 'shared/engine/room'],
  ['shared/engine/room', 'shared/engine/replay'],
  ['shared/wire', 'shared/host'],
  ['shared/host/base', 'server'],
  ['shared/class', 'client'],
  ['server', 'client'],
  ['client', 'server'],
  ['client/game/seat', 'client/pages'],
  ['client/ui/parts', 'client/game/seat'],
  ['client/platform/net', 'client/accounts'],
  ['client/class/meetings/steps', 'client/class/homework'],
  ['client/class/recap', 'client/class/material'],
  ['server', 'test'],
  ['shared/class/meetings', 'shared/class/homework'],
  ['shared/class/recap', 'shared/class/material'],
  ['shared/host/class/people', 'shared/class/marks'],
  ['shared/protocols/paxos/judge', 'shared/protocols/paxos/account'],
])('%s may not import %s', (from, to) => {
  expect(faultOf(from, to)).toContain('is not above');
});

test.each([
  'shared/engine/game',
  'shared/host/base',
  'server',
  'client/class/whole/dashboard',
  'client/pages',
  'shared/protocols/two-phase-commit',
  'client/protocols/raft',
])('%s may import neither Paxos nor the registry', (from) => {
  expect(faultOf(from, 'shared/protocols/paxos')).toContain('Only an entry point');
  expect(faultsIn([[`${from}/a.ts`, 'shared/protocols/registry.ts']])).toHaveLength(1);
});

test.each(['#server/config.ts', '#client/main.ts', '#messages'])('the core may not import %s', (specifier) => {
  const imports = importsOf('shared/engine/game/a.ts', `import { a } from '${specifier}';`);
  expect(faultsIn(imports).join()).toContain('is not above');
});

test('an import against the layers is reported alone, without the circle that it closes', () => {
  const down = ['client/pages/a.ts', 'shared/engine/game/b.ts'];
  expect(faultsIn([down, down.toReversed()])).toEqual([expect.stringContaining('shared is not above client')]);
});

test('a folder that is missing from layers.js is reported', () => {
  expect(faultOf('client/chat', 'client/ui/parts')).toContain('Add chat to layers.js');
});

test.each([
  ["import type { Props } from '../a/One.svelte';", 2, 2],
  ["const one = () => import('../a/One.svelte');", 2, 2],
  ["import '../a/One.svelte';", 2, 2],
  ["import { other } from '../a/other.ts';", 0, 2],
  ["import { other } from './other.ts';", 0, 0],
])('with %s, %i imports are reported as a cycle of files, and %i as a cycle of folders', (text, files, folders) => {
  const faults = faultsIn([['server/a/One.svelte', 'server/b/two.ts'], ...importsOf('server/b/two.ts', text)]);
  expect(['files.', 'folders.'].map((end) => faults.filter((one) => one.endsWith(end)).length)).toEqual([
    files,
    folders,
  ]);
});
