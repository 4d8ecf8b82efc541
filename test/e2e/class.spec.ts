import { readFile } from 'node:fs/promises';
import { unzipSync } from 'fflate';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { ask } from './support/officer.ts';
import { Person } from './support/person.ts';
import { attend, instructorAt, keepMessengersWalking } from './support/class.ts';

const NAMES = ['Ann', 'Bo', '王小明', 'Chen', 'Dina', 'Eli', 'Fay', 'Gus', 'Hana', 'Ivo', 'Jun', 'Kim'];
/** Those whose pages are looked at. Programs sit where the others would. */
const IN_BROWSERS: ReadonlySet<string> = new Set(['Ann', 'Bo', 'Fay', 'Hana', 'Kim']);

test('an instructor and twelve students: seating, a drop-out, the red army, a second game, export @ci', async ({
  browser,
  page,
  baseURL,
}) => {
  const instructor = await instructorAt(page);
  await keepMessengersWalking(page);
  const students = new Map<string, Person>();
  const programs: LiveStudent[] = [];
  for (const name of NAMES) {
    if (IN_BROWSERS.has(name)) students.set(name, await attend(browser, instructor.code, name));
    else {
      const program = new LiveStudent(baseURL ?? '', name);
      expect(await program.attend(instructor.code, name)).toMatchObject({ ok: true });
      programs.push(program);
    }
  }
  const student = (name: string): Person => {
    const found = students.get(name);
    if (!found) throw new Error(`no ${name}`);
    return found;
  };

  await test.step('seating: two rooms of six', async () => {
    await instructor.seatWaiting(12);
    for (const program of programs) await program.enterRoom();
    for (const person of students.values()) {
      await expect(person.page.getByRole('heading', { name: 'You’re in' })).toBeHidden();
    }
    await expect(page.getByRole('region', { name: 'Room 2' })).toBeVisible();
    // As the wall calls it, and not by the room's code.
    await expect(student('Kim').page.getByRole('heading', { name: 'Room 2', level: 1 })).toBeVisible();
  });

  await test.step('all rooms begin', async () => {
    await instructor.startGames();
    await student('Ann').atTable('P1');
    await student('Bo').atTable('P1');
    await student('Kim').atTable('A3');
    await expect(instructor.card(1)).toContainText('Nothing chosen');
  });

  await test.step('a red army that captures by hand: the messenger never arrives, and nobody is told', async () => {
    await instructor.button('Pause all').click();
    await instructor.button('Resume all').click();
    await instructor.opener(1).click();
    await ask(student('Ann'), 1);
    const messengers = page.getByRole('region', { name: 'In the valley' });
    await messengers
      .getByRole('button', { name: /^prepare #1/ })
      .first()
      .click();
    await messengers.getByRole('button', { name: 'Capture' }).click();
    await expect(page.getByRole('region', { name: 'What happened' })).toContainText('is captured');
    await page.keyboard.press('Escape');
    await expect(instructor.opener(1)).toBeFocused();
  });

  await test.step('one drops out: shown as away, a bot keeps the seat, and gives it back', async () => {
    const context = student('Hana').page.context();
    await student('Hana').page.close();
    await expect(instructor.card(1).getByText('general 2: Hana, away')).toBeAttached();
    await instructor.opener(1).click();
    await instructor.button('Let a bot take over').click();
    await page.keyboard.press('Escape');
    await expect(instructor.card(1).getByText('general 2: a bot is playing for Hana')).toBeAttached();
    const back = new Person(await context.newPage(), 'Hana');
    students.set('Hana', back);
    await back.page.goto(`/class/${instructor.code}`);
    await back.atTable('A2');
    await back.button('Take my seat back').click();
    await expect(instructor.card(1).getByText('general 2: Hana', { exact: true })).toBeAttached();
  });

  await test.step('the games end', async () => {
    await instructor.endGames();
  });

  await test.step('a second game, with officers and generals changed', async () => {
    await expect(student('Ann').page.getByRole('heading', { name: 'Verdict' })).toBeVisible();
    await instructor.button('Play again').click();
    await student('Ann').atTable('A1');
    await student('Fay').atTable('P2');
    await instructor.endGames();
  });

  await test.step('the sessions are kept: records, verdicts and acts of four games in one file', async () => {
    await instructor.pastGames();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      instructor.button('Everything (ZIP)').click(),
    ]);
    const files = unzipSync(new Uint8Array(await readFile(await download.path())));
    const records = Object.entries(files).filter(([name]) => name.endsWith('.jsonl'));
    expect(records).toHaveLength(4);
    for (const [name, bytes] of records) {
      const text = new TextDecoder().decode(bytes);
      expect(judge(PROTOCOLS, readRecord(text)).ok, name).toBe(true);
      for (const who of NAMES) expect(text).not.toContain(JSON.stringify(who));
    }
    const acts = Object.entries(files).find(([name]) => name.endsWith('acts.csv'));
    expect(new TextDecoder().decode(acts?.[1])).toContain('prepare');
  });
  for (const program of programs) program.close();
});
