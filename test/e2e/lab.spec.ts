/** The replay that `check --open` serves. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { expect, NO_NETWORK, test } from './fixtures.ts';
import { lookAround } from './support/look.ts';

test.use({ locale: 'en-US' });

/** Checks a faulty program, and has `look` inspect the page that opens. */
async function withReplay(page, [role, file, ...traits], look) {
  const info = test.info();
  const program = [process.execPath, path.resolve('test/support/programs', file), ...traits];
  const args = [path.resolve('dist/server/three-armies.js'), 'check', role, '--open', '--', ...program];
  mkdirSync(info.outputDir, { recursive: true });
  const child = spawn(process.execPath, args, { cwd: info.outputDir, env: { ...process.env, BROWSER: 'missing' } });
  const closed = once(child, 'close');
  let printed = '';
  child.stderr.on('data', (chunk) => (printed += String(chunk)));
  try {
    await expect.poll(() => printed).toContain('Open the address yourself');
    await page.goto(/http:\/\/127\.0\.0\.1:\S+/.exec(printed)?.[0] ?? '');
    await look();
  } finally {
    child.kill('SIGINT');
  }
  expect(await closed).toEqual([1, null]);
  expect(printed).toContain('Stopped serving the replay on Ctrl+C.');
}

test('a failed game opens straight in the replay, with no game server, until Ctrl+C @ci', async ({
  page,
  tolerate,
}) => {
  await withReplay(page, ['proposer', 'paxos.mjs', 'votes-one'], async () => {
    await expect(page.getByRole('heading', { name: 'Your program’s game' })).toBeVisible();
    await expect(page.locator('.desk .rounds')).toBeVisible();
    // The code for “What if?” may still be loading when the server stops.
    tolerate(NO_NETWORK);
  });
});

test('a failed game of the Raft lab opens in the replay, which shows the move that broke a rule', async ({ page }) => {
  await withReplay(page, ['raft', 'raft.mjs', 'commitsAtOnce', 'logs'], async () => {
    await expect(page.getByRole('heading', { name: 'A treated index 1 as committed' })).toBeVisible();
    await page.getByRole('button', { name: 'A client gives A the command c1' }).click();
    await expect(page.locator('.entry').first()).toContainText('c1');
    await expect(page.locator('.beat')).toContainText('Breaks R8');
    await expect(page.locator('dd')).toHaveText([/"type":"command"/, /"apply"/, /^\[1, "A"/, 'handling command']);
    await lookAround(page, 'raft-lab-fault');
    await page.keyboard.press('ArrowLeft');
    await expect(page.locator('.entry')).toHaveCount(0);
  });
});
