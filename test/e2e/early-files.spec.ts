/** The home page, a lesson and a replay ask for their files before the first script has come. */
import { expect, test } from '@playwright/test';

test.use({ locale: 'zh-CN' });

for (const [address, part, shared] of [
  ['/', 'HomePage', 'index.js'],
  ['/lessons/crossing', 'LessonPage', 'paxos-table.js'],
  ['/replay/some-game', 'ReplayPage', 'paxos-index.js'],
] as const) {
  test(`${address} asks early for its script and for one language's catalogue`, async ({ page }) => {
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url().replace(/^.*\/(.*)-[\w-]{8}\.(\w+)$/, '$1.$2')));
    await page.route('**/index-*.js', (route) => route.abort());
    await page.goto(address);
    await expect.poll(() => asked).toEqual(expect.arrayContaining([`${part}.js`, 'zh.json', shared]));
    expect(asked).not.toContain('en.json');
  });
}
