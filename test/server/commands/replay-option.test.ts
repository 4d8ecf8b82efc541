/** `check --replay` in both labs. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { readSavedGame } from '#server/commands/saved-games.ts';
import { LAB_ROLES } from '#shared/protocols/labs.ts';
import { checkIn, PATIENT } from '../../support/programs/cli.ts';
import { checkVariant } from '../../support/programs/raft-variants.ts';
import { PAXOS_ROLES, roleNamed } from '../../support/programs/roles.ts';
import { firstFailure, sampleOf } from '../../support/programs/subject.ts';
import { folderWith } from '../../support/programs/uploads.ts';

describe.each([
  ['acceptor', 'paxos.mjs', 'invents-vote', 'G6', (bug) => firstFailure('acceptor', sampleOf(bug))],
  ['raft', 'raft.mjs', 'commitsAtOnce', 'R8', async (bug) => (await checkVariant(bug)).failed],
])('check %s --replay', (name, file, bug, rule, failureOf) => {
  test('the suggested --replay command fails until the program is corrected, and gives no scores', async () => {
    const cwd = folderWith({});
    const program = ['--', process.execPath, path.resolve('test/support/programs', file)];
    const { stdout } = await checkIn(cwd, name, ...PATIENT, ...program, bug);
    const args = /^ {2}three-armies check (.* --replay \S+) -- /m.exec(stdout)[1].split(' ');
    expect(await checkIn(cwd, ...args, ...program, bug)).toMatchObject({
      code: 1,
      stdout: expect.stringContaining(`still fails.\n\nRule ${rule} is broken`),
      summary: { passed: false, rules: [rule], scores: null },
    });
    expect(await checkIn(cwd, ...args, ...program)).toMatchObject({
      code: 0,
      summary: { passed: true, games: 1, scores: null },
    });
    expect(await checkIn(cwd, ...args, '--gradescope=results.json', ...program)).toMatchObject({
      code: 2,
      summary: null,
    });
  });

  test('a game in which the program throws is also saved, and can be replayed', async () => {
    const sample = path.resolve('test/support/programs', file);
    const cwd = folderWith({
      'throws.mjs': `const parse = JSON.parse;
        JSON.parse = (line) => { if (/"type":"(accept|requestVote)"/.test(line)) throw new Error('Oops'); return parse(line); };
        process.argv[1] = ${JSON.stringify(sample)};
        await import(${JSON.stringify(pathToFileURL(sample))});`,
    });
    const run = (program, ...args) => checkIn(cwd, name, ...PATIENT, ...args, '--', process.execPath, program);
    const { code, stderr, summary } = await run('throws.mjs');
    expect([code, summary.record]).toEqual([2, null]);
    expect(stderr).toContain(`--replay ${path.basename(summary.errorRecord)}`);
    const replay = ['--replay', summary.errorRecord];
    expect(await run('throws.mjs', ...replay)).toMatchObject({ code: 2, stderr: expect.stringContaining('Oops') });
    expect(await run(sample, ...replay)).toMatchObject({ code: 0 });
  });

  test('a file is read as editors save it, and refused if it is damaged or for another role', async () => {
    const failed = await failureOf(bug);
    const text = roleNamed(name).save(failed, 'game', null);
    const load = (content, role = name) =>
      readSavedGame(path.join(folderWith({ game: content }), 'game'), roleNamed(role), LAB_ROLES);
    const windows = `\uFEFF${text.replaceAll('\n', '\r\n')}`;
    for (const content of [text, windows, Buffer.from(windows, 'utf16le')])
      expect(load(content).steps).toEqual(failed.steps);
    const damaged = ['', 'null', Buffer.from([0xff, 0x80, 1]), text.slice(0, 150), text.replace('"do":"', '"do":"x')];
    for (const content of [...damaged, readFileSync('package.json')])
      expect(() => load(content)).toThrow('it is damaged');
    expect(() => load(text, 'proposer')).toThrow(`saved by "check ${name}"`);
    expect(() => readSavedGame('absent', roleNamed(name), LAB_ROLES)).toThrow('no such file');
    expect(() => readSavedGame('.', roleNamed(name), LAB_ROLES)).toThrow('not a file');
  });
});

test.each(PAXOS_ROLES)('every kind of game of the %s can be saved and loaded', async (name) => {
  const role = roleNamed(name);
  const random = Array.from({ length: 30 }, (_, i) => role.randomGame(String(i), i));
  for (const game of [...role.scriptedGames().filter((_, i) => i % 20 === 0), ...random]) {
    const trial = await role.play(game.setup, sampleOf(''), game.steps);
    expect(role.load(role.save(trial, 'game', null))).toEqual({ setup: trial.setup, steps: trial.steps });
  }
});
