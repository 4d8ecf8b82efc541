/**
 * npm run --silent bench -- course [--track raft] [--write] [--text]
 *
 * Walks a track's core path, and counts the presses, words and seconds of film in each item. Prints a table, then one
 * line of JSON. `--write` stores the counts and updates the minutes in the docs. `--text` first lists what was read.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { CORE_PATH_EFFORT } from '#shared/learning/course/core-counts.ts';
import { FIRST_TRACK, trackOf, COURSE_ITEMS, TRACKS } from '#shared/learning/course/course.ts';
import { minutesFor } from '#shared/learning/course/duration.ts';
import { BUILT_SERVER, buildIfStale } from '../build.ts';
import { chromiumPath } from '../chromium.ts';
import { PHONE, walkCourse } from './support/course-walk.ts';
import { ServerProcess } from './support/server-process.ts';
import { report, type Targets } from './support/targets.ts';

const TARGETS: Targets = {
  'total.presses': { most: 170, about: 'Presses on the core path. These targets are set for Paxos’s track.' },
  'total.words': { most: 3600, about: 'Words on the core path.' },
  'total.minutes': { most: 42, about: 'The minutes that those add up to.' },
};

const { values: options } = parseArgs({
  options: {
    track: { type: 'string', default: FIRST_TRACK.id },
    write: { type: 'boolean' },
    text: { type: 'boolean' },
  },
});

// The walk can't play a lesson.
const walkable = TRACKS.filter(({ items }) => !items.some(({ core, kind }) => core && kind === 'lesson'));
const track = walkable.find(({ id }) => id === options.track);
if (track === undefined) {
  console.error(`--track must be ${walkable.map(({ id }) => id).join(' or ')}.`);
  process.exit(1);
}

const executablePath = chromiumPath();
if (executablePath === null) {
  console.error('This bench needs Chromium: install it, or set CHROMIUM_PATH to one.');
  process.exit(1);
}
await buildIfStale();
const server = await ServerProcess.start({
  name: 'three-armies',
  command: [BUILT_SERVER],
  env: { DATA: ':memory:', LOG_LEVEL: 'warn' },
});
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
const visits = await walkCourse(await browser.newPage(PHONE), `http://127.0.0.1:${server.port}/`, track);
await browser.close();
await server.stop();

const rows = [...visits].map(([id, { read, ...counts }]) => {
  if (options.text === true) console.log(`\n# ${id}\n${read.join('\n')}`);
  return [id, { ...counts, minutes: minutesFor(counts) }] as const;
});
const sum = (column: keyof (typeof rows)[number][1]): number => rows.reduce((all, [, row]) => all + row[column], 0);
const total = {
  presses: sum('presses'),
  words: sum('words'),
  filmSeconds: sum('filmSeconds'),
  minutes: sum('minutes'),
};

function rewrite(file: string, part: RegExp, text: string): void {
  writeFileSync(file, readFileSync(file, 'utf8').replace(part, text));
}

if (options.write === true) {
  const lines = COURSE_ITEMS.flatMap((item) => {
    const { id } = item;
    const counts = trackOf(item) === track ? visits.get(id) : CORE_PATH_EFFORT[id];
    if (counts === undefined) return [];
    const { presses, words, filmSeconds } = counts;
    const key = id.includes('-') ? `'${id}'` : id;
    return `  ${key}: { presses: ${presses}, words: ${words}, filmSeconds: ${filmSeconds} },\n`;
  });
  rewrite('shared/learning/course/core-counts.ts', /(?<= = \{\n)[^]*(?=^\})/m, lines.join(''));
  const minutes = String(total.minutes);
  rewrite('docs/players/course.md', new RegExp(`(?<=track=${track.id}\` \\| )\\d+`), minutes);
  for (const file of track === FIRST_TRACK ? ['README.md', 'docs/README.zh.md'] : []) {
    rewrite(file, /(?<=core path of about |主线约 )\d+/, minutes);
  }
}

const figures = { ...Object.fromEntries(rows), total };
console.table(figures);
report(figures, TARGETS);
