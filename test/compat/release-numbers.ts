/** Fixtures are named after commits, and tests after release numbers. The manual's table of releases pairs the two. */
import { readFileSync } from 'node:fs';

const table = readFileSync(new URL('../../docs/reference/releases.md', import.meta.url), 'utf8');

export function numberOf(commit: string): string {
  const number = new RegExp(`^\\| ([\\d.]+) \\| \`${commit}\``, 'm').exec(table)?.[1];
  if (number === undefined) throw new Error(`Add ${commit} to docs/reference/releases.md.`);
  return number;
}
