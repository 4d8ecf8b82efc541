/** The `starter` command, which copies the lab's starter programs and its handout into a student's folder. */
import { constants, copyFileSync, existsSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { LABS } from '#shared/protocols/labs.ts';
import { labFiles, LANGUAGES } from '../system/lab-files.ts';
import { packageRoot } from '../system/package-root.ts';
import { CommandError, shellQuote, UsageError, type CliCommand } from './command.ts';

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

export const starterCommand: CliCommand = {
  usage: `[${LABS.map(({ name }) => name).join('|')}] python|javascript [FOLDER]`,
  help: ({ name }) => `Writes the programs for you to complete, and the lab handout in English and Chinese.
The programs have the input loop, but none of the protocol.

  ${name} python         A Paxos acceptor and proposer
  ${name} raft python    A Raft server

FOLDER is created if needed (default: the current folder). Existing files are never overwritten.

Options:
  -h, --help    Show this help`,
  options: {},
  run(_values, operands, { name: command, cwd }) {
    const lab = LABS.find((one) => one.name === operands[0]?.toLowerCase());
    const [name = '', folder = '.', ...more] = operands.slice(lab === undefined ? 0 : 1);
    const language = LANGUAGES.find((one) => one.name === name.toLowerCase());
    if (language === undefined) {
      throw new UsageError(
        `${name === '' ? 'Name a language' : `There is no starter for "${name}"`}. Use python or javascript.`,
      );
    }
    if (folder === '' || more.length > 0) throw new UsageError('Name one folder.');
    const { roles, handout } = lab ?? LABS[0];
    const readme = handout.toUpperCase();
    const files = labFiles(lab ?? LABS[0], language);
    const missing = files.find(({ source }) => !existsSync(path.join(packageRoot(), source)));
    if (missing !== undefined) {
      throw new CommandError(`This installation lacks ${missing.source}. Download and install Three Armies again.`);
    }
    try {
      mkdirSync(path.resolve(cwd, folder), { recursive: true });
      for (const { file, source } of files) {
        const shown = path.join(folder, file);
        console.log(
          copyNew(source, path.resolve(cwd, shown)) ? `Wrote ${shown}` : `Kept ${shown}, which already exists`,
        );
      }
    } catch (error) {
      throw new CommandError(`Cannot write to the folder ${path.resolve(cwd, folder)}: ${(error as Error).message}`);
    }
    const program = path.join(folder, `${roles[0].name}.${language.extension}`);
    const check = command.startsWith('npm ') ? 'npm run check-program --' : 'three-armies check';
    console.log(`\nRead ${path.join(folder, `${readme}.md`)} and fill in the TODOs in ${program}. Then test it:\n`);
    console.log(`  ${check} ${roles[0].name} -- ${language.interpreter} ${shellQuote(program)}`);
    if (lab === undefined && LABS.slice(1).some((one) => one.name === folder)) {
      console.log(
        `\nHere, "${folder}" is only the folder. For the lab of that name, run: ${command} ${folder} ${name}`,
      );
    }
  },
};
