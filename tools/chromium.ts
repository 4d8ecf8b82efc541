/** Finds a browser for the tests and benchmarks: Chromium, or one that is built on it. */
import { existsSync, globSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';

/** The headless shell comes first, because it does a third less work for the same page. */
const COMMANDS = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome-stable',
  'google-chrome',
  'microsoft-edge-stable',
  'microsoft-edge',
];
const MAC = ['Chromium', 'Google Chrome', 'Microsoft Edge'].map((name) => `${name}.app/Contents/MacOS/${name}`);
const WINDOWS = ['Google/Chrome/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'];
const PLAYWRIGHT = [
  'chromium_headless_shell-*/*/{chrome-headless-shell,headless_shell}{,.exe}',
  'chromium-*/*/{chrome,chrome.exe,*.app/Contents/MacOS/*}',
];

type Folder = string | undefined;

const within = (folders: readonly Folder[], names: readonly string[]): readonly string[] =>
  names.flatMap((name) => folders.flatMap((folder) => (folder ? [path.join(folder, name)] : [])));

/** What `npx playwright install` has downloaded, with the newest first. */
function playwrightBrowsers(env: NodeJS.ProcessEnv, home: string): readonly string[] {
  const caches = [env['XDG_CACHE_HOME'], env['LOCALAPPDATA'], ...within([home], ['.cache', 'Library/Caches'])];
  return [env['PLAYWRIGHT_BROWSERS_PATH'], ...within(caches, ['ms-playwright'])].flatMap((cwd) =>
    cwd
      ? globSync(PLAYWRIGHT, { cwd })
          .map((file) => path.join(cwd, file))
          .sort()
          .reverse()
      : [],
  );
}

/** CHROMIUM_PATH, or else the first browser that is installed; null if there is none. */
export function chromiumPath(env: NodeJS.ProcessEnv = process.env): string | null {
  if (env['CHROMIUM_PATH']) return env['CHROMIUM_PATH'];
  const home = env['HOME'] ?? homedir();
  const paths = [
    ...within((env['PATH'] ?? '').split(path.delimiter), COMMANDS),
    ...within(['/Applications', path.join(home, 'Applications')], MAC),
    ...within([env['PROGRAMFILES'], env['PROGRAMFILES(X86)'], env['LOCALAPPDATA']], WINDOWS),
  ];
  return paths.find(existsSync) ?? playwrightBrowsers(env, home)[0] ?? null;
}
