/** A class at real browsers: its instructor, and students who come in by its code. */
import type { Browser, BrowserContextOptions, Locator, Page } from '@playwright/test';
import { PIN } from '../../support/by-name.ts';
import { LiveInstructor } from '../../support/live-class.ts';
import { expect } from '../fixtures.ts';
import { Person } from './person.ts';

const LONG_WALK_MS = 600_000;

export class Instructor extends Person {
  code = '';

  /** Opens a class from My classes. */
  async openClass(): Promise<string> {
    await this.page.goto('/desk');
    await this.button(/^Start a class$/).click();
    await this.page.waitForURL(/\/desk\/[A-Z0-9]+$/);
    this.code = new URL(this.page.url()).pathname.slice('/desk/'.length);
    return this.code;
  }

  async tab(name: 'Teach' | 'Meetings' | 'Students' | 'Marks' | 'Settings'): Promise<void> {
    await this.page.getByRole('tab', { name, exact: true }).click();
  }

  /** Opens the form for the first meeting's homework. */
  async addHomework(): Promise<void> {
    await this.tab('Meetings');
    await this.button('More for meeting 1').click();
    await this.button('Add homework').last().click();
  }

  /** Opens an assignment's dialog from its row. */
  async openHomework(title: string): Promise<Locator> {
    await this.tab('Meetings');
    await this.page.getByRole('button', { name: title, exact: true }).click();
    return this.page.getByRole('dialog', { name: title });
  }

  async pastGames(): Promise<void> {
    await this.tab('Meetings');
    await this.page.getByRole('heading', { name: 'Games played' }).click();
  }

  /** The bar along the bottom of Teach. A new class has none until it has begun or has a plan of its own. */
  get plan(): Locator {
    return this.page.getByRole('region', { name: 'Agenda' });
  }

  /** The button that leads on, once it says this: the bar's Next, or a new class's offer to teach its prepared plan. */
  next(does: string): Locator {
    const offer = this.page.getByRole('region', { name: 'Teach a meeting' });
    return this.plan
      .getByRole('button', { name: new RegExp(`^Next: ${does}`) })
      .or(offer.getByRole('button', { name: new RegExp(`^${does}`) }))
      .last();
  }

  async editPlan(): Promise<void> {
    await this.button(/^Edit (the )?agenda$/)
      .first()
      .click();
  }

  /** Goes straight to a step of the plan, from the bar. */
  async jumpTo(step: string): Promise<void> {
    await this.plan.getByRole('listitem').getByRole('button', { name: step }).first().click();
    await this.button('Go to this step').click();
  }

  get seating(): Locator {
    return this.page.getByRole('link', { name: 'Seating' });
  }

  /** All of them by hand, where the plan is not followed. */
  async seatWaiting(count: number): Promise<void> {
    await this.tab('Teach');
    await this.seating.click();
    await this.button(`Seat waiting students (${count})`).click();
  }

  /** Goes to an Everyone plays step, which seats whoever waits and starts a game in every room. */
  async startGames(): Promise<void> {
    await planOneGame(this.page);
    await besideDesk(this.page, (instructor) => instructor.rule({ type: 'go', from: 0, to: 1 }));
    await this.tab('Teach');
  }

  /** Unfolds the controls for all rooms, such as the speed, unless they are showing. */
  async moreControls(): Promise<void> {
    const menu = this.button('More controls');
    if ((await menu.getAttribute('aria-expanded')) === 'false') await menu.click();
  }

  async endGames(): Promise<void> {
    await this.moreControls();
    await this.button('End now').click();
    await this.button(/^Yes, end/).click();
    await this.page.keyboard.press('Escape');
  }

  /** It opens a room, whatever that has come to: a minute without an act makes it stuck. */
  opener(number: number): Locator {
    return this.button(new RegExp(`^Open room ${number}, `));
  }

  /** A room's card on the board. */
  card(number: number): Locator {
    return this.page.getByRole('listitem', { name: `Room ${number}` });
  }
}

export async function instructorAt(page: Page): Promise<Instructor> {
  const instructor = new Instructor(page, 'Ms Wu');
  await instructor.openClass();
  return instructor;
}

/** Opens an instructor's link in a browser that doesn't have it yet. */
export async function openInstructorLink(page: Page, link: string): Promise<void> {
  await page.goto(link);
  const confirm = page.getByRole('button', { name: /^(Continue as the instructor|以教师身份继续)$/ });
  await confirm.click();
  await expect(confirm).toBeHidden();
}

/** Acts for the instructor of this page, on a connection of its own. */
export async function besideDesk(desk: Page, act: (instructor: LiveInstructor) => Promise<unknown>): Promise<void> {
  const { origin, pathname } = new URL(desk.url());
  // The ids of its commands begin with its name, and none may come twice.
  const instructor = new LiveInstructor(origin, crypto.randomUUID().slice(0, 8));
  instructor.code = pathname.slice('/desk/'.length);
  const token = await desk.evaluate((code) => localStorage.getItem(`desk/${code}`) ?? '', instructor.code);
  await instructor.enterClass(token);
  for (const code of instructor.desk.rooms) {
    await instructor.request('enter', { code, token, session: null, have: 0, beside: true });
  }
  await act(instructor);
  instructor.close();
}

/** Replaces the prepared plan with one game, for which the rooms keep their settings. */
export async function planOneGame(desk: Page): Promise<void> {
  const steps = (['arrive', 'play', 'end'] as const).map((kind) => ({ kind, minutes: 10 }));
  await besideDesk(desk, (instructor) => instructor.rule({ type: 'set-steps', steps }));
}

/** Game time in all rooms of the class that this page leads. */
export async function setSpeed(desk: Page, speed: 1 | 8): Promise<void> {
  await besideDesk(desk, async (instructor) => {
    for (const room of instructor.desk.rooms) {
      const command = { type: 'speed', speed } as const;
      expect(await instructor.request('arrange', { id: instructor.newId(), room, command })).toMatchObject({
        ok: true,
      });
    }
  });
}

/** Makes a discussion the next step. */
export async function planDiscussion(desk: Page): Promise<void> {
  await besideDesk(desk, (instructor) => {
    const { steps, at } = instructor.desk.agenda;
    return instructor.rule({
      type: 'set-steps',
      steps: steps.toSpliced(at + 1, 0, { id: 'added', kind: 'discuss', minutes: null }),
    });
  });
}

/** In the games to come, messengers stay in the valley until a hand is laid on them. */
export async function keepMessengersWalking(desk: Page): Promise<void> {
  await besideDesk(desk, (instructor) => {
    const { settings } = instructor.desk;
    const valley = { ...settings.room.valley, walk: [LONG_WALK_MS, LONG_WALK_MS] as const };
    return instructor.rule({ type: 'settle', settings: { ...settings, room: { ...settings.room, valley } } });
  });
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
  await page.getByRole('textbox', { name: /Your name/ }).fill(name);
  await page.getByRole('button', { name: /^Join/ }).click();
  await givePin(page);
  await expect(page.getByRole('heading', { name: 'You’re in' })).toBeVisible();
  return person;
}

/** Answers the step after the name, which asks a new student to choose a PIN and anybody else to enter theirs. */
export async function givePin(page: Page, pin = PIN): Promise<void> {
  const field = page.locator('input[name=password]');
  await field.fill(pin);
  await field.press('Enter');
  await expect(field).toBeHidden();
}

/** Fills in the form of a class's or a homework's page. */
export async function giveNameAndPin(page: Page, name: string, pin = PIN): Promise<void> {
  const field = page.locator('#app').getByRole('textbox', { name: /^(Your name|你的名字)$/ });
  await field.fill(name);
  await field.press('Enter');
  await givePin(page, pin);
}

/** Presses a clicker's key on the projector, late enough not to count as a bounce. */
export async function useClicker(wall: Page, key = 'PageDown'): Promise<void> {
  await expect(wall.getByRole('main')).toHaveAttribute('data-settled', 'true');
  await wall.keyboard.press(key);
}

/** Opens the first moment of a discussion's shortlist. */
export async function startVote(page: Page): Promise<void> {
  const button = (name: RegExp) => page.getByRole('button', { name });
  await button(/Discuss this one|讨论这个时刻/).click();
  await button(/^(Reveal to the class|向全班揭晓)$/).waitFor();
}

/** Answers a marked question. */
export async function confirmOption(option: Locator): Promise<void> {
  await option.click();
  await option
    .page()
    .getByRole('button', { name: /^(Confirm my answer|确认答案)$/ })
    .click();
}
