/** Somebody who has never heard of Paxos, alone with a phone, in Chinese: from the first lesson to the end of the second. */
import { expect, test } from './fixtures.ts';
import { optionsOn, questionOn, recordGame, rightOption } from './support/lesson.ts';
import { look } from './support/look.ts';
import { Person } from './support/person.ts';

test.use({
  viewport: { width: 360, height: 780 },
  hasTouch: true,
  isMobile: true,
  locale: 'zh-CN',
  colorScheme: 'dark',
  contextOptions: { reducedMotion: 'no-preference' },
});

const TELL = '我们在 06:00 进攻';

test('a newcomer completes the first lessons one after another', async ({ page }) => {
  const newcomer = new Person(page, 'Player');
  newcomer.hands = 'tap';
  const stamp = (name: string) => newcomer.move(newcomer.stamp(name));
  const answerQuestion = async (): Promise<void> => {
    await expect(optionsOn(page).first()).toBeVisible();
    await (await rightOption(page)).tap();
    await questionOn(page).getByRole('button', { name: '继续' }).tap();
  };
  const reached = page.getByRole('heading', { name: '目标全部完成' });

  await recordGame(page);
  await page.goto('/lessons/two-armies');
  await newcomer.button(/^开始$/).tap();
  await stamp(TELL);
  await expect(newcomer.prompt).toHaveText('通信兵进了山谷。信到没到，你看不见。');
  await look(page, 'lesson-table', 'newcomer');
  for (let confirmations = 0; confirmations < 2; confirmations += 1) await stamp(TELL);
  await answerQuestion();
  await stamp('06:00 进攻');
  await expect(page.getByRole('region', { name: '天亮了' })).toBeVisible();
  await expect(reached).toBeVisible();
  await look(page, 'lesson-debrief', 'newcomer');

  await expect(page.getByRole('link', { name: '前往 Paxos 主线' })).toHaveAttribute('href', '/course/replicas');
  await page.getByRole('banner').getByRole('link', { name: '课程', exact: true }).tap();
  await page.getByRole('group').getByText('承诺与报告').tap();
  await page.getByRole('link', { name: '一个将军' }).tap();
  await page.getByRole('button', { name: '开始', exact: true }).tap();
  for (const taps of [
    ['记下 #1（承诺）', '承诺'],
    ['记下 #2（承诺）', '承诺'],
    ['拒绝'],
    ['记下 #2 07:00（接受）', '接受'],
    ['07:00 进攻'],
  ]) {
    for (const name of taps) await stamp(name);
  }
  await answerQuestion();
  await expect(reached).toBeVisible();

  await expect(page.getByRole('link', { name: /^下一节：/ })).toHaveAttribute('href', '/lessons/one-officer');
  await page.getByRole('banner').getByRole('link', { name: '课程', exact: true }).tap();
  const chapter = page.getByRole('group').filter({ hasText: '承诺与报告' });
  await expect(chapter).toContainText('1/4');
  await page.reload();
  await expect(chapter).toContainText('1/4');
});
