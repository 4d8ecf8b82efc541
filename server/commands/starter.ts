/** The `starter` command, which copies the lab's starter programs and its handout into a student's folder. */
import { constants, copyFileSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { packageRoot } from '../system/package-root.ts';
import { CommandError, UsageError, type Command } from './command.ts';

/** `.mjs` makes a file an ES module, whatever a package.json above it says. */
const LANGUAGES = new Map([
  ['python', { extension: 'py', interpreter: process.platform === 'win32' ? 'python' : 'python3' }],
  ['javascript', { extension: 'mjs', interpreter: 'node' }],
]);

/** False if the file is already there. */
function copyNew(source: string, file: string): boolean {
  try {
    copyFileSync(path.join(packageRoot(), source), file, constants.COPYFILE_EXCL);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
}

/** Quotes a path for the user's shell, if it needs that. */
function quoted(file: string): string {
  if (process.platform === 'win32') return /^[\w.:\\-]+$/.test(file) ? file : `"${file}"`;
  return /^[\w./-]+$/.test(file) ? file : `'${file.replaceAll("'", String.raw`'\''`)}'`;
}

export const starter: Command = {
  usage: 'python|javascript [FOLDER]',
  help: () => `Writes an acceptor and a proposer for you to complete, and the lab handout in English and Chinese.
The programs have the input loop, but no Paxos.

FOLDER is created if needed (default: the current folder). Existing files are never overwritten.

Options:
  -h, --help    Show this help`,
  options: {},
  run(_values, [name = '', folder = '.', ...more], { name: command, cwd }) {
    const language = LANGUAGES.get(name.toLowerCase());
    if (language === undefined) {
      throw new UsageError(
        `${name === '' ? 'Name a language' : `There is no starter for "${name}"`}. Use python or javascript.`,
      );
    }
    if (folder === '' || more.length > 0) throw new UsageError('Name one folder.');
    const [acceptor, proposer] = [`acceptor.${language.extension}`, `proposer.${language.extension}`];
    const sources = {
      [acceptor]: `examples/starters/${name.toLowerCase()}/${acceptor}`,
      [proposer]: `examples/starters/${name.toLowerCase()}/${proposer}`,
      'LAB.md': 'docs/players/lab.md',
      'LAB.zh.md': 'docs/players/lab.zh.md',
    };
    try {
      mkdirSync(path.resolve(cwd, folder), { recursive: true });
      for (const [file, source] of Object.entries(sources)) {
        const shown = path.join(folder, file);
        console.log(
          copyNew(source, path.resolve(cwd, shown)) ? `Wrote ${shown}` : `Kept ${shown}, which already exists`,
        );
      }
    } catch (error) {
      throw new CommandError(`Cannot write to the folder ${path.resolve(cwd, folder)}: ${(error as Error).message}`);
    }
    const program = path.join(folder, acceptor);
    const check = command.startsWith('npm ') ? 'npm run check-program --' : 'three-armies check';
    console.log(`\nRead ${path.join(folder, 'LAB.md')} and fill in the TODOs in ${program}. Then test it:\n`);
    console.log(`  ${check} acceptor -- ${language.interpreter} ${quoted(program)}`);
  },
};
