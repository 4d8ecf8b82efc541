/** Which words are a command's own, and which are its program's. PowerShell drops the `--` between them. */
import { afterEach, expect, test, vi } from 'vitest';
import { checkCommand } from '#server/commands/check.ts';
import { runCommand } from '#server/commands/command.ts';
import { playCommand } from '#server/commands/play.ts';

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

async function read(line) {
  const [name, ...args] = line.split(' ');
  const run = vi.fn();
  const error = vi.spyOn(console, 'error').mockReturnValue();
  await runCommand({ ...{ check: checkCommand, play: playCommand }[name], run }, { name, args, cwd: '.' });
  const [values, operands] = run.mock.lastCall ?? [];
  return values ? [{ ...values }, operands.join(' ')] : error.mock.lastCall[0];
}

test.each([
  ['check raft java -jar raft.jar', {}, 'raft java -jar raft.jar'],
  ['check --json acceptor --seed 2 py -3 a.py --seed 3', { json: true, seed: '2' }, 'acceptor py -3 a.py --seed 3'],
  ['check raft cargo run -q -- fast', {}, 'raft cargo run -q -- fast'],
  ['play --name Ann host CODE A1 java -cp . Main', { name: 'Ann' }, 'host CODE A1 java -cp . Main'],
  ['check raft python3 raft.py --seed 2', { seed: '2' }, 'raft python3 raft.py'],
  ['check raft python3 --json -- -u raft.py', { json: true }, 'raft python3 -u raft.py'],
  ['check raft -- java -jar raft.jar --json', {}, 'raft java -jar raft.jar --json'],
])(
  'the command line “%s” is split into its own options and the program’s arguments',
  async (line, values, operands) => {
    expect(await read(line)).toEqual([values, operands]);
  },
);

test('an unknown option before the program is refused', async () => {
  expect(await read('check raft --sede 2 java -jar raft.jar')).toContain('Unknown option "--sede"');
});
