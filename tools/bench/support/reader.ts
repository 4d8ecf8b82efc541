/** A student at a page, who counts what they press, read and watch. Each distinct sentence or label counts once. */
import type { Locator, Page } from '@playwright/test';
import type { EffortCounts } from '#shared/learning/course/duration.ts';

const TICK_MS = 100;
/** Longer than any pause in which the page is about to go on by itself, outside a film. */
const QUIET_MS = 1200;
/** Real time, for a page to load or a search to end. */
const PATIENCE_MS = 120_000;
/** A film's Pause button, or the hour of a charge that is under way. */
const PLAYING = 'button[aria-label=Pause], .puzzle p.hour';

interface Seen {
  readonly texts: readonly (readonly [text: string, place: 'plan' | 'board' | 'page'])[];
  readonly playedMs: number;
}

/** Runs in the page. At every tick it notes each block of visible text, and whether a film is playing. */
const WATCH = `{
  let texts = new Map();
  let playedMs = 0;
  const look = () => {
    const blocks = new Map();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      let block = walker.currentNode.parentElement;
      // The first three aren't drawn, and a search's running total depends on the machine.
      if (block.closest('.hidden, .skip, symbol, label:has(progress)')) continue;
      while (getComputedStyle(block).display === 'contents') block = block.parentElement;
      if (!block.checkVisibility({ visibilityProperty: true })) continue;
      while (block instanceof HTMLElement && getComputedStyle(block).display === 'inline') block = block.parentElement;
      blocks.set(block, (blocks.get(block) ?? '') + walker.currentNode.data);
    }
    for (const [block, text] of blocks) {
      const isPlan = block.closest('.pseudocode .line, .pseudocode .role, [data-choice]');
      texts.set(text, isPlan ? 'plan' : block.closest('.puzzle, .raft, .game, .moves, header') ? 'board' : 'page');
    }
  };
  setInterval(() => {
    look();
    if (document.querySelector(${JSON.stringify(PLAYING)})) playedMs += ${TICK_MS};
  }, ${TICK_MS});
  globalThis.takeSeen = () => {
    look();
    const seen = { texts: [...texts], playedMs };
    [texts, playedMs] = [new Map(), 0];
    return seen;
  };
}`;

const wordsIn = (text: string): number => text.split(' ').filter((word) => /[\p{L}\d]/u.test(word)).length;

export interface Visit extends EffortCounts {
  /** The sentences and labels that were counted, in order. */
  readonly read: readonly string[];
}

export class Reader {
  readonly page: Page;
  readonly #planLines = new Set<string>();
  #read = new Map<string, string>();
  #presses = 0;
  #playedMs = 0;

  private constructor(page: Page) {
    this.page = page;
  }

  /** Stops the page's clock, which then runs only in `watch`. So the counts don't depend on the machine's speed. */
  static async at(page: Page, address: string, ready: string): Promise<Reader> {
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.clock.install({ time: 0 });
    await page.goto(address);
    await page.locator(ready).waitFor();
    await page.clock.pauseAt(3_600_000);
    return new Reader(page);
  }

  /** Call it once the page that is to be read has opened. */
  async startReading(): Promise<void> {
    await this.page.evaluate(WATCH);
  }

  /** Reads and watches until `awaited` is on the page and nothing is playing. */
  async watch(awaited: Locator): Promise<void> {
    const isReady = async (): Promise<boolean> =>
      (await awaited.count()) > 0 && (await this.page.locator(PLAYING).count()) === 0;
    for (const start = Date.now(); Date.now() - start < PATIENCE_MS;) {
      const wasReady = await isReady();
      await this.page.clock.runFor(QUIET_MS);
      this.#note(await this.page.evaluate<Seen>('takeSeen()'));
      if (wasReady && (await isReady())) return;
    }
    throw new Error(`${this.page.url()} never shows ${awaited.toString()}`);
  }

  async press(control: Locator): Promise<void> {
    await this.watch(control);
    await this.click(control);
  }

  /** Presses at once. The event is sent directly, because nothing that moves comes to rest while the clock stands. */
  async click(control: Locator): Promise<void> {
    await control.dispatchEvent('click');
    this.#presses += 1;
  }

  /** The counts since the last call. */
  finishItem(): Visit {
    const read = [...this.#read.values()];
    const words = read.reduce((sum, text) => sum + wordsIn(text), 0);
    const visit = { presses: this.#presses, words, filmSeconds: Math.round(this.#playedMs / 1000), read };
    this.#read = new Map<string, string>();
    this.#presses = 0;
    this.#playedMs = 0;
    return visit;
  }

  #note({ texts, playedMs }: Seen): void {
    this.#playedMs += playedMs;
    for (const [block, place] of texts) {
      const isPlan = place === 'plan';
      for (const text of block
        .replaceAll(/\s+/g, ' ')
        .trim()
        .split(/(?<=[.?!])(?: |(?=[A-Z]))/)) {
        if (wordsIn(text) === 0 || (isPlan && this.#planLines.has(text))) continue;
        if (isPlan) this.#planLines.add(text);
        this.#read.set(place === 'board' ? text.replaceAll(/\d+/g, '0') : text, text);
      }
    }
  }
}
