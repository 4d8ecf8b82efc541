/** Every page that a test opens is watched: no request leaves its origin, nothing is thrown, and the console stays clean. */
import { expect, test as base, type BrowserContext } from '@playwright/test';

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

/** A connection that the server has just closed may still have a request on its way, which Engine.IO answers with 400. */
const LATE_POLL = /status of 400.*\/socket\.io\/\?/;

/** A page may close its connection while the WebSocket is still opening. */
const LATE_UPGRADE = /WebSocket is closed before the connection is established/;

/** Socket.IO may write a frame after its WebSocket has begun to close, but before it hears of that. */
const LATE_FRAME = /WebSocket is already in CLOSING or CLOSED state/;

/** A full browser fetches the tab's icon when it likes, which may be after the test has stopped the server or cut the network. */
const LATE_ICON = /net::ERR_.*\/icon\.svg$/;

/** For `tolerate`: what the browser reports of requests and WebSockets while the network or the server is away. */
export const NO_NETWORK = /^console: (Failed to load resource: net::ERR_|WebSocket connection to .* failed)/;

interface Fixtures {
  /** Declares trouble that the test causes on purpose, such as failed requests while it has cut the network. */
  readonly tolerate: (...patterns: readonly RegExp[]) => void;
}

export const test = base.extend<Fixtures>({
  tolerate: [
    async ({ browser }, use) => {
      const trouble = new Set<string>();
      const tolerated = [LATE_POLL, LATE_UPGRADE, LATE_FRAME, LATE_ICON];
      const onContext = (context: BrowserContext): void => watch(context, (line) => trouble.add(line));
      browser.on('context', onContext);
      await use((...patterns) => tolerated.push(...patterns));
      browser.off('context', onContext);
      // A page that is left open would go on playing, and slow all later tests.
      for (const context of browser.contexts()) await context.close();
      const unexpected = [...trouble].filter((line) => !tolerated.some((pattern) => pattern.test(line)));
      expect(unexpected, 'trouble on a page').toEqual([]);
    },
    { auto: true },
  ],
});

function watch(context: BrowserContext, report: (line: string) => void): void {
  // Some tests start servers of their own, so an origin is ours if it is on this machine and a tab has opened it.
  const origins = new Set<string>();
  context.on('request', (request) => {
    const { origin, hostname } = new URL(request.url());
    if (request.isNavigationRequest() && /^127\.0\.0\.1$|\.test$/.test(hostname)) origins.add(origin);
    if (!origins.has(origin)) report(`left the origin: ${request.url()}`);
  });
  context.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) report(`console: ${message.text()} ${message.location().url}`);
  });
  context.on('weberror', (thrown) => report(`page error: ${thrown.error().message}`));
}

export { expect };
