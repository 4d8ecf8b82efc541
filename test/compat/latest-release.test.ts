/** A program or script that follows the latest release's manual keeps working. See README.md in this folder. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { configFrom } from '#server/config.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { areasOf } from '#shared/learning/lab/role.ts';
import { LAB_ROLES } from '#shared/protocols/labs.ts';
import { startServer } from '../support/live-server.ts';
import { SANDBOX_IF_POSSIBLE } from '../support/programs/sandbox.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { commandsIn, gradedIn } from './commands.ts';
import { FIRST_VISIT } from './driver.ts';
import { unexplained } from './known-differences.ts';
import { CAMPUS_VARIABLES, startProvider } from './provider.ts';
import { differences, replay } from './replay.ts';
import { kindOf, readReleases, readVisit } from './transcript.ts';
import { firstVisitUpgrade } from './upgrade-steps.ts';

const ROOT = path.join(import.meta.dirname, '../..');
const [release] = readReleases().slice(-1);

describe(`release ${release.number}`, () => {
  const firstVisit = readVisit(release, 'first-visit');

  test('its requests still get the same answers and frames', async () => {
    const { wireVersion } = release;
    const replayed = await replay(release, firstVisit, {
      store: memoryStore,
      start: FIRST_VISIT,
      wireVersion,
      upgrade: firstVisitUpgrade(),
    });
    expect(unexplained(release.number, 'wire', replayed.differences)).toEqual([]);
  });

  test('its transcript covers every request and command that it offered', () => {
    const accepted = firstVisit.filter(({ answer }) => (answer as { ok?: boolean } | undefined)?.ok);
    const covered = accepted.map(kindOf);
    expect(release.requests.filter((kind) => !covered.includes(kind))).toEqual([]);
  });

  test('its page addresses are still served', async () => {
    const page = temporaryFolder();
    for (const file of ['index.html', 'page.html', '404.html']) writeFileSync(path.join(page, file), '<html></html>');
    const provider = await startProvider();
    const server = await startServer({ page, signIn: configFrom(CAMPUS_VARIABLES, '.').signIn });
    onTestFinished(async () => {
      await server.close();
      provider.close();
    });
    expect(release.pages).toContain('/room/:code');
    // Campuses have registered the redirect URI with their providers.
    const registered = new URL(CAMPUS_VARIABLES.OIDC_REDIRECT_URI).pathname;
    for (const address of [...release.pages, registered]) {
      const response = await fetch(server.origin + address.replaceAll(/:\w+/g, '234567'), { method: 'HEAD' });
      expect.soft(response.status, address).toBe(200);
      if (address === '/embed') expect([...response.headers].join()).not.toMatch(/x-frame-options|frame-ancestors/);
    }
  });

  test('its environment variables are still read and accepted', () => {
    const unread = new Set(Object.keys(release.variables));
    const get = (variables: NodeJS.ProcessEnv, variable: string) => {
      unread.delete(variable);
      return variables[variable];
    };
    const { signIn } = configFrom(new Proxy({ ...release.variables }, { get }), '.');
    expect([...unread]).toEqual([]);
    // A fault in the settings of campus sign-in is a message, and isn't thrown.
    expect(signIn?.provider).not.toBeTypeOf('string');
  });

  test('each of its LIMITS keys still takes effect', () => {
    for (const key of Object.keys(release.limits)) {
      const { limits } = configFrom({ LIMITS: JSON.stringify({ [key]: 3 }) }, '.');
      expect(limits[key], key).toBe(3);
    }
  });

  test('its npm scripts and benchmarks still exist', () => {
    const { scripts } = JSON.parse(readFileSync(path.join(ROOT, 'package.json'), 'utf8')) as { scripts: object };
    expect(release.scripts.filter((script) => !(script in scripts))).toEqual([]);
    expect(release.benchmarks.filter((bench) => !existsSync(path.join(ROOT, 'tools/bench', `${bench}.ts`)))).toEqual(
      [],
    );
  });

  test('its commands and their options still exist', async () => {
    expect(differences(release.commands, await commandsIn(ROOT), 'commands')).toEqual([]);
  });

  test('the lab’s “check” command still has each of its stages', () => {
    for (const [role, stages] of Object.entries(release.stages)) {
      const todays = LAB_ROLES.filter((one) => one.name === role).flatMap(areasOf);
      expect(todays, role).toEqual(expect.arrayContaining(stages));
    }
  });

  test('the lab’s “grade” command writes the same columns, scores and statuses', () => {
    expect(differences(release.graded, gradedIn(ROOT, temporaryFolder(), SANDBOX_IF_POSSIBLE), 'graded')).toEqual([]);
  });

  for (const [args, printed] of Object.entries(release.explored)) {
    test(`the command “explore ${args}” prints the same game`, () => {
      const command = ['tools/run.mjs', 'tools/explore.ts', ...args.split(' ')];
      expect(execFileSync(process.execPath, command, { cwd: ROOT, encoding: 'utf8', stdio: 'pipe' })).toBe(printed);
    });
  }
});

test('the comparison allows new fields, but no missing field, changed value or extra item', () => {
  const recorded = { name: 'Ada', seats: ['P1'], game: { over: null } };
  const paths = (actual: object) => differences(recorded, actual, 'view').map(({ at }) => at);
  expect(paths({ ...recorded, game: { over: null, speed: 1 } })).toEqual([]);
  expect(paths({ name: 'Bo', seats: ['P1', 'A1'], game: {} })).toEqual([
    'view.name',
    'view.seats.length',
    'view.game.over',
  ]);
});
