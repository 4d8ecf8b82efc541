/** Finds the system's Chromium for the browser tests. If there is none, installs Debian's package where permitted. */
import { existsSync } from 'node:fs';
import { installWithApt, onPath } from './apt.ts';

/** The headless shell comes first, because it does a third less work for the same page. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome'];
const MAC = [
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
];

/** CHROMIUM_PATH, or the first one found on the PATH; null if there is none. */
export function chromiumPath(): string | null {
  const named = process.env['CHROMIUM_PATH'];
  if (named !== undefined && named !== '') return named;
  return onPath(...NAMES) ?? MAC.find(existsSync) ?? null;
}

/** Installs a browser if needed. Returns null if one is available, or else instructions for the user. */
export function ensureChromium(): string | null {
  const found = chromiumPath();
  if (found !== null) {
    return existsSync(found) ? null : `CHROMIUM_PATH is ${found}, but there is no such file.`;
  }
  installWithApt(['chromium-headless-shell', 'fonts-noto-cjk']);
  if (chromiumPath() !== null) return null;
  return 'The browser tests need Chromium. Install it (on Debian: apt-get install chromium-headless-shell fonts-noto-cjk), or set CHROMIUM_PATH to its executable.';
}
