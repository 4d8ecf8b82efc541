import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { chromiumPath } from '../../tools/chromium.ts';
import { missingFor } from '../../tools/programs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

afterEach(() => vi.unstubAllEnvs());

// On a Mac, /Applications may have a real browser.
test.runIf(process.platform !== 'darwin').each([
  ['PATH', 'microsoft-edge'],
  ['PROGRAMFILES', 'Google/Chrome/Application/chrome.exe'],
  ['PROGRAMFILES(X86)', 'Microsoft/Edge/Application/msedge.exe'],
  ['HOME', 'Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge'],
  ['HOME', '.cache/ms-playwright/chromium-1255/chrome-linux64/chrome'],
  ['HOME', 'Library/Caches/ms-playwright/chromium-1255/chrome-mac-arm64/Chrome.app/Contents/MacOS/Chrome'],
  ['LOCALAPPDATA', 'ms-playwright/chromium_headless_shell-1255/chrome-headless-shell-win64/chrome-headless-shell.exe'],
  ['PLAYWRIGHT_BROWSERS_PATH', 'chromium_headless_shell-1255/chrome-headless-shell-linux64/chrome-headless-shell'],
])('a browser is found in %s at %s', (variable, name) => {
  const env = { HOME: temporaryFolder(), [variable]: temporaryFolder() };
  expect(chromiumPath(env)).toBeNull();
  const file = path.join(env[variable], name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, '');
  expect(path.resolve(chromiumPath(env))).toBe(file);
});

test('missingFor lists the external programs that the selected tests need but that are not installed', () => {
  vi.stubEnv('PATH', temporaryFolder());
  expect(missingFor(['test/client/class/marks/grade-files.test.ts'])).toEqual(['LibreOffice']);
  expect(missingFor(['test/shared/class/evidence/marks.test.ts'])).toEqual([]);
});

test.runIf(process.platform === 'linux')(
  "a bubblewrap that is installed but can't confine anything counts as missing",
  () => {
    const folder = temporaryFolder();
    writeFileSync(path.join(folder, 'bwrap'), '#!/bin/sh\ntest "$1" = --version\n', { mode: 0o755 });
    vi.stubEnv('PATH', folder);
    expect(missingFor(['test/server/programs/sandbox.test.ts'])).toEqual(['a working bubblewrap']);
  },
);
