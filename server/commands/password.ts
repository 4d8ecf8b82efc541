import type { Config } from '../config.ts';
import { databaseFileIn } from '../store/open-data-folder.ts';
import { passwordInFile, storedPassword } from '../store/server-password.ts';
import { CommandError, dataFolder, UsageError, type CliCommand, type Invocation } from './command.ts';
import { openExisting, readConfig } from './server-data.ts';
import { makesOwnPassword } from '../socket/class-password.ts';

const options = { data: { type: 'string' } } as const;

export const passwordCommand: CliCommand<typeof options> = {
  usage: '[--data FOLDER]',
  help: ({ defaultData }) => `Prints the server password, which instructors need to start a class from outside.
It is CLASS_PASSWORD if that is set, and otherwise one that the server has made and stored.

Run it with the server's settings. The server can keep running.

Options:
  --data FOLDER    Folder that stores the games (default: DATA if set, otherwise ${defaultData})
  -h, --help       Show this help`,
  options,
  async run({ data }, [operand], invocation) {
    if (operand !== undefined)
      throw new UsageError(`Unexpected argument "${operand}". To choose a password, set CLASS_PASSWORD.`);
    const config = readConfig();
    if (config.classPassword === null && !makesOwnPassword(config))
      throw new CommandError('This server has no password, because OIDC_INSTRUCTORS says who may start a class.');
    console.log(config.classPassword ?? (await ownPassword(data, config, invocation)));
  },
};

async function ownPassword(data: string | undefined, config: Config, invocation: Invocation): Promise<string> {
  const isInFolder = config.database === null || data !== undefined;
  const found = isInFolder ? passwordInFile(databaseFileIn(dataFolder(data, invocation))) : null;
  if (found !== null) return found;
  const ifInUse =
    'It has made no password. It may have CLASS_PASSWORD or OIDC_INSTRUCTORS set, or be older than 0.11.0.';
  const { store } = await openExisting(data, config, invocation, ifInUse);
  try {
    return await storedPassword(store);
  } finally {
    await store.close();
  }
}
