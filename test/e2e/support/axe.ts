/** What axe finds on a page. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from '@playwright/test';
import type axeCore from 'axe-core';

/** The short one of its two builds: each new document reads it. */
const SOURCE = readFileSync(path.join(import.meta.dirname, '../../../node_modules/axe-core/axe.min.js'), 'utf8');

/** Axe runs its default rules, and this one for WCAG 2.2. */
const RULES = [{ id: 'target-size', enabled: true }];

type Channels = Readonly<Record<'r' | 'g' | 'b' | 'alpha', number>>;
interface Color extends Channels {
  parseString: (this: Color, text: string) => Color;
}
/** In the page. */
declare const axe: typeof axeCore & { commons: { color: { Color: { prototype: Color } } } };

/** Axe parses the same few colours for every word, which takes a third of its time. */
function parseColorsOnce(): void {
  const { prototype } = axe.commons.color.Color;
  const parse = prototype.parseString;
  const known = new Map<string, Channels>();
  prototype.parseString = function (text) {
    const { r, g, b, alpha } = known.get(text) ?? parse.call(this, text);
    known.set(text, { r, g, b, alpha });
    return Object.assign(this, { r, g, b, alpha });
  };
}

/** Axe comes into each document once: reading its source takes as long as half a look. */
export async function violations(page: Page): Promise<readonly axeCore.Result[]> {
  if (!(await page.evaluate(() => 'axe' in window))) {
    await page.evaluate(`${SOURCE}; axe.configure({ noHtml: true, rules: ${JSON.stringify(RULES)} })`);
    await page.evaluate(parseColorsOnce);
  }
  return page.evaluate(async () => {
    const run = async () => {
      // Stamps that have just changed are dimmed for a moment, while they can't be pressed.
      const brief = document
        .getAnimations()
        .filter(
          ({ playState, effect }) => playState === 'running' && Number(effect?.getComputedTiming().endTime) <= 1000,
        );
      await Promise.allSettled(brief.map(({ finished }) => finished));
      return (await axe.run({ resultTypes: ['violations'] })).violations;
    };
    const first = await run();
    // In a live game, a letter can begin to fade in during the check.
    const found = first.some(({ id }) => id === 'color-contrast') ? await run() : first;
    const others = found.filter(({ id }) => id !== 'target-size');
    if (others.length === found.length) return found;
    // A control that has scrolled half under a sticky bar isn't too small, so measure again with the bars in the flow.
    const bars = [...document.querySelectorAll('*')].filter((one) => getComputedStyle(one).position === 'sticky');
    for (const { style } of bars) style.position = 'static';
    const small = (await run()).filter(({ id }) => id === 'target-size');
    for (const { style } of bars) style.position = '';
    return [...others, ...small];
  });
}
