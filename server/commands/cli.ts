#!/usr/bin/env node
/** The `three-armies` executable. Commands are imported after the version check, because an old Node can't load them. */
import { homedir } from 'node:os';
import path from 'node:path';
import type { Command } from './command.ts';
import { nodeTrouble } from '../system/node-version.mjs';

const trouble = nodeTrouble(process.versions.node);
if (trouble !== null) {
  console.error(trouble);
  process.exit(1);
}

const serve = async (): Promise<Command> => (await import('./serve.ts')).serveCommand(() => import('../main.ts'));
const COMMANDS = new Map<string, () => Promise<Command>>([
  ['serve', serve],
  ['judge', async () => (await import('./judge.ts')).judge],
  ['check', async () => (await import('./check.ts')).check],
  ['grade', async () => (await import('./grade.ts')).grade],
  ['play', async () => (await import('./play.ts')).play],
  ['backup', async () => (await import('./backup.ts')).backup],
  ['restore', async () => (await import('./backup.ts')).restore],
  ['recover', async () => (await import('./recover.ts')).recover],
  ['site', async () => (await import('./site.ts')).site],
  ['starter', async () => (await import('./starter.ts')).starter],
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
