/** A link to a lesson or a replay asks for its files before the first script has come. */
import { expect, test } from '@playwright/test';

test.use({ locale: 'zh-CN' });

for (const [address, part] of [
  ['/lessons/crossing', 'LessonPage'],
  ['/replay/some-game', 'ReplayPage'],
] as const) {
  test(`${address} asks early for its script, and for its sentences in one language`, async ({ page }) => {
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url().replace(/^.*\/(.*)-[\w-]{8}\.(\w+)$/, '$1.$2')));
    await page.route('**/index-*.js', (route) => route.abort());
    await page.goto(address);
    await expect.poll(() => asked).toEqual(expect.arrayContaining([`${part}.js`, `${part}-zh.json`, 'rules.js']));
    expect(asked.filter((name) => name.endsWith('-en.json'))).toEqual([]);
  });
}
