/**
 * npm run build: builds if a source has changed. The client goes to dist/client as static files. The server goes to
 * dist/server as plain JavaScript, with the past of the demonstration.
 */
import { cpSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { createHash } from 'node:crypto';
import path from 'node:path';
import { ROOT, run } from './command.ts';
import { withProgress } from './progress.mjs';

/** All inputs of the build. */
const SOURCES = [
  'client',
  'server',
  'shared',
  'examples',
  'docs/hosting/phones.md',
  'docs/hosting/phones.zh.md',
  'docs/players/lab.md',
  'docs/players/lab.zh.md',
  'docs/players/raft-lab.md',
  'docs/players/raft-lab.zh.md',
  'LICENSE',
  'vite.config.ts',
  'tools/build.ts',
  'tools/chunks.ts',
  'tools/bench/support/fake-clock.ts',
  'tools/bench/support/in-process-server.ts',
  'tools/demo',
  'tools/first-screen.ts',
  'tools/licenses.ts',
  'tools/message-catalogue.ts',
  'tools/message-chunks.ts',
  'tools/messages.ts',
  'tools/page-in-node.ts',
  'package-lock.json',
];
const MADE = path.join('client', 'platform', 'i18n', 'generated');
const STAMP = path.join(ROOT, 'dist', 'build.stamp');
/** The files that the static site adds to the built page or replaces in it. See server/commands/site.ts. */
const SITE_OVERLAY = path.join(ROOT, 'dist', 'site-overlay');
export const BUILT_SERVER = path.join(ROOT, 'dist', 'server', 'main.js');

function* filesIn(entry: string): Generator<string> {
  const stat = statSync(path.join(ROOT, entry), { throwIfNoEntry: false });
  if (stat === undefined || entry === MADE) return;
  if (!stat.isDirectory()) yield entry;
  else for (const name of readdirSync(path.join(ROOT, entry)).sort()) yield* filesIn(path.join(entry, name));
}

function fingerprint(): string {
  const hash = createHash('sha256');
  for (const file of SOURCES.flatMap((source) => [...filesIn(source)])) {
    hash.update(`${file}\0`).update(readFileSync(path.join(ROOT, file)));
  }
  return hash.digest('hex');
}

/** Whether `dist` was built from the current sources. */
export function isBuilt(print = fingerprint()): boolean {
  try {
    return readFileSync(STAMP, 'utf8') === print;
  } catch {
    return false;
  }
}

async function build(): Promise<void> {
  const print = fingerprint();
  if (isBuilt(print)) return;
  // The caller may be a test with a different NODE_ENV.
  process.env['NODE_ENV'] = 'production';
  // Imported here and not at the top, so that the server's process never loads Vite.
  const { build: viteBuild } = await import('vite');
  await viteBuild({
    configFile: false,
    root: ROOT,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: {
      ssr: true,
      license: { fileName: 'licenses.md' },
      outDir: path.join(ROOT, 'dist', 'server'),
      target: 'node26',
      rolldownOptions: {
        input: {
          main: 'server/main.ts',
          'three-armies': 'server/commands/cli.ts',
          'judge-thread': 'server/judge/judge-thread.ts',
          'sqlite-thread': 'server/store/sqlite-thread.ts',
        },
        output: {
          entryFileNames: '[name].js',
          // A chunk that starts a worker looks for it in its own folder.
          chunkFileNames: '[name]-[hash].js',
        },
      },
    },
  });
  // Playing the demonstration's past takes about ten seconds, so it runs beside the client's build.
  const playing = run(process.execPath, ['tools/run.mjs', 'tools/demo/pack-past.ts']);
  await viteBuild({ configFile: path.join(ROOT, 'vite.config.ts'), mode: 'production', logLevel: 'warn' });
  if ((await playing) !== 0) throw new Error('The past of the demonstration could not be played.');
  cpSync(path.join(ROOT, 'client', 'platform', 'site'), SITE_OVERLAY, { recursive: true });
  // This step comes last, because it makes this process look like a browser.
  await (await import('./first-screen.ts')).writeFirstScreens(path.join(SITE_OVERLAY, 'index.html'));
  writeFileSync(STAMP, print);
}

/** Builds in a separate process, because the build needs several times as much memory as the server. */
export async function buildIfStale(): Promise<void> {
  if (isBuilt()) return;
  const code = await withProgress('Building', () => run(process.execPath, ['tools/run.mjs', 'tools/build.ts']));
  if (code !== 0) process.exit(code);
}

if (import.meta.filename === process.argv[1]) await build();
