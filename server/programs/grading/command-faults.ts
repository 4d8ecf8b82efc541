/** Recognises an instructor's command that would fail with a correct program too. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { shellLineOf, commandTokens } from './command-words.ts';
import { CODE, wordPattern } from './file-names.ts';
import type { LaunchSpec } from './find-program.ts';
import { readSourceText, type WorkingCopy } from './working-copy.ts';

const LANGUAGES = [
  { interpreter: /^python[\d.]*$/, source: /\.py$/ },
  { interpreter: /^node$/, source: /\.[cm]?[jt]s$/ },
  { interpreter: /^ruby$/, source: /\.rb$/ },
  { interpreter: /^java$/, source: /\.java$/ },
  { interpreter: /^(ba)?sh$/, source: /\.(ba)?sh$/ },
];

/** What is wrong with the command of a program that has given no answer, or null. `error` is the check's message. */
export function commandFault(
  copy: WorkingCopy,
  { command, cwd }: LaunchSpec,
  error: string,
  stderr: string,
): string | null {
  const line = shellLineOf(command);
  const steps = line === undefined ? [command] : line.split(/&&|;/).map((step) => step.trim().split(/\s+/));
  const [first = '', second] = steps.at(-1) ?? [];
  const files = copy.levels.flat();

  const isNotFound = /^Cannot run|code 127/.test(error);
  if (isNotFound && /^[\w.-]+ /.test(first) && !existsSync(path.resolve(cwd, first))) {
    return 'The command after -- is in quotes. Remove them';
  }
  if (CODE.test(first) && !/[/\\]/.test(first) && isNotFound) {
    return `The command names ${first} without what runs it. Put its interpreter or ./ in front`;
  }
  const language = LANGUAGES.find(({ interpreter }) => interpreter.test(path.basename(first)));
  if (language !== undefined) {
    if (second === undefined) return `The command gives ${first} no program to run. Add its file`;
    const written = LANGUAGES.find(({ source }) => source.test(second));
    if (written !== undefined && written !== language) return `${first} can't run ${second}. Correct the command`;
  }
  const isUnbuilt = /Could not find or load main class/.test(stderr) && !/\.java:\d+: error/.test(stderr);
  if (first === 'java' && isUnbuilt && files.some((file) => file.endsWith('.java'))) {
    return "Java can't find the compiled class. Run javac first in the command, check the class's name and package";
  }

  const tool = /^(\w+) wrote this to stdout/m.exec(error)?.[1]?.toLowerCase();
  if (tool !== undefined && commandTokens(command).includes(tool))
    return `${tool} writes to stdout. Silence it in the command`;
  const isLoud = (step: readonly string[]): boolean =>
    step[0] === 'make' && !step.some((word) => /^(-s|--silent|--quiet)$|^[1&]?>/.test(word));
  return steps.some(isLoud) && isFromMake(copy, error)
    ? 'make writes to stdout, which is for answers only. Build with "make -s >&2" in the command'
    : null;
}

/** Whether the first line of output is a message from make, or begins like a command in a Makefile. */
function isFromMake({ root, levels }: WorkingCopy, error: string): boolean {
  const word = /^(?: {2}Its answer:|The output begins .*\n ) (\S+)/m.exec(error)?.[1];
  if (word === undefined) return false;
  if (/^(make(\[\d+\])?:|cc|[cg]\+\+)$/.test(word)) return true;
  const recipe = new RegExp(String.raw`(^\t|[=;] *|echo ["']?)${wordPattern(word)}`, 'm');
  return levels.flat().some((file) => /makefile$/i.test(file) && recipe.test(readSourceText(path.join(root, file))));
}
