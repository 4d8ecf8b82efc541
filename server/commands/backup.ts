import path from 'node:path';
import * as store from '../store/backup.ts';
import { CommandError, dataFolder, UsageError, type CliCommand, type Invocation } from './command.ts';
import { databaseFileIn } from '../store/open-data-folder.ts';
import { breakSeal } from '../store/sqlite-seal.ts';

const options = { data: { type: 'string' } } as const;
const usage = 'FILE [--data FOLDER]';

const optionsHelp = ({ defaultData }: Invocation): string => `Options:
  --data FOLDER    Folder that stores the games (default: DATA if set, otherwise ${defaultData})
  -h, --help       Show this help`;

function fileOf([file, ...more]: readonly string[], { cwd }: Invocation): string {
  if (file === undefined || file === '' || more.length > 0) throw new UsageError('Name exactly one backup file.');
  return path.resolve(cwd, file);
}

/** The data folder. Throws if the games are in PostgreSQL, which has better tools of its own. `advice` names the one to run. */
function folderOf(option: string | undefined, invocation: Invocation, advice: string): string {
  if (option === undefined && process.env['DATABASE_URL']) {
    throw new CommandError(`DATABASE_URL is set, so the games are in PostgreSQL. ${advice}`);
  }
  return dataFolder(option, invocation);
}

/** A damaged game must not keep everything else from being backed up or restored, so this only warns. */
function warnOfDamage(file: string, folder: string): void {
  const damage = store.damageIn(file);
  if (damage === 'structure') {
    breakSeal(databaseFileIn(folder));
    throw new CommandError(
      `${file} can't be restored, because the database is damaged. Restart the server, which repairs it, and make another backup.`,
    );
  }
  const { correctable, lost } = damage;
  if (correctable.length > 0)
    console.error(`Warning: ${file} has damaged rows, which the server corrects, in: ${correctable.join(', ')}.`);
  if (lost.length > 0)
    console.error(
      `Warning: ${file} has rows that are damaged beyond repair, in: ${lost.join(', ')}. Keep your earlier backups.`,
    );
}

export const backupCommand: CliCommand<typeof options> = {
  usage,
  help: (invocation) => `Writes all games and classes to one new file. The server can keep running.
With PostgreSQL, use pg_dump instead.

${optionsHelp(invocation)}`,
  options,
  async run({ data }, operands, invocation) {
    const file = fileOf(operands, invocation);
    const advice = 'Back them up with: pg_dump --format=custom --file=FILE "$DATABASE_URL"';
    const folder = folderOf(data, invocation, advice);
    const error = await store.backUp(folder, file);
    if (error !== null) throw new CommandError(error);
    console.log(`Backed up ${folder} to ${file}.\nThe backup contains players' names, so store it securely.`);
    warnOfDamage(file, folder);
  },
};

export const restoreCommand: CliCommand<typeof options> = {
  usage,
  help: (invocation) => `Replaces all games and classes with those in a backup. Stop the server first.
The previous database stays in the folder under a new name. With PostgreSQL, use pg_restore instead.

${optionsHelp(invocation)}`,
  options,
  run({ data }, operands, invocation) {
    const file = fileOf(operands, invocation);
    const advice = 'Restore them with: pg_restore --clean --if-exists --dbname="$DATABASE_URL" FILE';
    const folder = folderOf(data, invocation, advice);
    const restored = store.restoreBackup(folder, file);
    if (typeof restored === 'string') throw new CommandError(restored);
    console.log(`Restored ${file} to ${folder}.`);
    if (restored.before !== null) {
      console.log(`The previous database is now ${restored.before}. Delete it when you no longer need it.`);
    }
    warnOfDamage(file, folder);
  },
};
