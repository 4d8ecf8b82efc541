#!/usr/bin/env node
/** The `three-armies` executable. Commands are imported after the version check, because an old Node can't load them. */
import { homedir } from 'node:os';
import path from 'node:path';
import { COMMANDS, serve } from './command-list.ts';
import { nodeVersionError } from '../system/node-version.mjs';

const trouble = nodeVersionError(process.versions.node);
if (trouble !== null) {
  console.error(trouble);
  process.exit(1);
}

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
