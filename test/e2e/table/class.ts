/** A class at real browsers: its instructor, and students who come in by its code. */
import type { Browser, BrowserContextOptions, Locator } from '@playwright/test';
import { LiveInstructor } from '../../support/live-class.ts';
import { expect } from '../fixtures.ts';
import { Person } from './person.ts';

export class Instructor extends Person {
  code = '';

  /** Opens a class from the home page. */
  async openClass(): Promise<string> {
    await this.page.goto('/');
    await this.button(/^Start a class$/).click();
    await this.page.waitForURL(/\/desk\/[A-Z0-9]+$/);
    this.code = new URL(this.page.url()).pathname.slice('/desk/'.length);
    return this.code;
  }

  async tab(name: 'Now' | 'People' | 'Seats' | 'Rooms' | 'Lessons' | 'Results'): Promise<void> {
    await this.page.getByRole('tab', { name, exact: true }).click();
  }

  /** The plan of the class, with the one button that leads on. */
  get rail(): Locator {
    return this.page.getByRole('region', { name: 'The plan' });
  }

  /** That button, once it says so. */
  next(does: string): Locator {
    return this.rail.getByRole('button', { name: new RegExp(`^next ${does}`) });
  }

  /** All of them by hand, where the plan is not followed. */
  async seatWaiting(count: number): Promise<void> {
    await this.tab('Seats');
    await this.button(`Seat everyone who waits (${count})`).click();
  }

  /** A room's card on the board. */
  card(number: number): Locator {
    return this.page.getByRole('listitem', { name: `Room ${number}` });
  }
}

export async function instructorAt(page: Person['page']): Promise<Instructor> {
  const instructor = new Instructor(page, 'Ms Wu');
  await instructor.openClass();
  return instructor;
}

/** Game time in all rooms of the class that this page leads. Nobody reads along while the last orders take their 30 seconds. */
export async function setSpeed(desk: Person['page'], speed: 1 | 8): Promise<void> {
  const { origin, pathname } = new URL(desk.url());
  const instructor = new LiveInstructor(origin, 'instructor');
  instructor.code = pathname.slice('/desk/'.length);
  const token = await desk.evaluate((code) => localStorage.getItem(`desk/${code}`) ?? '', instructor.code);
  await instructor.enterClass(token);
  for (const room of instructor.desk.rooms) {
    await instructor.request('enter', { code: room, token, session: null, have: 0, beside: true });
    const answer = await instructor.request('arrange', {
      id: crypto.randomUUID(),
      room,
      command: { type: 'speed', speed },
    });
    expect(answer).toMatchObject({ ok: true });
  }
  instructor.close();
}

/** From the home page, as the code is read out. */
export async function attend(
  browser: Browser,
  code: string,
  name: string,
  options: BrowserContextOptions = {},
): Promise<Person> {
  const person = await Person.arrive(browser, name, options);
  const { page } = person;
  await page.goto('/');
  await page.getByRole('textbox', { name: /code/ }).fill(`${code.slice(0, 3).toLowerCase()} ${code.slice(3)}`);
  await page.getByRole('textbox', { name: /your name/ }).fill(name);
  await page.getByRole('button', { name: /^Join/ }).click();
  await page.waitForURL(`/class/${code}`);
  await expect(page.getByRole('heading', { name: 'You are in' })).toBeVisible();
  return person;
}
