/** An instructor's tables and code keep their words whole: they scroll on a phone, and shrink on the projector. */
import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { attend, besideDesk, instructorAt } from './support/class.ts';
import { check, LAPTOP, PHONE } from './support/look.ts';

const TEXT = String.raw`What does $\bar{v}_{1} = \bar{v}_{2}$ tell you?

| Acceptor | Promised | Accepted | Reachable | Acknowledgements | 已承诺的编号 |
|---|---|---|---|---|---|
| North | 12 | 06:00 | yes | $|Q| > n/2$ | 十二 |

~~~
if (acceptor.highestPromisedProposalNumber.greaterThan(message.proposalNumber)) reject();
~~~`;

/** The words that are split over two lines, or that lie beyond the window. */
function faults(page: Page): Promise<{ split: string[]; beyond: string[] }> {
  return page.locator('th, td, pre span').evaluateAll((elements) => {
    const words = elements.flatMap((element) => {
      const text = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
      const found = [];
      while (text.nextNode()) {
        for (const { 0: word, index } of text.currentNode.nodeValue?.matchAll(/\p{L}+/gu) ?? []) {
          const range = document.createRange();
          range.setStart(text.currentNode, index);
          range.setEnd(text.currentNode, index + word.length);
          found.push({ word, boxes: [...range.getClientRects()] });
        }
      }
      return found;
    });
    return {
      split: words.filter(({ boxes }) => boxes.length > 1).map(({ word }) => word),
      beyond: words.filter(({ boxes }) => boxes.some(({ right }) => right > innerWidth)).map(({ word }) => word),
    };
  });
}

test('a wide table and a long line of code are readable on a slide and in a question', async ({ page, browser }) => {
  await page.setViewportSize(LAPTOP);
  const { code } = await instructorAt(page);
  const steps = [
    { kind: 'arrive', minutes: null },
    { kind: 'slides', minutes: null, slides: [TEXT] },
    {
      kind: 'vote',
      minutes: null,
      question: { text: TEXT, options: [String.raw`$Q = \{a, b\}$`, 'a*b*c'], answer: 0 },
    },
  ];
  await besideDesk(page, (instructor) => instructor.rule({ type: 'set-steps', steps }));
  const { page: phone } = await attend(browser, code, 'Ada', { viewport: PHONE });
  const wall = await page.context().newPage();
  await wall.setViewportSize(LAPTOP);
  await wall.goto(`/desk/${code}/wall`);

  for (const to of [1, 2]) {
    await besideDesk(page, (instructor) => instructor.rule({ type: 'go', from: to - 1, to }));
    for (const screen of [phone, wall]) {
      if (to === 2) await expect(screen.getByText(String.raw`$Q = \{a, b\}$`)).toBeVisible();
      await expect(screen.getByRole('cell', { name: '$|Q| > n/2$' })).toBeVisible();
    }
    expect((await faults(phone)).split).toEqual([]);
    await expect.poll(() => faults(wall)).toEqual({ split: [], beyond: [] });
    for (const name of ['Table', 'Code']) {
      const box = phone.getByRole('group', { name, exact: true });
      await box.press('ArrowRight');
      await expect.poll(() => box.evaluate(({ scrollLeft }) => scrollLeft)).toBeGreaterThan(0);
    }
    await check(phone, `step ${to}`);
  }
});
