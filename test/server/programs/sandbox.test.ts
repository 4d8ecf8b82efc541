/** What a submission can reach while `grade` runs it. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { isInstalled } from '../../../tools/programs.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { PATIENT, start } from '../../support/programs/cli.ts';
import { gradedAt } from '../../support/programs/graded.ts';
import { folderWith } from '../../support/programs/uploads.ts';

const shell = (script) => `#!/bin/sh\n${script}\n`;

/** Submits a script as Eve's acceptor. What it prints ends up in her feedback. */
const submit = (home, script) =>
  writeFileSync(path.join(home, 'in/eve/acceptor.sh'), shell(`{ ${script}\n} >&2 2>/dev/null; echo Finished >&2`));

/** The lines that Eve's acceptor has printed. */
const printedIn = ({ eve }) => eve.feedback.split('ends with:\n')[1].trim().split(/\n +/);

function commandLines() {
  const lineOf = (pid) => {
    try {
      return readFileSync(`/proc/${pid}/cmdline`, 'utf8');
    } catch {
      return '';
    }
  };
  return readdirSync('/proc').map(lineOf);
}

describe.runIf(isInstalled('a working bubblewrap'))('in the sandbox', () => {
  test("a submission reads its own files, but neither a classmate's nor the grader's", async () => {
    const home = folderWith({ 'in/ann/notes.txt': 'ann\n', 'in/eve/notes.txt': 'eve\n', 'key.txt': 'key\n' });
    submit(home, `cat notes.txt ${home}/in/ann/notes.txt ~/key.txt ~/grades.csv "${import.meta.filename}"; ls ../..`);
    expect(printedIn(await gradedAt(home))).toEqual(['eve', expect.stringMatching(/^run-/), 'Finished']);
  });

  test("a submission sees neither the grader's variables nor its processes, and has no privileges", async () => {
    const home = folderWith({ 'in/eve/': '' });
    const search = `cat /proc/*/environ /proc/*/cmdline | grep -ac -e 'hunter[2]' -e '--per-lin[e]'`;
    submit(home, `${search}; grep CapEff /proc/self/status; test -w /proc/sys/kernel/core_pattern && echo Writable`);
    const graded = await gradedAt(home, [], { TOKEN: 'hunter2' });
    expect(printedIn(graded)).toEqual(['0', expect.stringMatching(/^CapEff:\s+0+$/), 'Finished']);
  });

  test("a submission has the machine's public settings read-only, but not the private ones or the list of users", async () => {
    const home = folderWith({ 'in/eve/': '' });
    const findPrivate = 'find /etc -type f ! -perm -o=r';
    submit(home, `cksum /etc/profile; ${findPrivate}; test -w /etc && echo Writable; cut -d: -f1 /etc/passwd`);
    const profile = execFileSync('cksum', ['/etc/profile'], { encoding: 'utf8' }).trim();
    expect(printedIn(await gradedAt(home))).toEqual([profile, 'student', 'Finished']);
  });

  test('a correct program that looks up its user and its host, and serves itself on localhost, gets full marks', async () => {
    const program = `import assert from 'node:assert';
      import { execFileSync } from 'node:child_process';
      import { lookup } from 'node:dns/promises';
      import { once } from 'node:events';
      import { connect, createServer } from 'node:net';
      import { homedir, hostname, userInfo } from 'node:os';
      const { username, homedir: home } = userInfo();
      assert.deepEqual([process.env.USER, process.env.LOGNAME, homedir()], [username, username, home]);
      execFileSync('id', ['--group', '--name']);
      await lookup(hostname());
      const server = createServer((socket) => socket.end()).listen(0, 'localhost');
      await once(server, 'listening');
      await once(connect(server.address().port, 'localhost').resume(), 'close');
      server.close();
      await import('./solution.mjs');`;
    const solution = readFileSync(path.join(import.meta.dirname, '../../support/programs/javascript/acceptor.mjs'));
    const home = folderWith({ 'in/ann/acceptor.mjs': program, 'in/ann/solution.mjs': solution });
    expect((await gradedAt(home)).ann).toMatchObject({ total: '5', reason: '' });
  });

  test("a build command writes to its copy, but not to the grader's files", async () => {
    const home = folderWith({ 'in/eve/': '', 'key.txt': 'key' });
    submit(home, 'cat built');
    const build = `echo Built > built; for f in key.txt new.txt in/eve/new.txt; do echo x > ~/$f; done 2>/dev/null`;
    expect(printedIn(await gradedAt(home, ['--acceptor', `${build}; sh acceptor.sh`]))).toEqual(['Built', 'Finished']);
    expect(readFileSync(path.join(home, 'key.txt'), 'utf8')).toBe('key');
    expect(['new.txt', 'in/eve/new.txt'].filter((file) => existsSync(path.join(home, file)))).toEqual([]);
  });

  test("a submission can't connect to a server on the grader's machine", async () => {
    const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const connect = `require('net').connect(${server.address().port}, '127.0.0.1')`;
    const home = folderWith({ 'in/eve/acceptor.cjs': `${connect}.on('connect', () => process.exit(7))` });
    expect((await gradedAt(home)).eve.feedback).toContain('ECONNREFUSED');
  });

  test('a link that a program plants does not make the check write outside the copy', async () => {
    const home = folderWith({ 'in/eve/lab/acceptor.sh': '', 'private/': '' });
    const plant = `cd ..; mv lab moved; ln -s ${home}/private lab`;
    writeFileSync(path.join(home, 'in/eve/lab/acceptor.sh'), shell(`${plant}; while read _; do echo {}; done`));
    await gradedAt(home);
    expect(readdirSync(path.join(home, 'private'))).toEqual([]);
  });

  test("an interpreter in the grader's home folder runs, and what lies around it stays hidden", async () => {
    const secrets = ['bin/backup', 'lib/key', 'tools/ruby/credentials'];
    const home = folderWith({
      ...Object.fromEntries(secrets.map((file) => [file, 'secret\n'])),
      'tools/ruby/bin/ruby': shell('cat "$(dirname "$(readlink -f "$0")")/../lib/library"'),
      'tools/ruby/lib/library': 'Library\n',
      'in/eve/': '',
    });
    chmodSync(path.join(home, 'tools/ruby/bin/ruby'), 0o755);
    symlinkSync('../tools/ruby/bin/ruby', path.join(home, 'bin/ruby'));
    submit(home, `ruby; cd; cat ${secrets.join(' ')}`);
    const graded = await gradedAt(home, [], { PATH: `${home}/bin:${home}:${process.env.PATH}` });
    expect(printedIn(graded)).toEqual(['Library', 'Finished']);
  });

  test('a full path in the command is shown read-only, unless it holds the submissions', async () => {
    const home = folderWith({ 'in/eve/': '', 'course files/library': 'Library\n', 'key.txt': 'key\n' });
    submit(home, 'echo Changed > "$1/library"; cat "$1/library" "$2/key.txt"');
    const graded = await gradedAt(home, ['--', 'sh', 'acceptor.sh', `${home}/course files`, home]);
    expect(printedIn(graded)).toEqual(['Library', 'Finished']);
  });

  test('a tool that is missing or hidden leaves the submission ungraded, and the reason says which', async () => {
    const home = folderWith({
      'bin/ruby0x': shell(''),
      'in/ann/acceptor.sh': shell('exec ruby0x'),
      'in/bo/acceptor': '#!/opt/none/ruby\n',
    });
    chmodSync(path.join(home, 'bin/ruby0x'), 0o755);
    expect(await gradedAt(home, [], { PATH: `${home}/bin:${process.env.PATH}` })).toMatchObject({
      ann: { total: '', reason: expect.stringMatching(/^ruby0x is installed, but the sandbox hides it/) },
      bo: { total: '', reason: expect.stringMatching(/^\/opt\/none\/ruby is not installed/) },
    });
  });

  test('a crash is reported by the name of its signal', async () => {
    const home = folderWith({ 'in/eve/acceptor.sh': shell('kill -SEGV $$') });
    expect((await gradedAt(home)).eve.reason).toContain('was ended by SIGSEGV');
  });

  test('Ctrl+C ends even a process that has left its session and dropped its variables', async () => {
    const seconds = `600.${process.pid}`;
    const cwd = folderWith({ 'in/eve/acceptor.sh': shell(`setsid env -i sleep ${seconds} & wait`) });
    const isRunning = () => commandLines().includes(`sleep\0${seconds}\0`);
    const { child, ended } = start(cwd, 'grade', 'acceptor', 'in', ...PATIENT);
    await expect.poll(isRunning, { timeout: PATIENCE_MS }).toBe(true);
    child.kill('SIGINT');
    await ended;
    await expect.poll(isRunning, { timeout: PATIENCE_MS }).toBe(false);
  });
});

test
  .runIf(process.platform === 'linux')
  .each([
    ['is missing', {}, /bubblewrap is not installed/],
    [
      'fails',
      { 'bin/bwrap': shell('echo No permission >&2; exit 1') },
      /doesn't work on this machine \(No permission\)\.\nWithout/,
    ],
    ...['setting up uid map: Permission denied', 'loopback: Failed RTM_NEWADDR: Operation not permitted'].map(
      (error) => [
        `is stopped by AppArmor with "${error}"`,
        { 'bin/bwrap': shell(`echo 'bwrap: ${error}' >&2; exit 1`) },
        /AppArmor[^]*install apparmor-profiles[^]*apparmor_parser -r \/etc\/apparmor.d\/bwrap-userns-restrict\n/,
      ],
    ),
  ])('where bubblewrap %s, grade refuses to run anything without --no-sandbox', async (_, files, cause) => {
  const home = folderWith({ ...files, 'in/eve/acceptor.sh': shell('echo > ~/ran') });
  for (const file of Object.keys(files)) chmodSync(path.join(home, file), 0o755);
  const variables = { PATH: path.join(home, 'bin') };
  const { code, stderr } = await gradedAt(home, [], variables).catch((error) => error);
  expect([code, stderr]).toEqual([1, expect.stringMatching(cause)]);
  expect(stderr).toMatch(/In a container.*--no-sandbox/);
  expect(readdirSync(home).filter((name) => name !== 'bin')).toEqual(['in']);

  await gradedAt(home, ['--no-sandbox'], variables);
  expect(readdirSync(home)).toContain('ran');
});

test.each([
  ['a file', 'acceptor.sh', '../../private/a/acceptor.sh'],
  ['a folder', 'lab', '../../private/a'],
  ["a folder with an LMS's name", 'Eve_1_assignsubmission_file', '../../private/a'],
])('a submitted link to %s outside the submission is not followed, even without a sandbox', async (_, name, target) => {
  const home = folderWith({ 'in/ann/': '', 'in/eve/': '', 'private/a/acceptor.sh': shell('echo Secret >&2') });
  symlinkSync(target, path.join(home, 'in/eve', name));
  expect((await gradedAt(home, ['--no-sandbox'])).eve).toMatchObject({
    total: '',
    reason: `${name} is a link to a file outside the submission. Ask for the file.`,
  });
});

test('a submitted link to a file inside the submission is followed', async () => {
  const home = folderWith({ 'in/ann/': '', 'in/eve/src/main.sh': shell('echo It ran >&2') });
  symlinkSync('src/main.sh', path.join(home, 'in/eve/acceptor.sh'));
  expect((await gradedAt(home, ['--no-sandbox'])).eve.reason).toContain('It ran');
});
