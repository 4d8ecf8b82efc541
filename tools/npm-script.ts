/** Runs a command of `three-armies` from source, as an npm script with a clone's defaults. */
import path from 'node:path';
import { runCommand, type CliCommand } from '../server/commands/command.ts';
import { ROOT } from './command.ts';

export const runAsScript = (script: string, command: CliCommand): Promise<void> =>
  runCommand(command, {
    name: script === 'start' ? 'npm start --' : `npm run ${script} --`,
    args: process.argv.slice(2),
    // npm runs scripts in the package's folder, and says here where the user is.
    cwd: process.env['INIT_CWD'] ?? process.cwd(),
    defaultData: path.join(ROOT, 'data'),
    defaultSite: path.join(ROOT, 'dist', 'site'),
  });
