/** A class's generic code asks a step for a trait or a rule, so that a new kind of step changes none of it. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { STEP_KINDS } from '#shared/class/meetings/steps/table.ts';

/** `agenda.ts` lists the kinds, and builds the prepared agendas from them. `step-traits.ts` has their traits. */
const GENERIC = globSync('shared/class/**/*.ts', {
  exclude: ['shared/class/meetings/steps', 'shared/class/meetings/agenda/{agenda,step-traits}.ts'],
});

const matching = (files, pattern) => files.filter((file) => pattern.test(readFileSync(file, 'utf8')));

test('code that runs any meeting imports no particular kind of step', () => {
  expect(GENERIC).toContain('shared/class/meetings/agenda/agenda-part.ts');
  expect(matching(GENERIC, /\/steps\/(?!table|step-rules|types)/)).toEqual([]);
});

test('neither that code nor the host branches on a step’s kind', () => {
  const comparison = new RegExp(
    `(\\bstep|steps\\[.*\\]|agendaStepAt\\(.*\\))\\??\\.kind [!=]== '(${STEP_KINDS.join('|')})'`,
  );
  expect(matching([...GENERIC, ...globSync('shared/host/**/*.ts')], comparison)).toEqual([]);
});
