/** When tools/run.mjs stops the script that it runs. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';

const ROOT = path.join(import.meta.dirname, '../..');

/** Its last timer fires after any shorter one, however slow the machine is. */
const SCRIPT = `
  const parent = process.ppid;
  process.on('SIGTERM', () => console.log('told to stop'));
  console.error('started');
  while (process.ppid === parent) await new Promise((resolve) => setTimeout(resolve, 10));
  setTimeout(() => setTimeout(() => console.log('finished'), 100), 500);
`;

test.each([
  ['is told to stop if npm has started it', 'node tools/run.mjs tools/start.ts', 'told to stop\nfinished\n'],
  ['goes on if it was started without npm', undefined, 'finished\n'],
  ['goes on in a terminal that another npm script has opened', 'tmux', 'finished\n'],
])('a script whose shell has gone %s', async (_, npmScript, expected) => {
  const script = path.join(temporaryFolder(), 'script.mjs');
  writeFileSync(script, SCRIPT);
  const shell = spawn('sh', ['-c', '"$0" tools/run.mjs "$1" & wait', process.execPath, script], {
    cwd: ROOT,
    env: { ...process.env, npm_lifecycle_script: npmScript },
  });
  const printed = text(shell.stdout);
  await once(shell.stderr, 'data');
  shell.kill();
  expect(await printed).toBe(expected);
});
