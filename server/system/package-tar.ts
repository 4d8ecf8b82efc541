/** This installation as a package that npm can install. The lab's page offers it to students. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createSync, WriteEntry } from 'tar';
import { LABS } from '#shared/protocols/labs.ts';
import { labFiles, LANGUAGES } from './lab-files.ts';
import { readBuiltFiles, packageRoot } from './package-root.ts';

const BUILT = ['client', 'server', 'site-overlay'];
/** Listed one by one, so that nothing that an instructor has added to a clone is handed out. */
const OTHERS = new Set([
  'LICENSE',
  ...LABS.flatMap((lab) => LANGUAGES.flatMap((language) => labFiles(lab, language))).map(({ source }) => source),
]);

/** `--help` refers to this page. The rest of the manual is left out, so its links to other pages become plain text. */
const SETTINGS_PAGE = 'docs/reference/configuration.md';
const LINK_TO_PAGE = /\[([^\]]+)\]\((?!#|https?:)[^)]+\)/g;

function manifestFrom(text: string): string {
  const { name, version, license, type, engines, bin } = JSON.parse(text) as Record<string, unknown>;
  return JSON.stringify({ name, version, license, type, engines, bin }, null, 2);
}

const entry = (name: string, content: Buffer | string): WriteEntry =>
  new WriteEntry({ path: `package/${name}`, mode: 0o644 }, content);

/** Uncompressed. It is made on demand, because a package can't contain itself. */
export function packageTar(): Buffer {
  const read = (name: string): Buffer => readFileSync(path.join(packageRoot(), name));
  const records = readdirSync(path.join(packageRoot(), 'examples')).filter((name) => name.endsWith('.jsonl'));
  const files = [
    entry('package.json', manifestFrom(String(read('package.json')))),
    entry(SETTINGS_PAGE, String(read(SETTINGS_PAGE)).replaceAll(LINK_TO_PAGE, '$1')),
    ...[...OTHERS, ...records.map((name) => `examples/${name}`)].map((name) => entry(name, read(name))),
    ...BUILT.flatMap((part) =>
      [...readBuiltFiles(part)].map(([name, content]) => entry(`dist/${part}/${name}`, content)),
    ),
  ];
  return Buffer.concat([...createSync({}, files)]);
}
