/** Writes Gradescope's results.json: https://gradescope-autograders.readthedocs.io/en/latest/specs/ */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { areasOf, type Role, type AreaScores } from '#shared/learning/lab/role.ts';
import { LAB_ROLES } from '#shared/protocols/labs.ts';

interface Test {
  readonly name: string;
  readonly score: number;
  readonly max_score: number;
  readonly status: 'passed' | 'failed';
  readonly output: string;
}

const nameOf = (role: Role, area: string): string => `${role.name}: ${area}`;

/**
 * Replaces this role's tests in the file, and keeps the other roles'. There is no top-level score, so Gradescope adds
 * up the tests. The feedback covers all five, and goes with the first that has failed.
 */
export function writeGradescope(
  file: string,
  role: Role,
  scores: AreaScores,
  feedback: string,
  cutShort?: ReadonlySet<string>,
): void {
  const areas = areasOf(role);
  const explained = areas.find((area) => scores[area] !== 1) ?? areas[0] ?? '';
  const own = areas.map((area): Test => {
    const isPassed = scores[area] === 1;
    const see = `See the output of "${nameOf(role, explained)}".`;
    const kept = cutShort?.has(area) ? `Point kept, but not fully tested. ${see}` : 'Passed.';
    const brief = isPassed ? kept : `Not passed. ${see}`;
    return {
      name: nameOf(role, area),
      score: isPassed ? 1 : 0,
      max_score: 1,
      status: isPassed ? 'passed' : 'failed',
      output: area === explained ? feedback.trim() : brief,
    };
  });
  const earlier = testsIn(file);
  const tests = LAB_ROLES.flatMap((one) =>
    one === role ? own : areasOf(one).flatMap((area) => earlier.find(({ name }) => name === nameOf(one, area)) ?? []),
  );
  mkdirSync(path.dirname(file), { recursive: true });
  // Plain text format, so that a program's output can't be read as markup.
  writeFileSync(file, `${JSON.stringify({ test_output_format: 'text', tests }, null, 2)}\n`);
}

function testsIn(file: string): readonly Test[] {
  try {
    const { tests } = JSON.parse(readFileSync(file, 'utf8')) as { tests: readonly (Test | null)[] };
    return tests.filter((test) => test !== null);
  } catch {
    // The file is new, or holds no tests.
    return [];
  }
}
