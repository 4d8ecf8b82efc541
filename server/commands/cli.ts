#!/usr/bin/env node
/** The `three-armies` executable. Commands are imported after the version check, because an old Node can't load them. */
import { homedir } from 'node:os';
import path from 'node:path';
import type { CliCommand } from './command.ts';
import { nodeVersionError } from '../system/node-version.mjs';

const trouble = nodeVersionError(process.versions.node);
if (trouble !== null) {
  console.error(trouble);
  process.exit(1);
}

const serve = async (): Promise<CliCommand> => (await import('./serve.ts')).serveCommand(() => import('../main.ts'));
const COMMANDS = new Map<string, () => Promise<CliCommand>>([
  ['serve', serve],
  ['judge', async () => (await import('./judge.ts')).judgeCommand],
  ['check', async () => (await import('./check.ts')).checkCommand],
  ['grade', async () => (await import('./grade.ts')).gradeCommand],
  ['play', async () => (await import('./play.ts')).playCommand],
  ['backup', async () => (await import('./backup.ts')).backupCommand],
  ['restore', async () => (await import('./backup.ts')).restoreCommand],
  ['recover', async () => (await import('./recover.ts')).recoverCommand],
  ['password', async () => (await import('./password.ts')).passwordCommand],
  ['site', async () => (await import('./site.ts')).siteCommand],
  ['starter', async () => (await import('./starter.ts')).starterCommand],
]);

const typed = process.argv.slice(2);
const args = typed[0] === 'help' ? [...typed.slice(1), '--help'] : typed;
const [first = '', ...rest] = args;
const named = COMMANDS.get(first);
const { runCommand } = await import('./command.ts');
await runCommand(await (named ?? serve)(), {
  name: named ? `three-armies ${first}` : 'three-armies',
  args: named ? rest : args,
  cwd: process.cwd(),
  // Outside the package, because npm deletes the package's folder on an upgrade.
  defaultData: path.join(homedir(), 'three-armies'),
  defaultSite: 'site',
});
