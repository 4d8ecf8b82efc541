/** Measures the work of a page's main thread in thread time, which leaves out waiting for a core, and so holds under load. */
import type { Browser, CDPSession, Page } from '@playwright/test';

/** An event of a Chromium trace. Times are in microseconds: `ts` and `dur` by the clock, `tts` and `tdur` in thread time. */
interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  readonly tts?: number;
  readonly tdur?: number;
  readonly args: { readonly data?: { readonly type?: string; readonly message?: string } };
}

/** The second has `Commit`, which ends a frame, and the third has `RunMicrotasks`. */
const CATEGORIES = ['devtools.timeline', 'disabled-by-default-devtools.timeline', 'v8.execute'];
/** The events during which a page's own script runs. */
const SCRIPTS = new Set(['FunctionCall', 'RunMicrotasks']);

/** The main thread's time so far, in milliseconds. The session must have sent `Performance.enable`. */
export async function threadTime(devtools: CDPSession): Promise<number> {
  const { metrics } = await devtools.send('Performance.getMetrics');
  return (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? Number.NaN) * 1000;
}

/** The events of each page's main thread during the action, in order. Each page needs a context of its own. */
export async function traceMainThreads(
  browser: Browser,
  pages: readonly Page[],
  action: () => Promise<void>,
): Promise<readonly (readonly TraceEvent[])[]> {
  await browser.startTracing(undefined, { categories: CATEGORIES });
  for (const [i, page] of pages.entries()) await page.evaluate(`console.timeStamp('page ${i}')`);
  await action();
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString()) as { traceEvents: TraceEvent[] };
  return pages.map((_, i) => {
    const stamp = traceEvents.find(({ args }) => args.data?.message === `page ${i}`);
    return traceEvents.filter(({ pid, tid }) => pid === stamp?.pid && tid === stamp.tid).sort((a, b) => a.ts - b.ts);
  });
}

const isInput = ({ name, args }: TraceEvent, type: string): boolean =>
  name === 'EventDispatch' && args.data?.type === type;

/** For each tap, the thread time from the finger's touch to the end of the frame after its click, in milliseconds. */
export function tapCosts(events: readonly TraceEvent[]): readonly number[] {
  const costs: number[] = [];
  let touched = Number.NaN;
  let isClicked = false;
  for (const event of events) {
    const { name, tts = Number.NaN, tdur = 0 } = event;
    if (isInput(event, 'pointerdown')) {
      touched = tts;
      isClicked = false;
    } else if (isInput(event, 'click')) isClicked = true;
    else if (name === 'Commit' && isClicked) {
      costs.push((tts + tdur - touched) / 1000);
      isClicked = false;
    }
  }
  return costs;
}

/** How often a script made the browser lay out the page at once. In a frame's callback, that is the frame's own layout. */
export function forcedLayouts(events: readonly TraceEvent[]): number {
  let scriptEnds = 0;
  let callbackEnds = 0;
  let forced = 0;
  for (const { name, ts, dur = 0 } of events) {
    if (SCRIPTS.has(name)) scriptEnds = Math.max(scriptEnds, ts + dur);
    else if (name === 'FireAnimationFrame') callbackEnds = ts + dur;
    else if (name === 'Layout' && ts < scriptEnds && ts >= callbackEnds) forced += 1;
  }
  return forced;
}
