/** Plays a class up to the moment that the manual shows. */
import type { Browser } from '@playwright/test';
import { PLANS } from '../../shared/class/model/plan.ts';
import type { Seat } from '../../shared/engine/game/seats.ts';
import { nextMove } from '../../shared/protocols/paxos/march/bots.ts';
import { CLASS_DEFAULTS } from '../support/class-state.ts';
import { LiveInstructor, LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { openInstructorLink } from './table/class.ts';
import { Person } from './table/person.ts';
import { IPHONE } from './table/table.ts';
import { picture } from './table/picture.ts';

const NAMES = `Ann Bo Cem Dara Eli Fay Gus Hana Ivo Jun Kai Lena Mei Nia Omar Pia Quinn Ravi Sam Tara Uma Vik Wen Yara`;
const LOOK = { locale: 'en-US', colorScheme: 'light', reducedMotion: 'reduce', deviceScaleFactor: 1.5 } as const;

test.use({ locale: 'en-US', colorScheme: 'light', viewport: { width: 1180, height: 760 }, deviceScaleFactor: 1.5 });

/** These students play by the rules until the condition holds. */
async function playUntil(students: readonly LiveStudent[], holds: () => boolean | Promise<boolean>): Promise<void> {
  const step = async () => {
    for (const student of students) {
      const move = nextMove(student.view, student.view.at);
      if (move !== null) await student.act(move);
    }
    return holds();
  };
  await expect.poll(step, { intervals: [100] }).toBe(true);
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

test('an officer, a general and their instructor see the first night of a class @picture', async ({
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

  const [first, second, third, fourth] = instructor.desk.rooms.map((room) =>
    students.filter((one) => one.code === room),
  );
  const at = (seat: Seat) => first.find((one) => one.room?.you.seat === seat);
  const hasOrder =
    ([one]: readonly LiveStudent[], fort: number) =>
    () =>
      one.view.pages[fort - 1].order !== null;
  const without = (room: readonly LiveStudent[], seat: Seat) => room.filter((one) => one.room?.you.seat !== seat);
  const [officer, general] = await Promise.all([
    onPhone(at('P1'), code, browser, baseURL),
    onPhone(at('A3'), code, browser, baseURL),
    playUntil(second, hasOrder(second, 3)),
    playUntil(without(third, 'P2'), hasOrder(third, 3)),
    playUntil(without(fourth, 'P3'), hasOrder(fourth, 2)),
  ]);
  await officer.move(officer.button('Ask with #4'));
  await officer.move(officer.button(/^Send /));
  const promises = officer.cards(/^promise/);
  await playUntil([at('A1'), at('A2')], async () => (await promises.count()) === 2);
  await general.press(general.button('Write down #4'));
  await expect(page.getByRole('listitem', { name: 'Room 2' })).toContainText('Night 1');

  await picture('dashboard', page);
  for (const one of [instructor, ...students]) one.close();
});
