/** The files that a lab gives to students. `starter` and the package that they download both read this list. */
import type { Lab } from '#shared/learning/lab/role.ts';

/** `.mjs` makes a file an ES module, whatever a package.json above it says. */
export const LANGUAGES = [
  { name: 'python', extension: 'py', interpreter: process.platform === 'win32' ? 'python' : 'python3' },
  { name: 'javascript', extension: 'mjs', interpreter: 'node' },
] as const;

interface LabFile {
  /** Its name in the student's folder. */
  readonly file: string;
  /** Its path in the package. */
  readonly source: string;
}

export function labFiles({ roles, handout }: Lab, language: (typeof LANGUAGES)[number]): readonly LabFile[] {
  const programs = roles.map(({ name }) => `${name}.${language.extension}`);
  return [
    ...programs.map((file) => ({ file, source: `examples/starters/${language.name}/${file}` })),
    ...['.md', '.zh.md'].map((end) => ({ file: handout.toUpperCase() + end, source: `docs/players/${handout}${end}` })),
  ];
}
