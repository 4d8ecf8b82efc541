/** The site of plain files: lessons are played there without a server, and after the first visit without a network. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { LADDER } from '../support/built-in-lessons.ts';
import type { Page } from '@playwright/test';
import { CLI } from '../support/server-process.ts';
import { expect, test } from './fixtures.ts';
import { violations } from './support/axe.ts';
import { recordGame } from './support/lesson.ts';
import { Person } from './support/person.ts';
import { RuleFollower } from './support/rule-follower.ts';
import { goOffline, serveSite } from './support/site.ts';
import { judgedTwice } from './support/table.ts';

test.use({ locale: 'en-US', viewport: { width: 390, height: 844 } });

/** What `three-armies judge` says of a record. */
function judgedByCommand(file: string, text: string): unknown {
  writeFileSync(file, text);
  const { stdout } = spawnSync(process.execPath, [...CLI, 'judge', file], { encoding: 'utf8' });
  return JSON.parse(stdout);
}

/** The footer's link opens the licence notices in a new tab. */
async function expectLicences(page: Page, home: string): Promise<void> {
  const link = page.getByRole('contentinfo').getByRole('link', { name: 'Licences' });
  const [tab] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
  await expect(tab).toHaveURL(`${home}licenses.txt`);
  await expect(tab.locator('body')).toContainText(/svelte[^]*Svelte Contributors[^]*Permission is hereby granted/);
  await tab.close();
}

test('the static site flags features that need a server, and its lessons work offline after one visit @ci', async ({
  page,
  context,
  tolerate,
}, info) => {
  // A tab of plain text names no icon, so the browser asks the host's root, which isn't part of the site.
  tolerate(/\/favicon\.ico$/);
  const { server, home } = await serveSite(info.outputPath('site'));

  await page.goto(home);
  await expect(page.getByRole('heading', { name: 'Play with others' })).toBeVisible();
  await expectLicences(page, home);
  await page.goto(`${home}lab/`);
  const downloading = page.waitForEvent('download');
  await page.getByRole('link', { name: /^Download/ }).click();
  const download = await downloading;
  expect([download.url(), await download.failure()]).toEqual([`${home}three-armies.tgz`, null]);
  await goOffline(page, server);
  await expectLicences(page, home);

  const lesson = LADDER.find(({ id }) => id === 'one-after-another');
  const tab = await context.newPage();
  await recordGame(tab);
  await tab.goto(`${home}lessons/${lesson.id}`);
  await tab.getByRole('button', { name: 'Start', exact: true }).click();
  const person = new Person(tab, 'Player');
  await person.atTable(lesson.seats[0]);
  await tab.reload();
  await person.atTable(lesson.seats[0]);
  await new RuleFollower(person, lesson).play();
  await expect(tab.getByRole('region', { name: 'All goals reached' })).toBeVisible();
  const { text, page: verdict } = await judgedTwice(person);
  expect(judgedByCommand(info.outputPath('lesson.jsonl'), text)).toEqual(verdict);

  await page.goto(`${home}class/ABC234`);
  await expect(page.getByRole('heading', { name: 'This needs a server' })).toBeVisible();
});

test('practice questions need no network after the first visit, and answers survive a reload', async ({
  page,
}, info) => {
  const { server, home } = await serveSite(info.outputPath('site'));
  await page.goto(home);
  await goOffline(page, server);

  await page.goto(`${home}lessons`);
  await page.getByRole('link', { name: 'Practice questions' }).click();
  await page.getByRole('button', { name: 'Start 5 questions' }).click();
  await page.getByRole('list', { name: 'Answers' }).getByRole('button').first().click();
  await expect(page.getByRole('button', { name: 'Next question' })).toBeVisible();
  expect(await violations(page)).toEqual([]);

  await page.reload();
  await expect(page.getByRole('button', { name: 'Next question' })).toBeVisible();
  await page.getByRole('button', { name: 'Stop' }).click();
  await expect(page.getByRole('button', { name: /Majorities overlap/ })).toContainText('of the last 1 right');
  await page.goto(`${home}practice?concept=knowing`);
  await expect(page.getByText('Question 1 of 5 · What you can know')).toBeVisible();
});
