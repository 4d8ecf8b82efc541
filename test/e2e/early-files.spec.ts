/** The home page, a lesson, a puzzle and a replay ask for their files before the first script has come. */
import { LiveInstructor } from '../support/live-class.ts';
import { expect, NO_NETWORK, test } from './fixtures.ts';

test.use({ locale: 'zh-CN' });

for (const [address, part, shared] of [
  ['/', 'start', 'index.js'],
  ['/lessons/crossing', 'LessonPage', 'paxos-live.js'],
  ['/puzzles/accept-everything', 'PuzzlePage', 'paxos-puzzles.js'],
  ['/replay/some-game', 'ReplayPage', 'paxos-viewer.js'],
] as const) {
  test(`${address} preloads its script and the translations of only one language`, async ({ page, tolerate }) => {
    tolerate(NO_NETWORK);
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url().replace(/^.*\/(.*)-[\w-]{8}\.([\w.]+)$/, '$1.$2')));
    await page.route('**/index-*.js', (route) => route.abort());
    await page.goto(address);
    await expect.poll(() => asked).toEqual(expect.arrayContaining([`${part}.js`, `${part}.zh.json`, shared]));
    expect(asked.filter((name) => name.endsWith('.en.json'))).toEqual([]);
  });
}

test('the last link tapped before the script arrives opens, and Back returns to the home page', async ({ page }) => {
  const held = new Promise((resolve) => void page.route('**/index-*.js', resolve));
  await page.goto('/', { waitUntil: 'commit' });
  await page.locator('#first > [lang=zh-CN] header .bar a').click();
  await page.locator('#first > [lang=zh-CN] .start a.button').click();
  await expect(page).toHaveURL('/');
  await (await held).continue();
  await expect(page.locator('main .action button')).toBeVisible();
  await expect(page).toHaveURL('/course/replicas');
  await expect(page.locator('#first')).toHaveCount(0);
  await page.goBack();
  await expect(page.locator('#app .start a.button')).toBeVisible();
});

test('a tap on Create room before the script arrives is carried out @ci', async ({ page }) => {
  const held = new Promise((resolve) => void page.route('**/index-*.js', resolve));
  await page.goto('/', { waitUntil: 'commit' });
  await page.locator('#first > [lang=zh-CN] button.primary').click();
  await (await held).continue();
  await expect(page.locator('#host-name')).toBeFocused();
  await page.keyboard.type('Li\n');
  await expect(page).toHaveURL(/\/room\//);
});

test('on a first visit, fonts are not downloaded until the class has been found', async ({ page, baseURL }) => {
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass();
  instructor.close();
  const fonts = new Set<string>();
  page.on('request', (request) => request.resourceType() === 'font' && fonts.add(request.url()));
  const held = new Promise((resolve) => void page.route('**/esm-*.js', resolve, { times: 1 }));
  await page.goto(`/class/${code}`, { waitUntil: 'commit' });
  await expect(page.locator('#app [data-waiting]')).toBeVisible();
  const faces = await page.evaluate(() => [...document.fonts].map(({ family, status }) => `${family} ${status}`));
  expect(faces.filter((face) => /Source.* load(ing|ed)$/.test(face))).toEqual([]);
  await (await held).continue();
  await expect(page.locator('input#name')).toBeVisible();
  await expect.poll(() => fonts.size).toBe(2);
});

test('a visitor who never opens Raft downloads none of it', async ({ page }) => {
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  for (const address of ['/', '/lessons', '/practice', '/glossary'])
    await page.goto(address, { waitUntil: 'networkidle' });
  const ofRaft = () => asked.filter((url) => url.includes('/assets/raft-'));
  expect(ofRaft()).toEqual([]);
  await page.goto('/puzzles/figure-8');
  await expect.poll(ofRaft).not.toEqual([]);
});
