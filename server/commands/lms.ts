import { DAY_MS } from '#shared/class/base/calendar-day.ts';
import type { Config } from '../config.ts';
import { TOOL_PATH } from '../lms/names.ts';
import {
  isPlatform,
  registrationsIn,
  removeRegistration,
  storeRegistration,
  type PlatformStore,
  type Registration,
} from '../lms/platforms.ts';
import { namesBesideServer } from '../store/names-beside-server.ts';
import { databaseFileIn } from '../store/open-data-folder.ts';
import { hashToken, newToken, randomIds } from '../system/random-ids.ts';
import { utcMinute, wallTime } from '../system/system-clock.ts';
import { CommandError, dataFolder, printable, UsageError, type CliCommand } from './command.ts';
import { openExisting, readConfig, siteAt } from './server-data.ts';

const text = { type: 'string' } as const;
const options = {
  url: text,
  issuer: text,
  'client-id': text,
  deployment: text,
  'auth-url': text,
  'token-url': text,
  'keys-url': text,
  audience: text,
  data: text,
} as const;
type Values = { readonly [Name in keyof typeof options]?: string };

const INVITATION_DAYS = 7;

export const lmsCommand: CliCommand<typeof options> = {
  usage: '(invite ORIGIN... | add OPTIONS [ORIGIN...] | list | remove ID) [--url ADDRESS] [--data FOLDER]',
  help: ({ defaultData }) => `Registers a learning management system (LMS), such as Moodle, for LTI 1.3.

  invite ORIGIN...   Prints an address with which the LMS's administrator registers this server, once.
                     Name every origin that the LMS uses, such as https://moodle.example.edu
  add                Registers an LMS by hand, or changes the one with that issuer and client ID.
                     Name any origins that it uses besides those of its three URLs
  list               Lists the registrations and invitations, and the addresses that an LMS asks for
  remove ID          Removes one. Its courses can no longer open their classes

Run it with the server's settings. The server can keep running.

Options for add:
  --issuer ISSUER      The platform's ID
  --client-id ID       The client ID that it has given this tool
  --deployment IDS     The deployment's ID, or several with commas (default: any)
  --auth-url URL       Its authentication request URL
  --token-url URL      Its access token URL
  --keys-url URL       Its public keyset URL
  --audience AUDIENCE  Its OAuth 2 audience (default: the token URL)

Options:
  --url ADDRESS        The site's public address (default: PUBLIC_URL)
  --data FOLDER        Folder that stores the games (default: DATA if set, otherwise ${defaultData})
  -h, --help           Show this help`,
  options,
  async run(values, [name = '', ...operands], invocation) {
    const action = ACTIONS.get(name);
    if (action === undefined) throw new UsageError('Say what to do: invite, add, list or remove.');
    const config = readConfig();
    const { data } = values;
    const isInFolder = config.database === null || data !== undefined;
    const ifInUse = 'It is an older release. Upgrade it, and run this command again.';
    const store =
      (isInFolder ? namesBesideServer(databaseFileIn(dataFolder(data, invocation))) : null) ??
      (await openExisting(data, config, invocation, ifInUse)).store;
    try {
      console.log(await action(store, operands, values, config));
    } finally {
      await store.close();
    }
  },
};

/** Resolves to the text to print. */
type Action = (store: PlatformStore, operands: readonly string[], values: Values, config: Config) => Promise<string>;

const invite: Action = async (store, operands, { url }, config) => {
  if (operands.length === 0) throw new UsageError("Name the LMS's origin, such as https://moodle.example.edu.");
  const terms = { id: randomIds.code(), origins: originsOf(operands), site: publicSite(url, config) };
  const secret = newToken();
  await storeRegistration(store, { ...terms, secret: hashToken(secret), until: wallTime() + INVITATION_DAYS * DAY_MS });
  return `Give this address to the LMS's administrator. It works once, within ${INVITATION_DAYS} days:

  ${terms.site}${TOOL_PATH.register}/${secret}

In Moodle, they open Site administration > Plugins > Activity modules > External tool >
Manage tools, paste it as the Tool URL, and press Add LTI Advantage. They then activate the tool,
and in its settings set "Tool configuration usage" to show it in the activity chooser.`;
};

const add: Action = async (store, operands, values, config) => {
  const required = (name: keyof Values): string => {
    const value = values[name]?.trim() ?? '';
    if (value === '')
      throw new UsageError(`--${name} is missing. The LMS shows it once the tool has been added there.`);
    return value;
  };
  const issuer = required('issuer');
  const clientId = required('client-id');
  const urls = { authUrl: required('auth-url'), tokenUrl: required('token-url'), keysUrl: required('keys-url') };
  const origins = originsOf([...Object.values(urls), ...operands]);
  const deployments = values.deployment?.split(',').flatMap((one) => one.trim() || []) ?? [];
  const known = (await registrationsIn(store)).find(
    (one) => isPlatform(one) && one.issuer === issuer && one.clientId === clientId,
  );
  const terms = { id: known?.id ?? randomIds.code(), origins, site: publicSite(values.url, config) };
  const platform = { ...terms, issuer, clientId, deployments, ...urls, audience: values.audience ?? urls.tokenUrl };
  await storeRegistration(store, platform);
  return `${known ? 'Changed' : 'Registered'}:\n\n${describe(platform)}\n\n${addressesAt(terms.site)}`;
};

const list: Action = async (store, _, { url }, config) => {
  const all = await registrationsIn(store);
  const site =
    url === undefined && config.publicUrl === null ? (all[0]?.site ?? 'https://YOUR-SITE') : siteAt(url, config);
  return `${all.map(describe).join('\n\n') || 'No LMS is registered.'}\n\n${addressesAt(site)}`;
};

const remove: Action = async (store, [id = '']) => {
  const found = (await registrationsIn(store)).find((one) => one.id === id.toUpperCase());
  if (found === undefined) throw new CommandError(`There is no registration "${id}". To see their IDs, use list.`);
  await removeRegistration(store, found.id);
  return `Removed:\n\n${describe(found)}\n\nIts classes keep their students and marks.`;
};

const ACTIONS = new Map(Object.entries({ invite, add, list, remove }));

/** Launches and grades must not cross a network in the clear. */
function checkedUrl(address: string): URL {
  const url = URL.parse(address);
  const isLocal = /^(localhost|127(\.\d+){3}|\[::1\])$/.test(url?.hostname ?? '');
  if (url?.protocol === 'https:' || (url?.protocol === 'http:' && isLocal)) return url;
  throw new UsageError(`"${address}" must begin with https://. Only an address on this machine may use http://.`);
}

const originsOf = (addresses: readonly string[]): readonly string[] => [
  ...new Set(addresses.map((one) => checkedUrl(one).origin)),
];

function publicSite(url: string | undefined, config: Config): string {
  if (url === undefined && config.publicUrl === null)
    throw new UsageError("The LMS needs this site's public address. Set PUBLIC_URL, or give it with --url.");
  const site = siteAt(url, config);
  checkedUrl(site);
  return site;
}

function describe(one: Registration): string {
  const details = isPlatform(one)
    ? [one.issuer, `client ID ${one.clientId}, deployment ${one.deployments.join(', ') || '(any)'}`]
    : [`An invitation that ${one.until < wallTime() ? 'expired' : 'expires'} at ${utcMinute(one.until)} UTC`];
  return `  ${one.id}  ${[...details, `may contact ${one.origins.join(', ')}`].map(printable).join('\n          ')}`;
}

const addressesAt = (site: string): string => `To add this tool to an LMS by hand, give it these addresses:

  Tool URL and redirection URI  ${site}${TOOL_PATH.launch}
  Initiate login URL            ${site}${TOOL_PATH.login}
  Public keyset                 ${site}${TOOL_PATH.keys}`;
