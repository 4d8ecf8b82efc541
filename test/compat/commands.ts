import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import Papa from 'papaparse';
import type { CliCommand } from '#server/commands/command.ts';

/** The options of each `three-armies` command in the checkout at `root`. */
export async function commandsIn(root: string): Promise<Record<string, CliCommand['options']>> {
  const folder = path.join(root, 'server/commands');
  // Importing the executable would run it.
  const files = readdirSync(folder).filter((file) => file !== 'cli.ts');
  const modules = files.map((file) => import(pathToFileURL(path.join(folder, file)).href) as Promise<object>);
  const exported = (await Promise.all(modules)).flatMap(
    (module) => Object.entries(module) as [string, Partial<CliCommand>][],
  );
  // `serve` is made from a function that starts the server.
  const commands = exported.map(([name, one]) => (name === 'serveCommand' ? ['serve', one()] : [name, one]));
  // `backupCommand` is the command `backup`.
  return Object.fromEntries(
    commands.flatMap(([name, { options }]) => (options ? [[name.replace(/Command$/, ''), options]] : [])),
  );
}

/** The rows that `grade` writes for a program that crashes and for a missing one, without wording, seeds and paths. */
export function gradedIn(root: string, folder: string, options: readonly string[] = []): readonly object[] {
  for (const [file, text] of Object.entries({ 'ann/acceptor.js': 'process.exit(3);', 'bob/notes.txt': 'Sorry.' })) {
    const target = path.join(folder, 'submissions', file);
    mkdirSync(path.dirname(target), { recursive: true });
    writeFileSync(target, text);
  }
  const command = ['tools/run.mjs', 'tools/npm-script.ts', 'grade', 'submissions', ...options];
  execFileSync(process.execPath, command, { cwd: root, env: { ...process.env, INIT_CWD: folder }, stdio: 'pipe' });
  return Papa.parse<object>(readFileSync(path.join(folder, 'grades.csv'), 'utf8'), {
    header: true,
    skipEmptyLines: true,
    transform: (cell, column) => (/reason|remarks|seed|feedback|record/.test(String(column)) ? '' : cell),
  }).data;
}
