/** The `site` command, which turns the built page into a static site that works on any host and under any path. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { itemAddress, FORMER_IDS, COURSE_ITEMS } from '#shared/learning/course/course.ts';
import { builtInLessons } from '#shared/learning/lessons/built-in.ts';
import { PACKAGE_FILE, PAGE_ADDRESSES } from '#shared/wire/page-addresses.ts';
import { readBuiltFiles } from '../system/package-root.ts';
import { packageTar } from '../system/package-tar.ts';
import { CommandError, UsageError, type CliCommand } from './command.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

/** Marks a folder as one that this command may overwrite. */
const MARK = '.three-armies-site';

/** A script for the 404 page. It strips punctuation that became attached to a link, since a static host can't redirect it. */
const DROP_PUNCTUATION = String.raw`<script>
      const path = location.pathname.replace(/(?:[^\w/%-]|%[\da-f]{2})+$/i, '');
      if (path !== location.pathname) location.replace(location.origin + path + location.search + location.hash);
    </script>`;

type Files = Map<string, Buffer | string>;

/** Rewrites relative URLs with one `../` for each path segment of the address. */
const pageAt = (html: string, address: string): string =>
  html.replaceAll('="./', `="${'../'.repeat(address.split('/').length - 1)}`);

/** The addresses that get an index.html of their own, so that they open on a first visit. */
const WRITTEN = [
  ...PAGE_ADDRESSES.filter((address) => address !== '/' && !address.includes(':')),
  ...COURSE_ITEMS.map(itemAddress),
  ...[...FORMER_IDS.values()].map((id) => `/course/${id}`),
  ...builtInLessons(PROTOCOLS).map(({ id }) => `/lessons/${id}`),
];

/** Only classes show formulas, and they need a server. */
const MATHS = /^assets\/(katex|typeset)/i;
/** Fonts that few names need. The worker caches each when a page first uses it. */
const RARE_FONTS = /-(latin-ext|vietnamese|greek|cyrillic)-.*\.woff2$/;

/** The constants that client/platform/site/offline.js describes. */
function workerConstants(files: Files, version: string): string {
  // Hosts may rewrite HTML, so it has no reliable hash.
  const cached = [...files].filter(
    ([name]) => name !== 'offline.js' && !name.endsWith('.html') && !MATHS.test(name) && !RARE_FONTS.test(name),
  );
  const hashes = cached.map(([name, content]) => [name, createHash('sha256').update(content).digest('base64')]);
  const routes = `^(${PAGE_ADDRESSES.join('|').replaceAll(/:\w+/g, '[^/]+')})$`;
  return `const VERSION = '${version}';
const FILES = ${JSON.stringify(Object.fromEntries(hashes))};
const PAGES = ${JSON.stringify({ home: files.get('index.html'), other: files.get('page.html') })};
const WRITTEN = ${JSON.stringify(['/', ...new Set(WRITTEN)])};
const ROUTES = new RegExp(${JSON.stringify(routes)});
`;
}

function siteFiles(build: typeof readBuiltFiles): Files {
  const files: Files = new Map([...build('client'), ...build('site-overlay')]);
  const text = (name: string): string => String(files.get(name));

  const hash = createHash('sha256');
  for (const [name, content] of files) hash.update(name).update(content);
  const version = hash.digest('hex').slice(0, 16);
  for (const page of ['index.html', 'page.html']) {
    const html = text(page).replace('<script', '<script src="./no-server.js"></script>\n    <script');
    files.set(page, html.replace('<html', `<html data-version="${version}"`));
  }
  files.set(
    '404.html',
    text('404.html').replace('<script', () => `${DROP_PUNCTUATION}\n    <script`),
  );
  files.set('offline.js', workerConstants(files, version) + text('offline.js'));
  // Added after the worker's list of files, because few visitors need it.
  files.set(PACKAGE_FILE, gzipSync(packageTar()));

  for (const address of WRITTEN) files.set(`${address.slice(1)}/index.html`, pageAt(text('page.html'), address));
  // Without .nojekyll, GitHub Pages leaves out files whose names begin with an underscore.
  return files.set('.nojekyll', '');
}

/** Hidden files don't count, so a fresh git checkout or a folder that Finder has opened is still empty. */
const hasOtherFiles = (folder: string): boolean =>
  !existsSync(path.join(folder, MARK)) && readdirSync(folder).some((name) => !name.startsWith('.'));

/** Replaces an earlier site. Files that were added beside it, such as CNAME or .git, stay. */
export function writeSite(folder: string, build = readBuiltFiles): void {
  const files = siteFiles(build);
  mkdirSync(folder, { recursive: true });
  if (hasOtherFiles(folder)) throw new Error('it contains other files. Name a new or empty folder.');
  writeFileSync(path.join(folder, MARK), '');
  rmSync(path.join(folder, 'assets'), { recursive: true, force: true });
  for (const [name, content] of files) {
    const file = path.join(folder, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, content);
  }
}

export const siteCommand: CliCommand = {
  usage: '[FOLDER]',
  help: ({ defaultSite }) => `Writes a static site with the lessons, games against bots, replays and the judge.
It works on any static host, under any path. Rooms and classes need a server.

FOLDER must be new, empty, or hold a site that this command wrote (default: ${defaultSite}).

Options:
  -h, --help    Show this help`,
  options: {},
  run(_values, [name, ...more], { cwd, defaultSite }) {
    if (name === '' || more.length > 0) throw new UsageError('Name one folder.');
    const folder = path.resolve(cwd, name ?? defaultSite);
    try {
      writeSite(folder);
    } catch (error) {
      throw new CommandError(`Cannot write the site to ${folder}: ${(error as Error).message}`);
    }
    console.log(`Wrote the site to ${folder}. Deploy it to any static host.`);
  },
};
