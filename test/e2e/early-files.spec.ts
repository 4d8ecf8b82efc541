/** The home page, a lesson and a replay ask for their files before the first script has come. */
import { expect, test } from '@playwright/test';

test.use({ locale: 'zh-CN' });

for (const [address, part, shared] of [
  ['/', 'HomePage', 'index.js'],
  ['/lessons/crossing', 'LessonPage', 'paxos-table.js'],
  ['/replay/some-game', 'ReplayPage', 'paxos-viewer.js'],
] as const) {
  test(`${address} asks early for its script and for one language's catalogue`, async ({ page }) => {
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url().replace(/^.*\/(.*)-[\w-]{8}\.([\w.]+)$/, '$1.$2')));
    await page.route('**/index-*.js', (route) => route.abort());
    await page.goto(address);
    await expect.poll(() => asked).toEqual(expect.arrayContaining([`${part}.js`, `${part}.zh.json`, shared]));
    expect(asked.filter((name) => name.endsWith('.en.json'))).toEqual([]);
  });
}

test('a visitor who never opens Raft downloads none of it', async ({ page }) => {
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  for (const address of ['/', '/lessons', '/practice', '/glossary'])
    await page.goto(address, { waitUntil: 'networkidle' });
  expect(asked.filter((url) => url.includes('/assets/raft-'))).toEqual([]);
});
