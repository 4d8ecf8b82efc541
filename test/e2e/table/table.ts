/** Six people at six browsers, in one room, from the home page to a game that has begun. */
import { readFile } from 'node:fs/promises';
import type { Browser, BrowserContextOptions } from '@playwright/test';
import { loadAllProtocols } from '../../../shared/protocols.ts';
import { readRecord } from '../../../shared/paxos/play/record.ts';
import type { ScriptLine } from '../../../shared/game/network.ts';
import { judge, type Judged } from '../../../shared/judge/judge.ts';
import { seatsOf, type Seat } from '../../../shared/game/seats.ts';
import { expect } from '../fixtures.ts';
import { Person } from './person.ts';

await loadAllProtocols();

export type People = ReadonlyMap<Seat, Person>;

export interface Table {
  readonly code: string;
  readonly at: (seat: Seat) => Person;
  readonly people: readonly Person[];
}

export interface TableSettings {
  readonly level: 'Guided' | 'Coached' | 'Exam';
  readonly walk?: 'Instant' | '1–2 s';
  readonly script?: readonly ScriptLine[];
}

/** The first officer opens the room, and so is its host. */
const HOST: Seat = 'P1';

/** Each person has a browser of their own. */
export async function sixPeople(browser: Browser, options: BrowserContextOptions = {}): Promise<People> {
  const people = new Map<Seat, Person>();
  for (const seat of seatsOf(3)) people.set(seat, await Person.arrive(browser, `Name of ${seat}`, options));
  return people;
}

export async function goHome(people: People): Promise<void> {
  for (const { page } of people.values()) await page.context().close();
}

/** A new room, entered from the home page. */
export async function sitDown(people: People, { level, walk = 'Instant', script = [] }: TableSettings): Promise<Table> {
  const at = (seat: Seat): Person => {
    const person = people.get(seat);
    if (!person) throw new Error(`nobody at ${seat}`);
    return person;
  };
  const host = at(HOST);
  const code = await host.open();
  await settle(host, level, walk, script);
  await host.sit(HOST);
  for (const seat of seatsOf(3)) {
    if (seat === HOST) continue;
    await at(seat).join(code);
    await at(seat).sit(seat);
    await expect(host.page.getByText(at(seat).name)).toBeVisible();
  }
  await host.button('Start game').click();
  for (const [seat, person] of people) await person.atTable(seat);
  return { code, at, people: [...people.values()] };
}

async function settle(host: Person, level: string, walk: string, script: readonly ScriptLine[]): Promise<void> {
  const { page } = host;
  await page.getByText('Settings', { exact: true }).click();
  await page.getByRole('group', { name: 'Help level' }).getByText(level, { exact: true }).click();
  await page.getByRole('group', { name: 'Messenger travel time' }).getByText(walk, { exact: true }).click();
  if (script.length > 0) await useScript(host, script);
}

/** In the lobby, with its settings open. */
export async function useScript(host: Person, script: readonly ScriptLine[]): Promise<void> {
  const { page } = host;
  await page.getByText('Advanced', { exact: true }).click();
  await page.getByLabel('Valley script (JSON)').fill(JSON.stringify(script));
  await host.button('Apply script').click();
  await expect(page.getByText(`Script applied (${script.length} entries)`)).toBeVisible();
}

export async function endGame(table: Table): Promise<void> {
  const host = table.at(HOST);
  await host.button('Menu').click();
  await host.button('End now').click();
  await host.button('Yes, end it now').click();
  for (const { page } of table.people) await expect(page.getByRole('heading', { name: 'Verdict' })).toBeVisible();
}

export interface Twice {
  /** The record. */
  readonly text: string;
  readonly record: Judged;
  readonly page: unknown;
}

/** What the judge says of the record that the host saves, and what the page says as it saves the verdict. */
export async function judgedTwice(host: Person): Promise<Twice> {
  const text = await saved(host, 'Download record');
  await host.page.getByRole('heading', { name: 'Everyone' }).click();
  return { text, record: judge(readRecord(text)), page: JSON.parse(await saved(host, 'Download verdict')) };
}

async function saved(person: Person, button: string): Promise<string> {
  const [download] = await Promise.all([person.page.waitForEvent('download'), person.button(button).click()]);
  return readFile(await download.path(), 'utf8');
}
