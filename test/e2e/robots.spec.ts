/**
 * Following the rules reaches every lesson's goals with little paperwork. Pressing the most prominent control doesn't.
 * Only the long run plays every seat here. Every run plays them on simulated time, in desk-lessons.test.ts.
 */
import type { Locator, Page } from '@playwright/test';
import { LESSONS } from '../support/built-in-lessons.ts';
import { isLong } from '../support/seeds.ts';
import { expect, test } from './fixtures.ts';
import { endNow, optionsOn, recordGame, rightOption, startLesson, verdictOn } from './support/lesson.ts';
import { Person } from './support/person.ts';
import { RuleFollower } from './support/rule-follower.ts';

test.use({ locale: 'en-US', viewport: { width: 390, height: 844 } });

/** The first lessons teach the routine presses. Each later one may ask for this many. */
const ROUTINE = { taughtIn: 3, most: 4 };

/** The masher's sample: a wrong time, a wrong reply, a used number, and two lessons that rest on their question. */
const MASHED = ['five-armies as P2', 'one-general as A2', 'retry as P1', 'vanished as P2', 'two-armies as P1'];

/** In these parts the first stamp is always right, so only the question stops the masher. Don't add to them lightly. */
const QUESTION_ONLY = [
  // The officer has only one time to choose from.
  'one-officer as P1',
  'crossing as P2',
  'overtaken as P2',
  'same-raid as P2',
  // The stamps are in the order of the clock, and the reported time is the earlier one.
  'one-after-another as P2',
  'vanished as P2',
  // The general gets no letter that must be refused. No lesson recommends these seats, apart from the first.
  'no-general-knows as A1',
  'no-general-knows as A3',
  'one-officer as A2',
  'crossing as A3',
  'overtaken as A2',
  'retry as A2',
  'vanished as A2',
];

/** In these it gets no decision wrong, but never finishes: it keeps asking with a used number, or ordering the wrong time. */
const STUCK = [
  'retry as P1',
  'ghost-letter as P1',
  'sleeping-officer as P1',
  'duel as P1',
  'duel as P2',
  'crossing as A1',
  'overtaken as A1',
  'sleeping-officer as A1',
  'five-armies as A2',
];

for (const [index, lesson] of LESSONS.entries()) {
  // red-alone.spec.ts plays the red army, both with care and by tapping every messenger.
  for (const role of lesson.seats.filter((seat) => seat !== 'red')) {
    const part = `${lesson.id} as ${role}`;

    if (isLong || MASHED.includes(part)) {
      test(`a robot that mashes buttons misses a goal: ${part}`, async ({ page }) => {
        await recordGame(page);
        await startLesson(page, lesson.id, role);
        // Where there is a decision to make, even a masher who guesses every answer must fail.
        const isLucky = lesson.goals.some(({ kind }) => kind === 'decide') && !QUESTION_ONLY.includes(part);
        const pressed = await mash(page, isLucky);
        expect(pressed).not.toEqual([]);
        const missed = await page.getByRole('listitem').filter({ hasText: 'not reached' }).allInnerTexts();
        test.info().annotations.push({ type: 'presses', description: `${pressed.join(' | ')} → ${missed.join(' ')}` });
        expect(missed, pressed.join(' | ')).not.toEqual([]);
        if (isLucky && !STUCK.includes(part)) expect(missed.join(), pressed.join(' | ')).toContain('key decision');
        if (QUESTION_ONLY.includes(part)) expect(missed).toEqual([expect.stringContaining('You missed a question')]);
      });
    }

    if (!isLong && role !== lesson.seats[0]) continue;

    test(`a robot that follows the rules reaches all goals: ${part}`, async ({ page }) => {
      await recordGame(page);
      await startLesson(page, lesson.id, role);
      const player = new RuleFollower(new Person(page, 'Player'), lesson);
      await player.play();
      const routine = player.routine.join(' | ');
      test.info().annotations.push({ type: 'routine presses', description: routine });
      await expect(page.getByRole('heading', { name: 'All goals reached' })).toBeVisible();
      await expect(page.locator('header.won')).toBeVisible();
      await expect(page.locator('main')).not.toContainText(/defeat|stalemate/i);
      if (index >= ROUTINE.taughtIn) expect(player.routine.length, routine).toBeLessThanOrEqual(ROUTINE.most);
    });
  }
}

/** The masher gives up once it has pressed the same control on the same screen this often. */
const REPEATS = 3;
/** Ends a game in which every press changes something, such as ever higher ballot numbers. */
const MAX_PRESSES = 600;
const LOOK_MS = 100;

/** Presses the most prominent control until the lesson ends or nothing changes any more. Returns what it pressed. */
async function mash(page: Page, isLucky: boolean): Promise<readonly string[]> {
  const pressed: string[] = [];
  const screens: string[] = [];
  const desk = '.seat :is(.controls:not(.isWarning), .choice)';
  while (pressed.length < MAX_PRESSES) {
    const control = (await page.waitForFunction(mostProminent, desk)).asElement();
    if (control === null || (await verdictOn(page).isVisible())) break;
    const name = (await control.innerText()).replaceAll(/\s+/g, ' ').trim();
    const parts = page.locator('.seat :is(.field, .desk), [role=dialog], .closing');
    // The row of replies and a cell's count grow even if a press only gets the same replies again.
    const lines = (await parts.allInnerTexts()).flatMap((text) => text.replaceAll(/×\d+/g, '').split('\n'));
    const screen = [name, ...new Set(lines)].join();
    if (screens.filter((one) => one === screen).length >= REPEATS) break;
    screens.push(screen);
    pressed.push(name);
    const target = (await control.getAttribute('data-option')) === null ? control : await guess(page, isLucky);
    // The desk may change before the press.
    await target.click().catch(() => pressed.pop());
    await page.waitForTimeout(LOOK_MS);
  }
  if (!(await verdictOn(page).isVisible())) await endNow(page);
  await expect(page.getByRole('heading', { name: /goals? reached$/ })).toBeVisible();
  return pressed;
}

/** Options are shuffled, so pressing the first would leave the test's result to chance. */
async function guess(page: Page, isLucky: boolean): Promise<Locator> {
  const right = await rightOption(page);
  if (isLucky) return right;
  return optionsOn(page)
    .and(page.locator(`:not([data-option="${await right.getAttribute('data-option')}"])`))
    .first();
}

/**
 * Runs in the page. Returns the primary button of the dialog. Without one, it returns the first option of a choice that
 * hasn't been made, on the board or on the desk, or else the largest stamp. Returns null during a wait, and true after
 * the game.
 */
function mostProminent(desk: string): Element | true | null {
  if (document.querySelector('#lesson-over') !== null) return true;
  const dialog = document.querySelector('[role=dialog], dialog[open], .closing');
  const scope = dialog ?? document.querySelector(desk);
  if (scope === null || scope.matches('[aria-busy=true]')) return null;
  const offered = (selector: string, within = scope): Element[] =>
    [...within.querySelectorAll(selector)].filter(
      (one) =>
        one.checkVisibility() && !one.matches(':disabled, [aria-disabled=true], [aria-hidden=true], [data-move=wait]'),
    );
  const OPTION = '[aria-pressed], [data-option], label:has(input[type=radio], input[type=checkbox])';
  const board = dialog === null ? offered('.board', document.body) : [];
  const unmade = [...board, ...offered('[role=group], fieldset, ul:has([data-option])')].filter(
    (choice) => choice.querySelector('[aria-pressed=true], :checked') === null,
  );
  const area = (one: Element): number => one.clientWidth * one.clientHeight;
  const [largest] = offered('button').sort((a, b) => area(b) - area(a));
  return offered('.primary')[0] ?? unmade.flatMap((choice) => offered(OPTION, choice))[0] ?? largest ?? null;
}
