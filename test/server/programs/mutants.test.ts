/** `check` fails every mutant of a correct program, except those that are still correct. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { Breakdown } from '#shared/learning/lab/breakdown.ts';
import { mutantsOf, originalOf } from '../../support/programs/mutants.ts';
import { firstFailure, subjectOf } from '../../support/programs/subject.ts';
import { PAXOS_ROLES } from '../../support/programs/roles.ts';

/** Each mutant that passes, and why it should. */
const SURVIVORS = {
  'n < promised → n <= promised': 'Rejecting a repeated prepare only costs a round.',
  'accepted.n > best.n → accepted.n >= best.n': 'Two reports with one number have one value.',
  "phase = 'done'; → ;": 'Later rounds can only decide the same value again.',
  "phase === 'done' → false": 'Later rounds can only decide the same value again.',
  "input.type === 'reject' → false": 'A proposer that ignores rejections catches up through its timeouts.',
  "input.type === 'promise' → true":
    'The only other reply is a vote, and a number has none while it is being prepared.',
};

/** A program also fails if it throws or gives an invalid answer, but an error in `check` itself must not count. */
async function fails(role, start) {
  try {
    return (await firstFailure(role, subjectOf(start), 400)) !== null;
  } catch (error) {
    if (error instanceof Breakdown) return true;
    throw error;
  }
}

describe.each(PAXOS_ROLES)('checking mutants of a correct %s', (role) => {
  const mutants = mutantsOf(role);

  test('the unchanged program passes', async () => {
    expect(await fails(role, originalOf(role))).toBe(false);
  });

  test.each(mutants.filter(({ change }) => !(change in SURVIVORS)))(
    'the mutation $change in line $line is caught',
    async (mutant) => {
      expect(await fails(role, mutant.start)).toBe(true);
    },
  );

  test.each(mutants.filter(({ change }) => change in SURVIVORS))(
    'the harmless mutation $change passes',
    async (mutant) => {
      expect(await fails(role, mutant.start)).toBe(false);
    },
  );
});

test('the manual gives the right number of mutants that the checker catches', () => {
  const mutants = PAXOS_ROLES.flatMap(mutantsOf);
  const caught = mutants.length - Object.keys(SURVIVORS).length;
  expect(mutants.filter(({ change }) => !(change in SURVIVORS))).toHaveLength(caught);
  expect(readFileSync('docs/reference/programs.md', 'utf8')).toContain(`${caught} of the ${mutants.length} mutants`);
});
