/** Following the rules reaches every lesson's goals with little paperwork. Pressing the most prominent control doesn't. */
import type { Page } from '@playwright/test';
import { LESSONS } from '../support/built-in-lessons.ts';
import type { Role } from '../../shared/learning/lessons/goals.ts';
import { expect, test } from './fixtures.ts';
import { endNow, recordGame, startLesson, verdictOn } from './table/lesson.ts';
import { Person } from './table/person.ts';
import { RuleFollower } from './table/rule-follower.ts';

test.use({ locale: 'en-US', viewport: { width: 390, height: 844 } });

/** The first lessons teach the routine presses. Each later one may ask for this many. */
const ROUTINE = { taughtIn: 3, most: 4 };

for (const [index, lesson] of LESSONS.entries()) {
  for (const role of lesson.seats) {
    const part = `${lesson.id} as ${role}`;

    test(`the masher misses a goal: ${part}`, async ({ page }) => {
      await startLesson(page, lesson.id, role);
      const pressed = await mash(page, role);
      expect(pressed).not.toEqual([]);
      const missed = await page.getByRole('listitem').filter({ hasText: 'not reached' }).allInnerTexts();
      test.info().annotations.push({ type: 'presses', description: `${pressed.join(' | ')} → ${missed.join(' ')}` });
      // One option of a question is right, and sometimes it comes first.
      if (missed.length === 0) expect(lesson.goals, 'only a lucky guess may do').toContainEqual({ kind: 'answer' });
    });

    // The red army has no rules to follow, and red-alone.spec.ts plays it.
    if (role === 'red') continue;

    test(`the rule follower reaches all goals: ${part}`, async ({ page }) => {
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
const MOST_PRESSES = 600;
const LOOK_MS = 100;

/** Presses the most prominent control until the lesson ends or nothing changes any more. Returns what it pressed. */
async function mash(page: Page, role: Role): Promise<readonly string[]> {
  const pressed: string[] = [];
  const screens: string[] = [];
  const desk = role === 'red' ? ':has(> #picked-messenger)' : '.seat .controls';
  while (pressed.length < MOST_PRESSES) {
    const control = (await page.waitForFunction(mostProminent, desk)).asElement();
    if (control === null || (await verdictOn(page).isVisible())) break;
    const name = (await control.innerText()).replaceAll(/\s+/g, ' ').trim();
    // The log of arrivals grows even if a press only gets the same replies again.
    const parts = page.locator(role === 'red' ? 'main' : '.seat :is(.field, .desk), [role=dialog], .closing');
    const screen = name + (await parts.allInnerTexts()).join();
    if (screens.filter((one) => one === screen).length >= REPEATS) break;
    screens.push(screen);
    pressed.push(name);
    // The desk may change before the press.
    await control.click().catch(() => pressed.pop());
    await page.waitForTimeout(LOOK_MS);
  }
  if (!(await verdictOn(page).isVisible())) await endNow(page);
  await expect(page.getByRole('heading', { name: /goals? reached$/ })).toBeVisible();
  return pressed;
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
      (one) => one.checkVisibility() && !one.matches(':disabled, [aria-disabled=true], [aria-hidden=true]'),
    );
  const OPTION = '[aria-pressed], [data-option], label:has(input[type=radio], input[type=checkbox])';
  const board = dialog === null ? offered('.board', document.body) : [];
  const unmade = [...board, ...offered('[role=group], fieldset')].filter(
    (choice) => choice.querySelector('[aria-pressed=true], :checked') === null,
  );
  const area = (one: Element): number => one.clientWidth * one.clientHeight;
  const [largest] = offered('button').sort((a, b) => area(b) - area(a));
  return offered('.primary')[0] ?? unmade.flatMap((choice) => offered(OPTION, choice))[0] ?? largest ?? null;
}
