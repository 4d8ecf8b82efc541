#!/usr/bin/env node
/** The `three-armies` command. Each option sets an environment variable, and is validated with the other variables. */
import { readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
// No named imports: an old Node lacks some of them, and must still reach the version check.
import util from 'node:util';
import { nodeTrouble } from './system/node-version.mjs';
import { packageRoot } from './system/package-root.ts';

/** The data folder is outside the package, because npm deletes files there. */
const DATA = path.join(homedir(), 'three-armies');

const HELP = `three-armies serves the game to this machine and to its network.

  --port NUMBER    where it listens; 3000 if left out
  --host ADDRESS   the only address that it listens on; all of this machine if left out
  --data FOLDER    where the games are kept; ${DATA} if left out
  --help           says this
  --version        says which version it is

Further settings are variables of the environment. README.md in the package has them.`;

const VARIABLES: Readonly<Record<string, string>> = { port: 'PORT', host: 'HOST', data: 'DATA' };

function end(code: number, text: string): never {
  (code === 0 ? console.log : console.error)(text);
  process.exit(code);
}

function version(): string {
  return (JSON.parse(readFileSync(path.join(packageRoot(), 'package.json'), 'utf8')) as { version: string }).version;
}

const trouble = nodeTrouble(process.versions.node);
if (trouble !== null) end(1, trouble);

const { tokens } = util.parseArgs({
  options: { port: { type: 'string' }, host: { type: 'string' }, data: { type: 'string' } },
  strict: false,
  tokens: true,
});
for (const token of tokens) {
  if (token.kind === 'option' && token.name === 'help') end(0, HELP);
  if (token.kind === 'option' && token.name === 'version') end(0, version());
  const variable = token.kind === 'option' ? VARIABLES[token.name] : undefined;
  if (token.kind !== 'option' || variable === undefined) {
    end(2, `There is no option "${process.argv[token.index + 2]}".\n\n${HELP}`);
  }
  if (token.value === undefined) end(2, `${token.rawName} needs a value.\n\n${HELP}`);
  process.env[variable] = token.value;
}

process.env['DATA'] ??= DATA;
process.env['NODE_ENV'] ??= 'production';
await import('./main.ts');
