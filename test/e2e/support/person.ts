/** Somebody at a browser of their own, who does what people do: with a mouse, a finger or the keyboard. */
import type { Browser, BrowserContextOptions, Locator, Page } from '@playwright/test';
import { armyOf, isAcceptor, type Acceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { CellState } from '#shared/protocols/paxos/table/table.ts';
import { expect } from '../fixtures.ts';

export function nameOf(seat: Seat): string {
  return `${isAcceptor(seat) ? 'general' : 'officer'} ${armyOf(seat)}`;
}

/** More than a seat's page has controls. */
const MAX_TABS = 60;

export class Person {
  readonly page: Page;
  readonly name: string;
  /** How the person presses the controls of the board. */
  hands: 'click' | 'tap' | 'keys' = 'click';

  constructor(page: Page, name: string) {
    this.page = page;
    this.name = name;
  }

  static async arrive(browser: Browser, name: string, options: BrowserContextOptions): Promise<Person> {
    const context = await browser.newContext({ locale: 'en-US', ...options });
    return new Person(await context.newPage(), name);
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name });
  }

  get desk(): Locator {
    return this.page.locator('.seat .desk');
  }

  /** The desk's one line. */
  get prompt(): Locator {
    return this.desk.getByRole('heading');
  }

  /** The letter that lies open on the desk. */
  get letter(): Locator {
    return this.desk.getByRole('article');
  }

  /** Why the last tap sent nothing. */
  get warning(): Locator {
    return this.page.locator('.seat').getByRole('alert');
  }

  /** A string is the whole of the stamp's name, of its label after its face, or of a labelled stamp's title. */
  stamp(name: string | RegExp): Locator {
    if (name instanceof RegExp) return this.desk.getByRole('button', { name });
    const words = RegExp.escape(name).replaceAll('\\x20', '\\s');
    const title = this.page.locator('b', { hasText: new RegExp(`^${words}$`) });
    const labelled = this.desk.locator('button[aria-label]:visible', { has: title });
    return this.desk.getByRole('button', { name: new RegExp(`(^|: )${words}$`) }).or(labelled);
  }

  /** A row of the table of rounds. */
  round(n: number): Locator {
    return this.page.locator(`.seat tr[data-round="${n}"]`);
  }

  cell(n: number, general: Acceptor): Locator {
    return this.round(n)
      .getByRole('cell')
      .nth(armyOf(general) - 1);
  }

  cells(n: number, state: CellState): Locator {
    return this.round(n).locator(`.cell.${state}`);
  }

  /** The pinned letters with these words, on a board without a table. */
  cards(words: string | RegExp): Locator {
    return this.page.locator('.seat .field p.face').filter({ has: this.page.locator('.hidden', { hasText: words }) });
  }

  async press(control: Locator): Promise<void> {
    if (this.hands !== 'keys') return control[this.hands]();
    await expect(control).toBeEnabled();
    const isReached = () => control.evaluate((element) => element === document.activeElement);
    for (let tabs = 0; tabs < MAX_TABS && !(await isReached()); tabs += 1) await this.page.keyboard.press('Tab');
    await expect(control).toBeFocused();
    await this.page.keyboard.press('Enter');
  }

  /** Presses the control that completes a move, and waits until the move is in the log. */
  async move(control: Locator): Promise<void> {
    await this.press(control);
    await expect(this.page.locator('.desk [aria-busy=true]')).toHaveCount(0);
    expect(await this.warning.allInnerTexts()).toEqual([]);
  }

  /** Opens a drawer below the desk. */
  async drawer(name: string | RegExp): Promise<Locator> {
    const drawers = this.page.getByRole('navigation', { name: /^(Panels|面板)$/ });
    await this.press(drawers.getByRole('button', { name }));
    return this.page.getByRole('dialog', { name });
  }

  /** Opens the form under More. */
  async freeForm(): Promise<Locator> {
    const more = await this.drawer(/^(More|更多)$/);
    await this.press(more.locator('summary'));
    return more.getByRole('form');
  }

  /** Opens a room for a battle, with its host watching. Returns its code. */
  async open(): Promise<string> {
    const code = await this.createRoom();
    await this.stand();
    return code;
  }

  async stand(): Promise<void> {
    await this.button(/^Leave seat/).click();
    await expect(this.button('Take any seat')).toBeVisible();
  }

  /** Picks a game, a scene or a setting in the lobby. */
  async choose(option: string): Promise<void> {
    await this.page.locator('label').getByText(option, { exact: true }).click();
  }

  /** Creates a room from the home page, and returns its code. */
  async createRoom(): Promise<string> {
    await this.page.goto('/');
    await this.page.getByLabel('Your name').fill(this.name);
    await this.button('Create room').click();
    await this.page.waitForURL(/\/room\/[A-Z0-9]+$/);
    return new URL(this.page.url()).pathname.slice('/room/'.length);
  }

  /** Joins from the home page, by the code as somebody has read it out. */
  async join(code: string): Promise<void> {
    await this.page.goto('/');
    await this.page.getByLabel('Room or class code').fill(`${code.slice(0, 3).toLowerCase()} ${code.slice(3)}`);
    await this.page.getByLabel('Your name').fill(this.name);
    await this.button('Join').click();
    await this.page.waitForURL(`/room/${code}`);
  }

  async sit(seat: Seat): Promise<void> {
    const free = this.button(`Sit here: ${nameOf(seat)}`);
    const own = this.button(`Leave seat: ${nameOf(seat)}`);
    // A newcomer may be given this very seat at any moment.
    await expect(async () => {
      await free.evaluateAll((buttons) => buttons[0]?.click());
      expect(await own.isVisible()).toBe(true);
    }).toPass();
  }

  async atTable(seat: Seat): Promise<void> {
    await expect(this.page.getByRole('heading', { name: nameOf(seat), level: 1 })).toBeVisible();
  }
}
