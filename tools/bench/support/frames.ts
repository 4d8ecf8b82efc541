/** Measures the gaps between a page's frames during an action. */
import type { Page } from '@playwright/test';

export interface Smoothness {
  readonly perSecond: number;
  /** Between two frames, in milliseconds. */
  readonly p50: number;
  readonly p95: number;
  readonly longest: number;
}

/** Runs in the browser. */
const BEGIN = `(() => {
  const gaps = [];
  let before = performance.now();
  let on = true;
  const frame = () => {
    if (!on) return;
    const now = performance.now();
    gaps.push(now - before);
    before = now;
    requestAnimationFrame(frame);
  };
  requestAnimationFrame(frame);
  globalThis.endOfFrames = () => {
    on = false;
    return gaps;
  };
})()`;

export async function framesDuring(page: Page, action: () => Promise<unknown>): Promise<Smoothness> {
  await page.evaluate(BEGIN);
  await action();
  const gaps = (await page.evaluate<number[]>('globalThis.endOfFrames()')).sort((a, b) => a - b);
  const at = (part: number): number => gaps[Math.min(gaps.length - 1, Math.floor(gaps.length * part))] ?? 0;
  const perSecond = (gaps.length * 1000) / gaps.reduce((total, gap) => total + gap, 0);
  return { perSecond, p50: at(0.5), p95: at(0.95), longest: at(1) };
}
