/** A lesson that is played alone: starting it, ending it early, and the key of its current question. */
import type { Locator, Page } from '@playwright/test';
import type { PlayerEvent } from '#shared/engine/game/redact.ts';
import type { LessonRole } from '#shared/learning/lessons/goals.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { LogFrame } from '#shared/wire/wire.ts';
import { expect } from '../fixtures.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';

/** Matches only once a lesson's closing questions have been answered. */
export const verdictOn = (page: Page): Locator =>
  page.locator('main:not(:has(.closing))').getByRole('heading', { name: /^(Verdict|裁决)$/, level: 1 });

/** A scene's question, on a sheet over the board or under the result. */
export const questionOn = (page: Page): Locator => page.getByRole('dialog').or(page.locator('.closing:visible'));

export const optionsOn = (page: Page): Locator => questionOn(page).locator('[data-option]');

/** Starts from the lesson's own page, in the recommended role unless another is given. */
export async function startLesson(page: Page, id: string, role?: LessonRole): Promise<void> {
  await page.goto(`/lessons/${id}`);
  const start = page.getByRole('button', { name: /^(Start|开始)$/ });
  await expect(start).toBeVisible();
  const roles = page.getByRole('combobox');
  if (role !== undefined && (await roles.isVisible())) await roles.selectOption(role);
  await start.click();
  await page.waitForURL(/\/room\//);
}

/** Ends the game from a seat's menu. */
export async function callOff(page: Page): Promise<void> {
  for (const name of [/^(Menu|菜单)$/, /^(End now|立即结束)$/, /^(Yes, end it now|确定结束)$/]) {
    await page.getByRole('button', { name }).click();
  }
}

export async function endNow(page: Page): Promise<void> {
  await callOff(page);
  await expect(verdictOn(page)).toBeVisible();
}

/** Clicks a control, and waits until that very element is gone. The next card may have one of the same name. */
export async function pressAway(control: Locator): Promise<void> {
  const handle = await control.elementHandle();
  await handle.click();
  await handle.waitForElementState('hidden');
}

/** The part of a message from the game's worker that describes the game. */
interface Update {
  readonly room?: RoomView;
  readonly log?: LogFrame | null;
}

/** Questions differ from game to game. This records what the page learns of its game, so call it before navigating. */
export async function recordGame(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const updates: unknown[] = [];
    class Recorded extends MessageChannel {
      constructor() {
        super();
        this.port1.addEventListener(
          'message',
          ({ data }: MessageEvent<{ frame?: string; args?: unknown[]; answer?: unknown } | null>) => {
            updates.push(data?.frame === undefined ? (data?.answer ?? {}) : { [data.frame]: data.args?.[0] });
          },
        );
      }
    }
    Object.assign(window, { updates, MessageChannel: Recorded });
  });
}

/** The right option of the question on screen. Requires `recordGame`. */
export async function rightOption(page: Page): Promise<Locator> {
  const updates = await page.evaluate<readonly Update[]>('updates');
  const room = updates.findLast((update) => update.room?.game)?.room;
  if (!room?.game || room.you.seat === null) throw new Error('the page has no seat in a game');
  const events: PlayerEvent[] = [];
  for (const { log } of updates) {
    if (log?.session === room.game.session)
      events.splice(log.from, log.events.length, ...(log.events as PlayerEvent[]));
  }
  const { newView, viewEvent } = protocolIn(PROTOCOLS, room.game.header);
  const view = newView(room.game.header, room.you.seat);
  for (const event of events) viewEvent(view, event);
  const question = cuedQuestion(protocolIn(PROTOCOLS, view.header), view);
  if (question === null) throw new Error('no question is due');
  return optionsOn(page).and(page.locator(`[data-option="${question.key}"]`));
}
