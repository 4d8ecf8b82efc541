/** The last lesson: one raid under each protocol, and then both replays side by side. */
import { sameRaid } from '#shared/protocols/paxos/lessons/ladder/same-raid.ts';
import { expect, test } from './fixtures.ts';
import { optionsOn, questionOn, recordGame, rightOption, startLesson, verdictOn } from './support/lesson.ts';
import { lookAround } from './support/look.ts';
import { Person } from './support/person.ts';
import { RuleFollower } from './support/rule-follower.ts';

/** Names that survive minifying: from two-phase commit's rules, view and table, its lessons and its verdict. */
const TWO_PHASE_COMMIT = ['waitingSince', 'Blocked, and right to wait', 'tpc_prompt_obey()', 'tpc_story_blocked()'];

/** The host of solo games has the rules and lessons of every protocol. */
const isOfPage = (address: string): boolean => address.endsWith('.js') && !address.includes('solo-host.worker');

test.use({ viewport: { width: 390, height: 844 }, locale: 'en-US' });

test('a raid blocks two-phase commit but not Paxos, whose lesson loads no 2PC code, and the replays are compared', async ({
  page,
  context,
}) => {
  let scripts: Promise<string>[] = [];
  context.on('response', (response) => {
    if (isOfPage(response.url())) scripts.push(response.text().catch(() => ''));
  });
  const downloaded = async (): Promise<readonly string[]> => {
    const code = (await Promise.all(scripts)).join();
    return TWO_PHASE_COMMIT.filter((name) => code.includes(name));
  };

  await recordGame(page);
  await startLesson(page, 'one-raid');
  const player = new Person(page, 'Player');
  for (const stamp of ['Write “prepared”', /^yes/, /^ask/]) await player.move(player.stamp(stamp));
  await expect(player.prompt).toContainText('You still don’t know the decision. What now?');
  await player.move(player.stamp('Write “prepared”'));
  await optionsOn(page).first().waitFor();
  await (await rightOption(page)).click();
  await questionOn(page).getByRole('button', { name: 'Continue' }).click();
  await expect(page.getByRole('heading', { name: 'Blocked, and right to wait' })).toBeVisible();
  expect(await downloaded()).toEqual(TWO_PHASE_COMMIT);
  await page.getByRole('link', { name: /The same raid under Paxos/ }).click();
  await page.waitForURL('/lessons/same-raid');

  // A new document has to fetch all of its code again.
  await page.goto('about:blank');
  scripts = [];
  // What the home page prefetches counts too. It starts the worker at the same moment.
  await Promise.all([page.waitForEvent('worker'), page.goto('/')]);
  await startLesson(page, 'same-raid');
  await new RuleFollower(player, sameRaid).play();
  await expect(verdictOn(page)).toBeVisible();
  await expect(page.getByRole('heading', { name: 'The majority carried on' })).toBeVisible();
  await expect(page.locator('.ending .aftermath').first()).toBeVisible();
  expect([scripts.length > 5, await downloaded()]).toEqual([true, []]);

  await page.getByRole('link', { name: /side by side/ }).click();
  for (const protocol of ['Two-phase commit', 'Paxos']) {
    const side = page.getByRole('region', { name: `${protocol}: your game` });
    await expect(side.locator('svg').first()).toBeVisible();
  }
  await expect(page.getByText('That is what Paxos gives up.')).toBeVisible();
  await lookAround(page, 'side-by-side');
});
