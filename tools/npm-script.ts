/** Runs a command of `three-armies` from source, as an npm script with a clone's defaults. */
import path from 'node:path';
import { runCommand, type CliCommand } from '#server/commands/command.ts';
import { COMMANDS } from '#server/commands/command-list.ts';
import { buildIfStale } from './build.ts';
import { ROOT } from './command.ts';

export const runAsScript = (script: string, command: CliCommand, args: readonly string[]): Promise<void> =>
  runCommand(command, {
    name: script === 'start' ? 'npm start --' : `npm run ${script} --`,
    args,
    // Scripts run in the package's folder. The first variable says where the user is, except under Bun, which uses the second.
    cwd: process.env['INIT_CWD'] ?? process.env['npm_config_local_prefix'] ?? process.cwd(),
    defaultData: path.join(ROOT, 'data'),
    defaultSite: path.join(ROOT, 'dist', 'site'),
  });

if (import.meta.filename === process.argv[1]) {
  const [script = '', ...args] = process.argv.slice(2);
  // `npm run check` is the contributors' own.
  const load = COMMANDS.get(script === 'check-program' ? 'check' : script);
  if (load === undefined) throw new Error(`There is no command for the script "${script}".`);
  if (script === 'site') await buildIfStale();
  // pnpm passes on the `--` that follows a script's name.
  await runAsScript(script, await load(), args[0] === '--' ? args.slice(1) : args);
}
