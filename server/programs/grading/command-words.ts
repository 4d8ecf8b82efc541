/** Which files a command needs, as far as its words show. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { LAB_ROLES } from '#shared/protocols/labs.ts';
import { CODE } from './file-names.ts';

/** The file that a tool reads without being told to. */
const MANIFESTS = new Map([
  ['make', 'Makefile'],
  ['npm', 'package.json'],
  ['yarn', 'package.json'],
  ['pnpm', 'package.json'],
  ['cargo', 'Cargo.toml'],
  ['go', 'go.mod'],
  ['mvn', 'pom.xml'],
]);

export const isManifest = (file: string): boolean => [...MANIFESTS.values()].includes(path.basename(file));

export const commandTokens = (command: readonly string[]): string[] =>
  command.flatMap((word) => word.split(/[\s"';&|<>()]+/)).filter(Boolean);

/** What a command such as `sh -c LINE` hands to its shell. */
export const shellLineOf = (command: readonly string[]): string | undefined =>
  /^[-/]c$/.test(command.at(-2) ?? '') ? command.at(-1) : undefined;

/** The folder of a shell command that begins with `cd`. */
export const folderEnteredBy = (command: readonly string[]): string | undefined =>
  /^\s*cd\s+([\w./-]+)\s*(&&|;)/.exec(shellLineOf(command) ?? '')?.[1];

/** The words of a command that could be relative paths, from the folder in which it starts. */
export function filesNamedBy(command: readonly string[]): string[] {
  const line = shellLineOf(command);
  // A path with a space is quoted, but so is a whole command for another shell.
  const whole = line === undefined ? command : [...line.matchAll(/(["'])(.*?)\1/g)].map(([, , quoted = '']) => quoted);
  return [...new Set([...whole, ...commandTokens(command)])]
    .filter((word) => /[./][\p{L}\d]/u.test(word) && !/^-|[:=$;\n]/.test(word) && !path.isAbsolute(word))
    .map((word) => path.join(folderEnteredBy(command) ?? '', word));
}

export const manifestsReadBy = (command: readonly string[]): string[] =>
  commandTokens(command)
    .flatMap((word) => MANIFESTS.get(word) ?? [])
    .map((file) => path.join(folderEnteredBy(command) ?? '', file));

/** Rewrites Windows paths such as `src\acceptor.py`, whose backslashes a shell here would drop. */
export function withSlashes(word: string): string {
  if (process.platform === 'win32') return word;
  return word.replaceAll(/(?<=^|([\s"']))[\w.-]+(?:\\[\w.-]+)+(?=$|[\s"';&|])/g, (text, before = ' ') =>
    before === ' ' || CODE.test(text) ? text.replaceAll('\\', '/') : text,
  );
}

/** The program file that a command names, if neither that nor any other file that it names is there. */
export function missingProgramFile(command: readonly string[], cwd: string): string | undefined {
  const named = filesNamedBy(command.map(withSlashes));
  const needed = [...filesNamedBy(command), ...manifestsReadBy(command)];
  if (needed.some((file) => existsSync(path.resolve(cwd, file)))) return undefined;
  return named.find((file) => CODE.test(file) || LAB_ROLES.some(({ name }) => file.endsWith(name)));
}
