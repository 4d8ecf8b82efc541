/**
 * npm run site [-- FOLDER]: the page as plain files, for any static host and under any path. Lessons, bots, judge, replays and
 * glossary are all there; rooms and classes need a server.
 */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { LESSONS } from '../shared/lessons/ladder.ts';
import { PAGE_ADDRESSES } from '../shared/wire/page-addresses.ts';
import { buildIfStale, SITE_HOME } from './build.ts';
import { ROOT } from './command.ts';

const MARK = '.three-armies-site';
const OWN = path.join(ROOT, 'client', 'site');

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name)).replaceAll(path.sep, '/'));

/** Rewrites relative URLs with one `../` for each path segment of the address. */
const pageAt = (html: string, address: string): string =>
  html.replaceAll('="./', `="${'../'.repeat(address.split('/').length - 1)}`);

export function writeSite(folder: string): void {
  if (existsSync(folder) && readdirSync(folder).length > 0 && !existsSync(path.join(folder, MARK))) {
    throw new Error(`${folder} has other files in it. Name an empty folder, or a new one.`);
  }
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  cpSync(path.join(ROOT, 'dist', 'client'), folder, { recursive: true });
  cpSync(path.join(OWN, 'no-server.js'), path.join(folder, 'no-server.js'));

  const read = (file: string): string =>
    readFileSync(file, 'utf8').replace('<script', '<script src="./no-server.js"></script>\n    <script');
  const [home, html] = [read(SITE_HOME), read(path.join(folder, 'page.html'))];
  writeFileSync(path.join(folder, 'index.html'), home);
  writeFileSync(path.join(folder, 'page.html'), html);
  const addresses = [
    ...PAGE_ADDRESSES.filter((address) => address !== '/' && !address.includes(':')),
    ...LESSONS.map(({ id }) => `/lessons/${id}`),
  ];
  for (const address of addresses) {
    const place = path.join(folder, address);
    mkdirSync(place, { recursive: true });
    writeFileSync(path.join(place, 'index.html'), pageAt(html, address));
  }

  const files = filesIn(folder).filter((file) => !file.endsWith('/index.html'));
  const version = createHash('sha256');
  for (const file of files) version.update(file).update(readFileSync(path.join(folder, file)));
  writeFileSync(
    path.join(folder, 'offline.js'),
    `const VERSION = '${version.digest('hex').slice(0, 16)}';\nconst FILES = ${JSON.stringify(files)};\n${readFileSync(path.join(OWN, 'offline.js'), 'utf8')}`,
  );
  writeFileSync(path.join(folder, MARK), '');
  // GitHub's pages leave out files whose names begin with an underscore, unless this one is there.
  writeFileSync(path.join(folder, '.nojekyll'), '');
}

if (import.meta.filename === process.argv[1]) {
  const folder = path.resolve(process.env['INIT_CWD'] ?? ROOT, process.argv[2] ?? path.join(ROOT, 'dist', 'site'));
  await buildIfStale();
  try {
    writeSite(folder);
    console.log(`The site is in ${folder}. Any web server that serves files will do.`);
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exitCode = 1;
  }
}
