/** A discussion after a game that broke agreement, led by the clicker and the Next button. */
import type { Page } from '@playwright/test';
import { LiveInstructor, QUICK, studentsAt } from '../support/live-class.ts';
import { promise } from '../support/live-round.ts';
import { expect, test } from './fixtures.ts';
import { look, lookAround } from './support/look.ts';
import { picture } from './support/picture.ts';

/** The explanation, the rule, the verdict, the tallies and the names. The key is "Only 06:00". */
const GIVEAWAYS =
  /answer is|right answer|highest|reported time|rule|broke|mistake|Verdict|O3|chosen|ignored|1st vote|Student [2-6]/i;

/** Hidden and screen-reader text counts too. */
const textOf = async (page: Page) => `${await page.title()} ${await page.locator('body').textContent()}`;

test('nothing on the projector or a phone gives the answer away before the instructor does @picture @ci', async ({
  browser,
  baseURL,
}) => {
  const origin = baseURL ?? '';
  const instructor = new LiveInstructor(origin, 'instructor');
  const code = await instructor.openClass({ ...QUICK, room: { ...QUICK.room, level: 'exam' } });
  const students = await studentsAt({ origin }, code, 6);
  const kinds = ['arrive', 'play', 'discuss', 'end'] as const;
  await instructor.rule({ type: 'set-steps', steps: kinds.map((kind) => ({ kind, minutes: null })) });
  await instructor.rule({ type: 'go', from: 0, to: 1 });
  for (const student of students) await student.enterRoom();
  const at = (seat: string) => {
    const found = students.find(({ desk }) => desk.place?.seat === seat);
    if (found === undefined) throw new Error(`nobody at ${seat}`);
    return found;
  };
  await at('P1').until(() => at('P1').room?.phase === 'playing', 'the game');

  // Officer 2 hears that 06:00 was accepted, and gets 07:00 chosen all the same.
  for (const [officer, n, value] of [
    ['P1', 1, '06:00'],
    ['P2', 2, '07:00'],
  ] as const) {
    await at(officer).do({ type: 'prepare', to: ['A1', 'A2', 'A3'], n });
    for (const general of ['A1', 'A2'] as const) {
      await promise({ at }, general, officer, n);
      await at(officer).letter('promise', general, n);
    }
    await at(officer).do({ type: 'accept', to: ['A1', 'A2'], n, value });
    for (const general of ['A1', 'A2']) {
      const re = await at(general).letter('accept', officer, n);
      await at(general).do({ type: 'answer', re, entry: { accepted: { n, value } }, reply: { kind: 'accepted' } });
    }
  }
  await instructor.rule({ type: 'go', from: 1, to: 2 });

  const open = async (path: string, width: number, height: number, token: string) => {
    const page = await browser.newPage({ locale: 'en-US', viewport: { width, height }, baseURL: origin });
    const key = `${path.split('/')[1]}/${code}`;
    await page.addInitScript(([name = '', value = '']) => localStorage.setItem(name, value), [key, token]);
    await page.goto(path);
    return page;
  };
  const wall = await open(`/desk/${code}/wall`, 1280, 800, instructor.token);
  const desk = await open(`/desk/${code}`, 1280, 800, instructor.token);
  const phone = await open(`/class/${code}`, 390, 844, at('P1').token);
  const press = (name: string) => desk.locator('.pace').getByRole('button', { name }).click();
  const option = (text: string) => phone.getByRole('button', { name: text });
  const expectSecret = async (stage: string) => {
    for (const page of [wall, phone]) {
      await expect(page.getByText(stage)).toBeVisible();
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('Which times may you now send in accept #2?');
      expect(await textOf(page)).not.toMatch(GIVEAWAYS);
    }
  };

  await expect(desk.getByRole('radio').first()).toHaveAccessibleName(
    /Room 1, game 1, officer 2 The move that broke agreement/,
  );
  await expect(desk.getByRole('radio').first()).toBeChecked();
  await desk.getByRole('button', { name: 'Show answers' }).click();
  await expect(desk.getByRole('region', { name: 'Preview' })).toContainText(/Agreement broke.*made by Student \d/s);
  await look(desk, 'discussion-shortlist', 'desk');

  await expect(wall.getByText('one decision together')).toBeVisible();
  await wall.keyboard.press('PageDown');
  await expectSecret('Vote on your own');
  await desk.getByRole('button', { name: 'Show what led here' }).click();
  for (const [i, caption] of ['Officer 2 sent', 'General 1 sent', 'Now it’s up to officer 2'].entries()) {
    if (i > 0) await press('Show the next scene');
    await expect(wall.getByText(caption)).toBeVisible();
    await expect(phone.getByRole('heading', { level: 1 })).toHaveText('Watch the projector');
    for (const page of [wall, phone]) expect(await textOf(page)).not.toMatch(GIVEAWAYS);
    expect(await textOf(wall)).not.toMatch(/07:00|Student|Room \d/);
  }
  await look(wall, 'discussion-film', 'wall');

  await press('Back to the vote');
  await option('Only 07:00').click();
  await expect(wall.getByText('1 of 6 voted')).toBeVisible();
  await expectSecret('Vote on your own');
  const voter = desk.getByRole('grid').getByRole('row', { name: /^Student 1 / });
  await expect(voter.getByRole('button')).toHaveAccessibleName('answered');
  await expect(desk.getByText(/^The answer is|The move was made/)).toHaveCount(0);
  await desk.getByRole('button', { name: 'Show answers' }).click();
  await expect(voter.getByRole('button')).toHaveAccessibleName(/^. wrong$/);
  await expect(desk.getByRole('row', { name: 'Only 07:00' }).getByRole('cell')).toHaveText('1');
  await expect(desk.getByText(/The move was made by Student \d/)).toBeVisible();
  for (const [name, page] of Object.entries({ wall, desk, phone })) await look(page, 'discussion-vote', name);
  await picture('discussion', wall);
  await picture('discussion', phone);

  await press('Talk it over');
  await expectSecret('Find a neighbour');
  await press('Vote again');
  await option('Only 06:00').click();
  await expect(phone.getByText(/^Your vote for . is in/)).toBeVisible();
  await expectSecret('Vote again');

  await press('Reveal to the class');
  for (const page of [wall, phone]) {
    const key = page.getByRole('listitem').filter({ has: page.getByRole('button', { name: 'right answer' }) });
    await expect(key).toContainText(/Only 06:00.*1st vote\s*0\s*2nd vote\s*1/s);
    await expect(page.getByText(/^Suppose that you answer .\..*06:00 was already chosen under #1/)).toBeVisible();
    await expect(page.getByRole('table').first()).toContainText(/06:00.*Chosen.*07:00.*Your answer/s);
    expect(await textOf(page)).not.toMatch(/Student [2-6]/);
  }
  for (const [name, page] of Object.entries({ wall, phone })) await look(page, 'discussion-answer', name);

  await desk.getByRole('button', { name: 'Show what happened' }).click();
  await expect(wall.getByText('Officer 2 proposed 07:00, although a promise reported #1 06:00')).toBeVisible();
  expect(await textOf(wall)).not.toMatch(/Student|Room \d/);

  await desk.getByRole('button', { name: 'Another moment' }).click();
  await expect(desk.getByRole('radio').first()).toHaveAccessibleName(/Discussed: 1 voted/);
  await expect(desk.getByRole('radio').nth(1)).toBeChecked();
  await expect(phone.getByText('Watch the projector')).toBeVisible();
  for (const one of [instructor, ...students]) one.close();
});

test('a student says why in a discussion of a concept, and the instructor projects it', async ({
  browser,
  baseURL,
}) => {
  const origin = baseURL ?? '';
  const instructor = new LiveInstructor(origin, 'instructor');
  const code = await instructor.openClass();
  const [ada, ...others] = await studentsAt({ origin }, code, 6);
  const steps = [{ kind: 'arrive' }, { kind: 'discuss', concept: 'choosing' }, { kind: 'end' }];
  await instructor.rule({ type: 'set-steps', steps: steps.map((step) => ({ ...step, minutes: 5 })) });
  await instructor.rule({ type: 'go', from: 0, to: 1 });
  const advance = (stage) => instructor.teach({ type: 'advance-discussion', discussion: 1, stage });
  await advance('talk');
  await advance('second-vote');

  const open = async (path, width, height, token) => {
    const page = await browser.newPage({ locale: 'en-US', viewport: { width, height }, baseURL: origin });
    const key = `${path.split('/')[1]}/${code}`;
    await page.addInitScript(([name, value]) => localStorage.setItem(name, value), [key, token]);
    await page.goto(path);
    return page;
  };
  const wall = await open(`/desk/${code}/wall`, 1280, 800, instructor.token);
  const desk = await open(`/desk/${code}`, 1280, 800, instructor.token);
  const phone = await open(`/class/${code}`, 390, 664, ada.token);
  await expect(desk.getByRole('heading', { name: 'Discussion: Picking the time' })).toBeVisible();
  await desk.getByLabel('Ask for a reason with the second vote').click();
  await instructor.until(() => instructor.desk.discussion?.reasons !== undefined, 'the switch');

  const { options } = instructor.desk.discussion.question;
  for (const [i, student] of [ada, ...others].entries()) {
    const command = { type: 'vote', discussion: 1, option: options[i % options.length].id };
    await student.request('study', { id: student.newId(), command });
    const text = `${i} It may already be chosen, so nothing else is safe. `.repeat(4).slice(0, 200);
    if (student !== ada) await student.request('reason', { discussion: 1, text });
  }

  const LINE = '<b>Somebody</b> may have *chosen* it';
  const field = phone.getByLabel(/may put it on the projector/);
  await expect(field).toBeInViewport();
  await field.fill('x'.repeat(201));
  await expect(phone.getByText('1 character too long')).toBeVisible();
  await field.fill(LINE);
  await phone.reload();
  await expect(field).toHaveValue(LINE);
  await phone.getByRole('button', { name: 'Send reason' }).click();
  await expect(phone.getByText('Your instructor has it.')).toBeVisible();

  await expect(desk.getByRole('heading', { name: 'Reasons (6)' })).toBeVisible();
  expect(await textOf(desk)).not.toContain(LINE);
  await desk.getByRole('button', { name: 'Show answers to me' }).click();
  const entry = desk.getByRole('listitem').filter({ hasText: LINE });
  await expect(entry).toContainText('Student 1');
  await desk.getByRole('button', { name: 'Hide names' }).click();
  await expect(entry).not.toContainText('Student 1');
  expect(await textOf(wall)).not.toContain(LINE);
  await entry.getByRole('button', { name: 'Project' }).click();
  await expect(wall.getByText(LINE)).toBeVisible();
  for (const i of [1, 2, 3]) {
    const other = desk.getByRole('listitem').filter({ hasText: `${i} It may` });
    await other.getByRole('button', { name: 'Project' }).click();
    await expect(wall.getByText(`${i} It may`)).toBeVisible();
  }
  expect(await textOf(wall)).not.toMatch(/Student \d|[45] It may/);

  await field.fill('Something rude');
  await field.press('Enter');
  await expect(entry).toContainText('Changed since you picked it');
  expect(await textOf(wall)).not.toContain('Something rude');
  await look(wall, 'reasons on the projector', 'laptop-light-en');
  await look(phone, 'writing a reason', 'phone-light-en');
  await advance('revealed');
  await expect(phone.getByText('Your reason: Something rude')).toBeVisible();
  await entry.getByRole('button', { name: 'Take down' }).click();
  await expect(wall.getByText(LINE)).toBeHidden();
  await desk.getByRole('button', { name: 'Edit agenda' }).click();
  const editor = desk.getByRole('dialog');
  await editor.getByRole('button', { name: /^2\. Discussion: Picking the time/ }).click();
  await editor.getByLabel('What to discuss').selectOption('promising');
  await editor.getByLabel('Ask for a reason with the second vote').check();
  await expect(editor.getByRole('button', { name: /^2\. Discussion: Promising/ })).toBeVisible();
  await editor.getByLabel('What to discuss').selectOption('');
  await editor.getByRole('button', { name: 'Save agenda' }).click();
  await instructor.until(() => instructor.desk.agenda.steps[1].reasons === true, 'the saved agenda');
  expect(instructor.desk.agenda.steps[1]).not.toHaveProperty('concept');
  await expect(editor).toBeHidden();
  await lookAround(desk, 'the reasons');
  for (const one of [instructor, ada, ...others]) one.close();
});
