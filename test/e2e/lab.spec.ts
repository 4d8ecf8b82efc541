/** The replay that `check --open` serves. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@playwright/test';

test.use({ locale: 'en-US' });

test('a failed game opens straight in the replay, with no game server, until Ctrl+C @journey', async ({
  page,
}, info) => {
  const program = [process.execPath, path.resolve('test/support/programs/paxos.mjs'), 'votes-one'];
  const args = [path.resolve('dist/server/three-armies.js'), 'check', 'proposer', '--open', '--', ...program];
  mkdirSync(info.outputDir, { recursive: true });
  const child = spawn(process.execPath, args, { cwd: info.outputDir, env: { ...process.env, BROWSER: 'missing' } });
  const closed = once(child, 'close');
  let printed = '';
  child.stderr.on('data', (chunk) => (printed += String(chunk)));
  try {
    await expect.poll(() => printed).toContain('Open the address yourself');
    const errors: string[] = [];
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    await page.goto(/http:\/\/127\.0\.0\.1:\S+/.exec(printed)?.[0] ?? '');
    await expect(page.getByRole('heading', { name: 'Your program’s game' })).toBeVisible();
    await expect(page.locator('.space-time svg').first()).toBeVisible();
    expect(errors).toEqual([]);
  } finally {
    child.kill('SIGINT');
  }
  expect(await closed).toEqual([1, null]);
  expect(printed).toContain('Stopped serving the replay on Ctrl+C.');
});
