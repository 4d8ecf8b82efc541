import { DamagedStream } from '#shared/host/base/store.ts';
import {
  listClasses,
  readRoom,
  recoverClass,
  summariseClass,
  type StoredClassSummary,
} from '#shared/host/class/whole/recovery.ts';
import type { ReadingDeps } from '#shared/host/class/whole/snapshots.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { findJoinCode } from '#shared/wire/altered-links.ts';
import { hashToken, newToken } from '../system/random-ids.ts';
import { systemClock, utcMinute } from '../system/system-clock.ts';
import { CommandError, printable, UsageError, type CliCommand, type Invocation } from './command.ts';
import { openExisting, readConfig, siteAt } from './server-data.ts';

const options = { list: { type: 'boolean' }, url: { type: 'string' }, data: { type: 'string' } } as const;

export const recoverCommand: CliCommand<typeof options> = {
  usage: '(CODE [--url ADDRESS] | --list) [--data FOLDER]',
  help: ({ defaultData }) => `Prints a new instructor link for a class. The old link and the passphrase stop working.
Marks, students' links and colleagues' links stay as they are.

Run it with the server's settings. With SQLite, stop the server first. With PostgreSQL
(DATABASE_URL), the servers can keep running.

Options:
  --list           List the classes, to find a code
  --url ADDRESS    The site's public address, such as https://example.edu/paxos
                   (default: PUBLIC_URL, or else http://localhost with PORT and BASE)
  --data FOLDER    Folder that stores the games (default: DATA if set, otherwise ${defaultData})
  -h, --help       Show this help`,
  options,
  async run({ list, url, data }, operands, invocation) {
    const code = codeIn(operands, list === true);
    const config = readConfig();
    const site = siteAt(url, config);
    const ifInUse = 'Stop it, run this command again, and then start it.';
    const { store, location } = await openExisting(data, config, invocation, ifInUse);
    const deps = { store, protocols: ALL_PROTOCOLS, clock: systemClock };
    try {
      if (code === null) return console.log(table(await listClasses(deps), location));
      const { details } = await findClass(deps, code, location, invocation);
      const token = newToken();
      if (!(await recoverClass(deps, code, hashToken(token))))
        throw new CommandError(`Class ${code} has been deleted.`);
      const notes = [
        url === undefined &&
          config.publicUrl === null &&
          `Replace ${site} with your site's public address, including any path (BASE).`,
        url !== undefined &&
          new URL(site).pathname === '/' &&
          'If the site is served under a path (BASE), put that path before /desk.',
        'The link gives full control of the class, so send it only to its instructor.',
        "The old link and the passphrase no longer work, and the instructor's devices are signed out.",
        config.signIn !== undefined && "The instructor's campus account is untied, and can be tied again.",
        details?.accounts.length &&
          `Untied from ${printable(details.accounts.join(', '))}. The instructor can tie their campus account again.`,
        `Marks and students' links are unchanged. Colleagues keep their own links (this class has ${details?.colleagues || 'none'}).`,
        'On the Settings tab, the instructor can set a new passphrase and review the teaching team.',
      ];
      const named = details?.name ? `${code} (${printable(details.name)})` : code;
      console.log(`New instructor link for class ${named}:\n\n  ${site}/desk/${code}#${token}\n`);
      console.log(notes.filter(Boolean).join('\n'));
    } finally {
      await store.close();
    }
  },
};

/** The class code, or null with --list. A code that is typed in two halves arrives as two arguments. */
function codeIn(operands: readonly string[], isList: boolean): string | null {
  const typed = operands.join(' ');
  if (isList && typed !== '') throw new UsageError('Give either a class code or --list, not both.');
  if (isList) return null;
  if (typed === '') throw new UsageError("Give the class's code. To find it, use --list.");
  const code = findJoinCode(typed);
  if (code === null) throw new UsageError(`"${typed}" is not a class code, such as K7Q4MX. To find it, use --list.`);
  return code;
}

async function findClass(
  deps: ReadingDeps,
  code: string,
  location: string,
  { name }: Invocation,
): Promise<StoredClassSummary> {
  const summary = await summariseClass(deps, code).catch((error: unknown) => {
    const advice = error instanceof DamagedStream ? '\nRestore a backup, and try again.' : '';
    throw new CommandError(`Class ${code} can't be read: ${(error as Error).message}${advice}`);
  });
  if (summary !== null) return summary;
  const room = await readRoom(deps, code).catch(() => null);
  if (room?.state.class)
    throw new CommandError(`${code} is a room of class ${room.state.class}. Give that code instead.`);
  const fault =
    room === null ? `There is no class ${code} in ${location}.` : `${code} is the code of a room, not of a class.`;
  throw new CommandError(`${fault} To see the classes, run: ${name} --list`);
}

function table(classes: readonly StoredClassSummary[], location: string): string {
  if (classes.length === 0) return `There are no classes in ${location}.`;
  const rows = classes.map(({ code, lastUsed, details }) => [
    code,
    lastUsed === null ? '?' : utcMinute(lastUsed),
    String(details?.students ?? '?'),
    details === null
      ? "(can't be read)"
      : printable([details.name ?? '(no name)', ...details.accounts.map((one) => `<${one}>`)].join(' ')),
  ]);
  return [['Code', 'Last used (UTC)', 'Students', 'Name'], ...rows]
    .map(([code = '', used = '', size = '', name]) => `${code.padEnd(8)}${used.padEnd(18)}${size.padStart(8)}  ${name}`)
    .join('\n');
}
