import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { runCommand } from '#server/commands/command.ts';
import { recoverCommand } from '#server/commands/recover.ts';
import { openDataFolder } from '#server/store/open-data-folder.ts';
import { openPostgres } from '#server/store/open-postgres.ts';
import { newToken } from '#server/system/random-ids.ts';
import { isInstalled } from '../../../tools/programs.ts';
import { PIN } from '../../support/by-name.ts';
import { eventually } from '../../support/eventually.ts';
import { LiveInstructor } from '../../support/live-class.ts';
import { startServer } from '../../support/live-server.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { newDatabase, sql } from '../../support/postgres.ts';
import { teamClass } from '../../support/team-class.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { accepted } from '../../support/term-class.ts';

const RELEASES = path.join(import.meta.dirname, '../../compat/releases');
const PASSPHRASE = 'correct horse battery';

afterEach(() => void vi.unstubAllEnvs());

/** The exit code, a space, and all that was printed. */
async function run(env, ...args: readonly string[]): Promise<string> {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  const lines: string[] = [];
  const spies = ['log', 'error'].map((to) => vi.spyOn(console, to).mockImplementation((line) => lines.push(line)));
  await runCommand(recoverCommand, {
    name: 'three-armies recover',
    args,
    cwd: '/',
    defaultData: '/nowhere',
    defaultSite: '',
  });
  const status = process.exitCode ?? 0;
  process.exitCode = undefined;
  for (const spy of spies) spy.mockRestore();
  return `${status} ${lines.join('\n')}`;
}

const tokenIn = (said: string): string => /^0 [^]*\/desk\/\w+#(\S+)/.exec(said)?.[1] ?? expect.fail(said);
const storeAt = ({ DATA, DATABASE_URL }) =>
  DATABASE_URL ? openPostgres(DATABASE_URL, console, { databaseMs: PATIENCE_MS }) : openDataFolder(DATA, console);

async function serve(env) {
  const server = await startServer({ store: await storeAt(env), shared: 'DATABASE_URL' in env });
  const tab = (code = '') => {
    const one = Object.assign(new LiveInstructor(server.origin, newToken().slice(0, 8)), { code });
    onTestFinished(() => one.close());
    return one;
  };
  let closing;
  const close = () => (closing ??= server.close());
  onTestFinished(close);
  return { tab, close };
}

const enterRoom = (tab, code: string, token: string) => tab.request('enter', { code, token, session: null, have: 0 });

test('only the new link opens the class and its rooms, and marks, students and colleagues stay', async () => {
  const env = { DATA: temporaryFolder(), BASE: '/paxos/' };
  const { term, owner, room, tokens, invite } = await teamClass(await storeAt(env));
  const { code } = term;
  await term.teach({ type: 'name-class', name: 'CS 425' });
  const colleague = (await invite('Cy', 'co-instructor')).token;
  const old = owner.token;
  const added = newToken();
  accepted(await owner.request('passphrase', { passphrase: PASSPHRASE }));
  accepted(await owner.request('recover', { code, passphrase: PASSPHRASE, token: added }));
  const marks = await term.table();
  const link = await term.linkOf('r1');
  expect(await run(env, code)).toMatch(/^1 A Three Armies server is using .*process \d+.*\nStop it/);

  let fresh = '';
  const restarted = term.restart(async () => {
    expect(await run(env, '--list')).toMatch(new RegExp(`^0 Code .*\\n${code} +\\d{4}-[\\d :-]+ 2  CS 425$`));
    expect(await run(env, room)).toBe(`1 ${room} is a room of class ${code}. Give that code instead.`);
    expect(await run(env, '222222')).toMatch(/^1 There is no class 222222 in .* three-armies recover --list$/);
    const pasted = await run(env, `https://example.edu/paxos/class/${code}`);
    expect(pasted).toContain(`http://localhost:3000/paxos/desk/${code}#`);
    const said = await run(env, code.slice(0, 3).toLowerCase(), code.slice(3), '--url', 'https://example.edu/');
    expect(said).toContain(`(CS 425):\n\n  https://example.edu/paxos/desk/${code}#`);
    expect(said).toContain('Colleagues keep their own links (this class has 1)');
    fresh = tokenIn(said);
    return storeAt(env);
  });
  // The restarted instructor presents the old link.
  await expect(restarted).rejects.toThrow('bad-token');
  accepted(await term.instructor.enterClass(fresh));

  for (const token of [old, added]) {
    expect(await enterRoom(term.phone, room, token)).toMatchObject({ code: 'bad-token' });
    expect(await term.phone.enterClass(code, token)).toMatchObject({ code: 'bad-token' });
  }
  const guess = { code, passphrase: PASSPHRASE, token: newToken() };
  expect(await term.phone.request('recover', guess)).toMatchObject({ code: 'wrong-passphrase' });
  expect((await term.desk()).recoverable).toBe(false);
  expect([await term.table(), await term.linkOf('r1')]).toEqual([marks, link]);
  for (const token of [fresh, colleague, ...tokens]) {
    accepted(await term.phone.enterClass(code, token));
    accepted(await enterRoom(term.phone, room, token));
  }
});

test.runIf(isInstalled('PostgreSQL'))(
  'running servers close the old link’s pages of the class and its rooms',
  async () => {
    const env = { DATABASE_URL: await newDatabase() };
    const server = await serve(env);
    const owner = server.tab();
    const inRoom = server.tab();
    const code = await owner.openClass();
    accepted(await server.tab().request('attend', { code, name: 'Ada', token: newToken(), newPin: PIN }));
    accepted(await owner.teach({ type: 'seat', all: true }));
    await owner.until(() => owner.desk.rooms.length > 0, 'a room');
    const [room] = owner.desk.rooms;
    accepted(await enterRoom(inRoom, room, owner.token));

    const token = tokenIn(await run(env, code));
    await eventually(() => !owner.socket.connected && !inRoom.socket.connected, 'both pages to be closed');
    const again = server.tab(code);
    expect(await enterRoom(again, room, owner.token)).toMatchObject({ code: 'bad-token' });
    expect(await again.enterClass(owner.token)).toMatchObject({ code: 'bad-token' });
    accepted(await again.enterClass(token));
    accepted(await enterRoom(again, room, token));
  },
);

describe.each(readdirSync(RELEASES))('the data of release %s', (release) => {
  async function recoverAll(env): Promise<void> {
    const listed = await run(env, '--list');
    expect(listed).not.toContain('?');
    const tokens = new Map<string, string>();
    for (const [code] of listed.matchAll(/^\w{6}(?= )/gm)) tokens.set(code, tokenIn(await run(env, code)));
    expect(tokens.size).toBeGreaterThan(0);
    const server = await serve(env);
    for (const [code, token] of tokens)
      expect(await server.tab(code).enterClass(token)).toMatchObject({ class: { role: 'instructor' } });
  }

  test('is recovered in SQLite', async () => {
    const DATA = temporaryFolder();
    cpSync(path.join(RELEASES, release, 'sqlite'), DATA, { recursive: true });
    await recoverAll({ DATA });
  });

  const dump = path.join(RELEASES, release, 'postgres.sql');
  // The first release had no PostgreSQL.
  if (!existsSync(dump)) return;
  test.runIf(isInstalled('PostgreSQL'))('is recovered in PostgreSQL', async () => {
    const DATABASE_URL = await newDatabase();
    await sql(DATABASE_URL, readFileSync(dump, 'utf8'));
    await recoverAll({ DATABASE_URL });
  });
});

test('a standalone room’s code is refused as not being a class’s', async () => {
  const env = { DATA: temporaryFolder() };
  const server = await serve(env);
  const { code } = accepted(await server.tab().request('open', { name: 'Ada' }));
  await server.close();
  expect(await run(env, code)).toMatch(/^1 \w+ is the code of a room, not of a class\./);
  expect(await run(env, '--list')).toMatch(/^0 There are no classes in /);
});

test.each([
  [[], /^2 Give the class's code\. To find it, use --list\./],
  [['CS', '425', 'spring', 'term'], /^2 "CS 425 spring term" is not a class code/],
  [['K7Q4MX', '--list'], /^2 Give either/],
  [['K7Q4MX', '--url', 'example.edu'], /^2 --url needs an address/],
  [['K7Q4MX'], /^1 There is no database in /],
  [['--list'], /^1 There is no database in /],
])('the arguments %j are refused, and no data folder is created', async (args, said) => {
  const DATA = path.join(temporaryFolder(), 'data');
  expect(await run({ DATA }, ...args)).toMatch(said);
  expect(existsSync(DATA)).toBe(false);
});

test.runIf(isInstalled('PostgreSQL'))(
  'a PostgreSQL database that no server has used is refused, and gets no tables',
  async () => {
    const DATABASE_URL = await newDatabase();
    expect(await run({ DATABASE_URL }, 'K7Q4MX')).toMatch(
      /^1 Cannot open the database .*\nNo Three Armies server has used/,
    );
    await expect(sql(DATABASE_URL, 'DROP SCHEMA three_armies')).rejects.toThrow('does not exist');
  },
);
