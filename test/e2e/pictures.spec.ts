/** Plays a class up to the moment that the README and the manual show. `npm run screens -- pictures` saves the pictures. */
import path from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { PLANS } from '../../shared/class/model/plan.ts';
import { acceptorsOf, proposersOf, type Seat } from '../../shared/game/seats.ts';
import { CLASS_DEFAULTS } from '../support/class-state.ts';
import { LiveInstructor, LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { openInstructorLink } from './table/class.ts';
import { preparePromise } from './table/general.ts';
import { pick } from './table/officer.ts';
import { Person } from './table/person.ts';
import { IPHONE } from './table/table.ts';

const NAMES = `Ann Bo Cem Dara Eli Fay Gus Hana Ivo Jun Kai Lena Mei Nia Omar Pia Quinn Ravi Sam Tara Uma Vik Wen Yara`;
const GENERALS = acceptorsOf(3);
const LOOK = { locale: 'en-US', colorScheme: 'light', reducedMotion: 'reduce', deviceScaleFactor: 1.5 } as const;

test.use({ locale: 'en-US', colorScheme: 'light', viewport: { width: 1180, height: 760 }, deviceScaleFactor: 1.5 });

interface Room {
  readonly at: (seat: Seat) => LiveStudent;
  /** The officer who may ask at once. */
  readonly officer: Seat;
  /** That officer's first proposal number. */
  readonly n: number;
}

function roomOf(students: readonly LiveStudent[], code: string): Room {
  const at = (seat: Seat): LiveStudent => {
    const student = students.find((one) => one.code === code && one.room?.you.seat === seat);
    if (!student) throw new Error(`nobody is ${seat} in ${code}`);
    return student;
  };
  const first = at('P1').room?.game?.header.campaign?.backOff?.starts.indexOf(0) ?? 0;
  return { at, officer: proposersOf(3)[first] ?? 'P1', n: first + 1 };
}

async function promise(general: LiveStudent, { officer, n }: Room): Promise<void> {
  const re = await general.letter('prepare', officer);
  await general.do({ type: 'answer', re, entry: { promised: n }, reply: { kind: 'promise', accepted: null } });
}

async function gatherPromises(room: Room): Promise<void> {
  await room.at(room.officer).do({ type: 'prepare', to: GENERALS, n: room.n });
  for (const general of GENERALS) await promise(room.at(general), room);
}

async function choose(room: Room, value: string): Promise<void> {
  const { at, officer, n } = room;
  await gatherPromises(room);
  for (const general of GENERALS) await at(officer).letter('promise', general);
  await at(officer).do({ type: 'accept', to: GENERALS, n, value });
  for (const general of GENERALS.map(at)) {
    const re = await general.letter('accept', officer);
    await general.do({ type: 'answer', re, entry: { accepted: { n, value } }, reply: { kind: 'accepted' } });
  }
}

async function onPhone(student: LiveStudent, code: string, browser: Browser, baseURL: string): Promise<Person> {
  student.close();
  const person = await Person.arrive(browser, student.name, { ...IPHONE, ...LOOK, baseURL });
  await person.page.addInitScript(([key, token]) => localStorage.setItem(key, token), [
    `class/${code}`,
    student.token,
  ] as const);
  await person.page.goto(`/class/${code}`);
  await person.button('That’s me').click();
  await expect(person.desk).toBeVisible();
  return person;
}

/** Saves screenshots side by side, at one height. */
async function savePicture(page: Page, name: string, height: number, screens: readonly Buffer[]): Promise<void> {
  await page.setContent(`<style>
    main { display: flex; gap: 16px; width: max-content; padding: 16px; background: #ded0b3; }
    img { height: ${height}px; border-radius: 10px; box-shadow: 0 2px 10px #0005; }
  </style><main>${screens.map((png) => `<img src="data:image/png;base64,${png.toString('base64')}">`).join('')}</main>`);
  const file = path.join(import.meta.dirname, '../../docs/screens', `${name}.jpg`);
  await page.locator('main').screenshot({ path: file, quality: 75 });
}

test('an officer, a general and their instructor see the first night of a class', async ({
  page,
  browser,
  baseURL: origin,
}) => {
  const baseURL = origin ?? '';
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass(CLASS_DEFAULTS);
  const students = NAMES.split(' ').map((name) => new LiveStudent(baseURL, name));
  for (const student of students) await student.attend(code, student.name);
  await openInstructorLink(page, `/desk/${code}#${instructor.token}`);
  await instructor.rule({ type: 'set-steps', steps: [...PLANS[50]] });
  await instructor.rule({ type: 'go', from: 0, to: PLANS[50].findIndex(({ kind }) => kind === 'missions') });
  for (const student of students) {
    await student.enterRoom();
    await student.until(() => student.room?.phase === 'playing', 'the first night');
    await student.enter(true);
  }

  const [first, second, third, fourth] = instructor.desk.rooms.map((room) => roomOf(students, room));
  if (!first || !second || !third || !fourth) throw new Error('the class has too few rooms');
  const [officer, general] = await Promise.all([
    onPhone(first.at(first.officer), code, browser, baseURL),
    onPhone(first.at('A3'), code, browser, baseURL),
    choose(second, '07:00'),
    choose(third, '06:00'),
    gatherPromises(fourth),
  ]);
  await officer.move(officer.stamp(`Ask with #${first.n}`));
  for (const other of [first.at('A1'), first.at('A2')]) await promise(other, first);
  await pick(officer, `promise #${first.n},`);
  await preparePromise(general, first.n);
  await expect(page.getByRole('listitem', { name: 'Room 2' })).toContainText('Night 1');

  if (process.env['SCREENS'] === '1') {
    const phones = [await officer.page.screenshot(), await general.page.screenshot()];
    const dashboard = await page.screenshot();
    const canvas = await browser.newPage({ viewport: { width: 2000, height: 800 }, deviceScaleFactor: 1 });
    await savePicture(canvas, 'class', 620, [...phones, dashboard]);
    await savePicture(canvas, 'phones', 560, phones);
    await savePicture(canvas, 'dashboard', 620, [dashboard]);
  }
  for (const one of [instructor, ...students]) one.close();
});
