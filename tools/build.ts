/** npm run build, where anything has changed: the client as static files in dist/client, the server as plain JavaScript in dist/server. */
import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { createHash } from 'node:crypto';
import path from 'node:path';
import { ROOT, run } from './command.ts';

/** Everything that the build is made of. */
const SOURCES = [
  'client',
  'server',
  'shared',
  'messages',
  'examples',
  'vite.config.ts',
  'tools/build.ts',
  'tools/chunk-groups.ts',
  'tools/dictionaries.ts',
  'tools/first-screen.ts',
  'tools/messages.ts',
  'tools/page-in-node.ts',
  'package-lock.json',
];
const MADE = path.join('client', 'i18n', 'generated');
/** They stand where their loaders stand in the source. */
const THREADS = ['judge-thread', 'sqlite-thread'];
const STAMP = path.join(ROOT, 'dist', 'build.stamp');
/** The home page where there is no server: tools/site.ts. */
export const SITE_HOME = path.join(ROOT, 'dist', 'site-home.html');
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

/** Whether `dist` is made of what is there now. */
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
  // Whoever asks for it may be a test.
  process.env['NODE_ENV'] = 'production';
  // Not above: the server's process is to know nothing of Vite.
  const { build: viteBuild } = await import('vite');
  await viteBuild({ configFile: path.join(ROOT, 'vite.config.ts'), mode: 'production', logLevel: 'warn' });
  await viteBuild({
    configFile: false,
    root: ROOT,
    logLevel: 'warn',
    // All packages go into the bundle, but for the one with a part that is no JavaScript.
    ssr: { noExternal: true, external: ['better-sqlite3'] },
    build: {
      ssr: true,
      license: { fileName: 'licenses.md' },
      outDir: path.join(ROOT, 'dist', 'server'),
      target: 'node20',
      rolldownOptions: {
        input: {
          main: 'server/main.ts',
          'three-armies': 'server/cli.ts',
          'judge-thread': 'server/judge/judge-thread.ts',
          'sqlite-thread': 'server/store/sqlite-thread.ts',
        },
        output: { entryFileNames: ({ name }) => (THREADS.includes(name) ? '[name].mjs' : '[name].js') },
      },
    },
  });
  // Last: it makes this process look like a browser.
  await (await import('./first-screen.ts')).writeFirstScreens(SITE_HOME);
  writeFileSync(STAMP, print);
}

/** In a process of its own: the builder takes several times the memory that the server needs. */
export async function buildIfStale(): Promise<void> {
  if (isBuilt()) return;
  console.error('Building …');
  const code = await run(process.execPath, ['tools/run.mjs', 'tools/build.ts']);
  if (code !== 0) process.exit(code);
}

if (import.meta.filename === process.argv[1]) await build();
