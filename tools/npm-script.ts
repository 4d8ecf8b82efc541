/** Runs a command of `three-armies` from source, as an npm script with a clone's defaults. */
import path from 'node:path';
import { runCommand, type CliCommand } from '../server/commands/command.ts';
import { ROOT } from './command.ts';

export const runAsScript = (script: string, command: CliCommand): Promise<void> =>
  runCommand(command, {
    name: script === 'start' ? 'npm start --' : `npm run ${script} --`,
    args: process.argv.slice(2),
    // Scripts run in the package's folder. The first variable says where the user is, except under Bun, which uses the second.
    cwd: process.env['INIT_CWD'] ?? process.env['npm_config_local_prefix'] ?? process.cwd(),
    defaultData: path.join(ROOT, 'data'),
    defaultSite: path.join(ROOT, 'dist', 'site'),
  });
