import { readdirSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Command } from '../../server/commands/command.ts';

/** The options of each `three-armies` command in the checkout at `root`. */
export async function commandsIn(root: string): Promise<Record<string, Command['options']>> {
  const folder = path.join(root, 'server/commands');
  // Importing the executable would run it.
  const files = readdirSync(folder).filter((file) => file !== 'cli.ts');
  const modules = files.map((file) => import(pathToFileURL(path.join(folder, file)).href) as Promise<object>);
  const exported = (await Promise.all(modules)).flatMap(
    (module) => Object.entries(module) as [string, Partial<Command>][],
  );
  return Object.fromEntries(exported.flatMap(([name, { options }]) => (options ? [[name, options]] : [])));
}
