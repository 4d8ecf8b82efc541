/** People at browsers of their own, in one room, up to a game that has begun. */
import { readFile } from 'node:fs/promises';
import type { Browser, BrowserContextOptions, Page } from '@playwright/test';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import type { ScriptLine } from '#shared/engine/game/network.ts';
import { judge, type JudgeResult } from '#shared/engine/judge/judge.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { expect } from '../fixtures.ts';
import { fromMenu } from './replay.ts';
import { skipDawn } from './dawn.ts';
import { callOff } from './lesson.ts';
import { Person } from './person.ts';

export type People = ReadonlyMap<Seat, Person>;

export interface Table {
  readonly code: string;
  readonly at: (seat: Seat) => Person;
  readonly people: readonly Person[];
}

export interface TableSettings {
  readonly level: 'Blocks' | 'Warns' | 'Silent';
  readonly walk?: 'Instant' | '1–2 s';
  readonly script?: readonly ScriptLine[];
}

/** The first officer opens the room, and so is its host. */
const HOST: Seat = 'P1';

const NAMES: Partial<Record<Seat, string>> = { P1: 'Olga', P2: 'Omar', P3: 'Otto', A1: 'Ann', A2: 'Bo', A3: 'Cem' };

/** What is left of an iPhone's screen between Safari's bars. */
export const IPHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true } as const;

/** Each person has a browser of their own. */
export async function sixPeople(browser: Browser, options: BrowserContextOptions = {}): Promise<People> {
  const people = new Map<Seat, Person>();
  for (const seat of seatsOf(3)) people.set(seat, await Person.arrive(browser, NAMES[seat] ?? seat, options));
  return people;
}

export async function goHome(people: People): Promise<void> {
  for (const { page } of people.values()) await page.context().close();
}

function finder(people: People): Table['at'] {
  return (seat) => {
    const person = people.get(seat);
    if (!person) throw new Error(`nobody at ${seat}`);
    return person;
  };
}

/** A person takes over the place that this program holds. */
export async function takeOver(player: LivePlayer, browser: Browser, options: BrowserContextOptions): Promise<Person> {
  player.close();
  const person = await Person.arrive(browser, player.name, options);
  if (options.hasTouch === true) person.hands = 'tap';
  await person.page.addInitScript(([code, token]) => localStorage.setItem(`room/${code}`, token), [
    player.code,
    player.token,
  ] as const);
  await person.page.goto(`/room/${player.code}`);
  // On a phone, the notice may be folded into the seat's bar.
  await person.page.getByText(/^(That’s me|是我)$/).dispatchEvent('click');
  await expect(person.desk).toBeVisible();
  return person;
}

/** Everyone is on a phone, in a game of three armies. Programs have seen to the lobby. */
export async function onPhones(browser: Browser, origin: string, settings: RoomSettings): Promise<Table> {
  const host = await new LivePlayer(origin, NAMES[HOST] ?? HOST).open(settings);
  const players = new Map<Seat, LivePlayer>();
  for (const seat of protocolIn(PROTOCOLS, settings).outline.seats(3)) {
    const player = seat === HOST ? host : await new LivePlayer(origin, NAMES[seat] ?? seat).join(host.code);
    await player.sit(seat);
    players.set(seat, player);
  }
  expect(await host.arrange({ type: 'start' })).toEqual({ ok: true });
  const people = new Map<Seat, Person>();
  for (const [seat, player] of players) people.set(seat, await takeOver(player, browser, IPHONE));
  return { code: host.code, at: finder(people), people: [...people.values()] };
}

/** A new room, entered from the home page. */
export async function sitDown(people: People, { level, walk = 'Instant', script = [] }: TableSettings): Promise<Table> {
  const at = finder(people);
  const host = at(HOST);
  const code = await host.open();
  await settle(host, level, walk, script);
  await host.sit(HOST);
  for (const seat of seatsOf(3)) {
    if (seat === HOST) continue;
    await at(seat).join(code);
    await at(seat).sit(seat);
    await expect(host.page.getByText(at(seat).name, { exact: true })).toBeVisible();
  }
  await host.button('Start the battle').click();
  for (const [seat, person] of people) await person.atTable(seat);
  return { code, at, people: [...people.values()] };
}

async function settle(host: Person, level: string, walk: string, script: readonly ScriptLine[]): Promise<void> {
  const { page } = host;
  await page.getByText('Settings', { exact: true }).click();
  await page.getByRole('group', { name: 'Referee' }).getByText(level, { exact: true }).click();
  await page.getByRole('group', { name: 'Messenger travel time' }).getByText(walk, { exact: true }).click();
  if (script.length > 0) await useScript(host, script);
}

/** In the lobby, with its settings open. */
export async function useScript(host: Person, script: readonly ScriptLine[]): Promise<void> {
  const { page } = host;
  await page.getByText('Advanced', { exact: true }).click();
  await page.getByLabel('Valley script (JSON)').fill(JSON.stringify(script));
  await host.button('Apply script').click();
  await expect(page.getByText(`Applied ${script.length} entr`)).toBeVisible();
}

export async function endGame(table: Table): Promise<void> {
  await callOff(table.at(HOST).page);
  for (const { page } of table.people) await skipDawn(page);
}

export interface Twice {
  /** The record. */
  readonly text: string;
  readonly record: JudgeResult;
  readonly page: unknown;
}

/** What the judge says of the record that the replay saves, and the verdict that it saves. It returns to the result. */
export async function judgedTwice(host: Person): Promise<Twice> {
  const { page } = host;
  await host.button('Replay the game').click();
  const text = await saved(page, () => fromMenu(page, 'Download'));
  await page.keyboard.press('Escape');
  await fromMenu(page, 'Verdict');
  const verdict = await saved(page, () => host.button('Download verdict').click());
  await page.goBack();
  await expect(host.button('Replay the game')).toBeVisible();
  return { text, record: judge(PROTOCOLS, readRecord(text)), page: JSON.parse(verdict) };
}

async function saved(page: Page, press: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), press()]);
  return readFile(await download.path(), 'utf8');
}
