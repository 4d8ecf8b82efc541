/** A track's core path, as a student who makes no mistakes takes it on a phone. */
import type { Page } from '@playwright/test';
import { itemAddress, FIRST_TRACK, type Item } from '#shared/learning/course/course.ts';
import { HEAD_STARTS } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { puzzleModelOf, shortestSolution } from '#shared/learning/puzzles/puzzles.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { Reader, type Visit } from './reader.ts';

export const PHONE = { viewport: { width: 390, height: 664 }, locale: 'en-US' };

const START = '#app .start a.button';
const NEXT = '.next a:first-of-type';
const ONWARD = '.actions button.primary';
const ON_PAGE = 'main article button:enabled';
const SUGGESTED = '[data-move].hinted';
/** A general in the picture of two majorities. */
const PICK = '.picture button[aria-pressed]';
const TIMER = 'input[type=range]';
/** The steps of a script that aren't moves. */
const CONTROLS: Readonly<Partial<Record<string, string>>> = {
  '>': ONWARD,
  timer: TIMER,
  propose: '[data-move="propose 4 07:00"]',
  prove: '[data-move^=prove]',
  deliver: '.taps > :first-child',
  lose: '.taps > :last-child',
  A: '[data-pick="0"]',
  E: '[data-pick="4"]',
};
/** The way through each page or repair that suggests no move. `>` is its main button. */
const SCRIPTS: Readonly<Partial<Record<Item['id'], string>>> = {
  'no-report': '> > ask adopt',
  'no-promise': '> refuse lower',
  argument: '07:00 07:00 overlap reports promise highest',
  'who-knows': 'answer onward P1 answer onward P2 answer onward',
  'one-round': 'ask ask wait wait propose wait return prove',
  'one-seat': 'd11 d12 lose l13 deliver d11 d12 c01 d22 d23 d22 d23 > d21 d22 d11 s10 d11 d12 d21 lead1 d11 d12',
  'two-endings': 'tC vCB4 aCB4-1 > oA aAB3-2 tC vCB4 > empty',
  'log-repair': 'aAC3-3 aAC3-4 aAC3-5 > aAB3-5 aAB3-4 aAB3-5',
  'split-vote': 'tA tB tC > timer > > dice',
};
/** The textbook's choices, in the order of each workshop's blanks. */
const PAXOS_DESIGN = 'unique 2 highest accepted at-least disk 2'.split(' ');
const RAFT_DESIGN = 'once up-to-date 2 2 own-term refuse term conflict'.split(' ');
/** More than any item needs. */
const MAX_PRESSES = 40;

/** Presses the last of these controls, again and again, until `goal` is on the page. */
async function pressUntil(reader: Reader, controls: string, goal: string): Promise<void> {
  const { page } = reader;
  for (let presses = 0; presses < MAX_PRESSES; presses += 1) {
    await reader.watch(page.locator(`${controls}, ${goal}`));
    if ((await page.locator(goal).count()) > 0) return;
    await reader.click(page.locator(controls).last());
  }
  throw new Error(`${page.url()} never shows ${goal}`);
}

async function solvePuzzle(reader: Reader, id: string): Promise<void> {
  const { page } = reader;
  const puzzle = puzzleModelOf(ALL_PROTOCOLS, id).puzzle(id);
  const moves = puzzle.repeats === undefined ? shortestSolution(ALL_PROTOCOLS, id) : [];
  for (const move of moves.slice(HEAD_STARTS[id]?.length)) await reader.press(page.locator(`[data-move=${move}]`));
  // The first dawn waits for its protocol to load, which takes real time.
  if (moves.length > 0) await reader.watch(page.locator('.outcome'));
  const discovery = SCRIPTS[id];
  if (discovery !== undefined) await follow(reader, discovery);
  else if (puzzle.flaw !== null) {
    await follow(reader, id === 'first-report' ? '> newer' : '>');
    await reader.press(page.locator(`[data-choice="${puzzle.flaw.right}"]`));
    // A student who makes no mistakes would predict correctly, but every option costs one press.
    await reader.watch(page.locator(`[data-guess], ${NEXT}`));
    // An answer that is tapped on the board names up to two generals.
    for (const general of (await page.locator('[data-pick]').all()).slice(0, 2)) await reader.press(general);
    for (const guess of (await page.locator('[data-guess]').all()).slice(0, 1)) await reader.press(guess);
  }
  if (id === 'longest-log') return follow(reader, '> E A > A > >');
  await pressUntil(reader, ONWARD, `${NEXT}, ${PICK}`);
  for (const general of (await page.locator(PICK).all()).slice(-3).toReversed()) await reader.press(general);
}

/** Each choice opens the next blank line, and the first battle is won. */
async function writeDesign(reader: Reader, choices: readonly string[]): Promise<void> {
  const { page } = reader;
  await reader.press(page.locator('.editor button').first());
  for (const choice of choices) await reader.press(page.locator(`[data-choice="${choice}"]`));
  await pressUntil(reader, ONWARD, NEXT);
}

async function follow(reader: Reader, script: string): Promise<void> {
  for (const step of script.split(' ')) {
    const control = reader.page.locator(CONTROLS[step] ?? `[data-move="${step}"], [data-move^="${step} "]`).first();
    await reader.press(control);
    if (step === 'timer') await control.fill('150');
  }
}

async function sellTwice(reader: Reader): Promise<void> {
  for (const name of [/^Send/, /Alice.* 1$/, /Bob.* 2$/]) await reader.press(reader.page.getByRole('button', { name }));
  await pressUntil(reader, ON_PAGE, NEXT);
}

function complete(reader: Reader, item: Item): Promise<void> {
  if (item.id === 'replicas' || item.id === 'last-seat') return sellTwice(reader);
  if (item.kind === 'puzzle') return solvePuzzle(reader, item.id);
  if (item.id === 'raft-workshop') return writeDesign(reader, RAFT_DESIGN);
  if (item.kind === 'workshop') return writeDesign(reader, PAXOS_DESIGN);
  const script = SCRIPTS[item.id];
  if (script !== undefined) return follow(reader, script);
  return pressUntil(reader, `${ON_PAGE}, ${SUGGESTED}, ${ONWARD}`, NEXT);
}

/** `page` is a new visitor's. A press that leads to an item counts towards that item. */
export async function walkCourse(page: Page, home: string, track = FIRST_TRACK): Promise<ReadonlyMap<string, Visit>> {
  const reader = await Reader.at(page, track === FIRST_TRACK ? home : `${home}lessons?track=${track.id}`, START);
  const visits = new Map<string, Visit>();
  for (const item of track.items.filter(({ core }) => core)) {
    const link = page.locator(visits.size === 0 ? START : NEXT);
    const address = await link.getAttribute('href');
    if (address !== itemAddress(item)) throw new Error(`The way to ${item.id} leads to ${address}`);
    await reader.click(link);
    await page.locator(`a.primary[href="${address}"]`).waitFor({ state: 'detached' });
    if (visits.size === 0) await reader.startReading();
    await complete(reader, item);
    await reader.watch(page.locator(NEXT));
    visits.set(item.id, reader.finishItem());
  }
  return visits;
}
