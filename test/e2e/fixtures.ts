/** The page of every test is watched: nothing leaves the origin, and the page and its policy are at peace. */
import { expect, test as base, type ConsoleMessage } from '@playwright/test';

/** Playwright reads the stack at each step, and looks for a source map for each frame. Only our own files have one. */
const withSourceMaps = Error.prepareStackTrace.bind(Error);
Error.prepareStackTrace = (error, frames) => {
  const head = String(withSourceMaps(error, []));
  const lineOf = (frame: NodeJS.CallSite & { toString: () => string }): string =>
    frame.getFileName()?.endsWith('.ts') === true
      ? String(withSourceMaps(error, [frame])).slice(head.length)
      : `\n    at ${frame.toString()}`;
  return head + frames.map(lineOf).join('');
};

export const test = base.extend<{ readonly othersLeave: null }>({
  // A page that a test has opened besides would go on playing, and slow all later tests.
  othersLeave: [
    async ({ browser }, use) => {
      // Those of a beforeAll stay.
      const before = browser.contexts();
      await use(null);
      for (const context of browser.contexts()) if (!before.includes(context)) await context.close();
    },
    { auto: true },
  ],
  page: async ({ page, baseURL }, use) => {
    const trouble: string[] = [];
    page.on('request', (request) => {
      const url = request.url();
      if (!url.startsWith(`${baseURL}/`) && !url.startsWith(`blob:${baseURL}/`))
        trouble.push(`left the origin: ${url}`);
    });
    page.on('console', (message) => {
      if (message.type() !== 'error' && message.type() !== 'warning') return;
      if (isLateLine(message)) return;
      trouble.push(`console: ${message.text()} ${message.location().url}`);
    });
    page.on('pageerror', (error) => trouble.push(`page error: ${error.message}`));
    await use(page);
    expect(trouble).toEqual([]);
  },
});

/** A line that the server has just closed may still have a request on its way, which Engine.IO answers with 400. */
function isLateLine(message: ConsoleMessage): boolean {
  return message.text().includes('status of 400') && message.location().url.includes('/socket.io/?');
}

export { expect };
