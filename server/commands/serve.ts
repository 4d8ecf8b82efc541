/** The default command. Each option sets an environment variable, which config.ts validates with all the others. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { packageRoot } from '../system/package-root.ts';
import { UsageError, type CliCommand } from './command.ts';

const options = {
  port: { type: 'string' },
  host: { type: 'string' },
  data: { type: 'string' },
  'public-url': { type: 'string' },
  version: { type: 'boolean' },
} as const;

/** `start` runs the server, once its settings are in the environment. */
export const serveCommand = (start: () => Promise<unknown>): CliCommand<typeof options> => ({
  usage: '[--port NUMBER] [--host ADDRESS] [--data FOLDER] [--public-url URL]',
  help: ({ defaultData }) => `Serves the game to this machine and its network.

Options:
  --port NUMBER     Port to listen on (default: 3000)
  --host ADDRESS    Address to listen on (default: all addresses)
  --data FOLDER     Folder that stores the games (default: ${defaultData})
  --public-url URL  Address for QR codes and links, if students come through a tunnel or a proxy
  --version         Show the version
  -h, --help        Show this help

Other commands, each with its own --help:
  three-armies judge FILE...    Judge game records
  three-armies starter python   Write starter files for the Paxos lab, or with "raft python" for Raft
  three-armies check ROLE ...   Test your own acceptor, proposer or Raft server
  three-armies grade FOLDER     Check a folder of submissions, and write their scores as CSV
  three-armies play ADDRESS ... Seat your own program in a live room
  three-armies backup FILE      Back up all games and classes
  three-armies restore FILE     Restore a backup
  three-armies recover CODE     Print a new instructor link for a class
  three-armies password         Print the password for starting a class
  three-armies lms ...          Register a learning management system, such as Moodle
  three-armies site [FOLDER]    Write the static site, which needs no server

Other settings are environment variables. See ${path.join(packageRoot(), 'docs', 'reference', 'configuration.md')}`,
  options,
  async run({ version, data, ...settings }, [operand], { defaultData, cwd }) {
    if (operand !== undefined) {
      throw new UsageError(`Unexpected argument "${operand}". The command comes first, and --help lists the commands.`);
    }
    if (version) {
      const manifest = readFileSync(path.join(packageRoot(), 'package.json'), 'utf8');
      return console.log((JSON.parse(manifest) as { version: string }).version);
    }
    for (const [name, value] of Object.entries(settings)) process.env[name.toUpperCase().replace('-', '_')] = value;
    // npm runs a script in the package's folder, which may not be the user's.
    if (data !== undefined)
      process.env['DATA'] = ['', ':memory:'].includes(data.trim()) ? data : path.resolve(cwd, data);
    process.env['DATA'] ??= defaultData;
    process.env['NODE_ENV'] ??= 'production';
    await start();
  },
});
