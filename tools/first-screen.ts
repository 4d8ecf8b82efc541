/**
 * Writes the home page into the built index.html, in each language, so that it is seen before any script has run. The script
 * takes its place. All other addresses have page.html.
 */
import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Component } from 'svelte';
import type { render } from 'svelte/server';
import { ROOT } from './command.ts';
import { buildForNode, standInForBrowser, symbolsOf } from './page-in-node.ts';

const PAGE = path.join(ROOT, 'dist', 'client');

type Locale = 'en' | 'zh';

interface Built {
  readonly render: typeof render;
  readonly HomePage: Component;
  readonly context: Map<symbol, unknown>;
  readonly SYMBOLS: string;
  readonly language: { readonly tag: string; choose: (locale: Locale) => void };
}

/** Nothing in it answers yet, and nothing is to be found twice. */
const still = (html: string): string =>
  html
    .replaceAll(/<!--.*?-->/g, '')
    .replaceAll(/ (?:id|for|aria-labelledby|aria-describedby|popovertarget)="[^"]*"/g, '');

/** styles/base.css shows the reader's language alone. */
async function screen(built: string, server: 'some' | 'none'): Promise<string> {
  standInForBrowser(server);
  const { render, HomePage, context, SYMBOLS, language } = (await import(`${built}?${server}`)) as Built;
  const say = (locale: Locale): string => {
    language.choose(locale);
    return `<div lang="${language.tag}">${still(render(HomePage, { context }).body)}</div>`;
  };
  const pages = say('en') + say('zh');
  const symbols = symbolsOf(SYMBOLS, pages);
  return `<div id="first" inert><svg class="symbols" aria-hidden="true">${symbols}</svg>${pages}</div>`;
}

/** A name that changes with its content: a browser keeps it. */
function keepForever(name: string): string {
  const content = readFileSync(path.join(PAGE, name));
  const { name: stem, ext } = path.parse(name);
  const kept = `assets/${stem}-${createHash('sha256').update(content).digest('base64url').slice(0, 8)}${ext}`;
  writeFileSync(path.join(PAGE, kept), content);
  return kept;
}

/** By pattern of addresses that people are sent links to: the parts that are shown there first. */
const NEEDED: Readonly<Record<string, readonly string[]>> = {
  '^/lessons/(?!edit)[^/]+/?$': ['LessonPage', 'paxos-table'],
  '^/course/replicas/?$': ['CoursePage', 'Opening'],
  '^/replay/(?!shared)[^/]+$': ['ReplayPage', 'paxos-index'],
};
const IMPORT = /(?:\bfrom|\bimport)\s*"\.\/([\w.-]+\.js)"/g;

/** The files of these parts, with all their imports. */
function filesOf(parts: readonly string[]): readonly string[] {
  const assets = path.join(PAGE, 'assets');
  const files = new Set(readdirSync(assets).filter((name) => parts.some((part) => name.startsWith(`${part}-`))));
  for (const name of files) {
    for (const [, other = ''] of readFileSync(path.join(assets, name), 'utf8').matchAll(IMPORT)) files.add(other);
  }
  return [...files];
}

/** Tells early.js what to preload for these parts: their scripts with all their imports, or a language's catalogue. */
function needed(at: string, parts: readonly string[]): string {
  const langOf = (name: string): string => (name.endsWith('.js') ? '' : name.startsWith('zh-') ? 'zh-CN' : 'en');
  return filesOf(parts)
    .map((name) => `<meta name="needed" data-at="${at}" lang="${langOf(name)}" content="./assets/${name}" />`)
    .join('');
}

/** What the course's opening and a game need. The home page fetches it while it is made: the line has nothing else to do (client/pages/ahead.ts). */
const soon = (): string =>
  filesOf(['CoursePage', 'Opening', 'LessonPage', 'RoomPage', 'paxos-table', 'alone-host.worker'])
    .map((name) => `<meta name="soon" content="./assets/${name}" />`)
    .join('');

/** `siteHome`: the file for the home page of a site that has no server. */
export async function writeFirstScreens(siteHome: string): Promise<void> {
  const file = path.join(PAGE, 'index.html');
  const page = readFileSync(file, 'utf8').replace(
    '<script src="./early.js">',
    `${needed('', ['en', 'zh'])}<script src="./${keepForever('early.js')}">`,
  );
  const ofPages = Object.entries(NEEDED).map(([at, parts]) => needed(at, parts));
  writeFileSync(
    path.join(PAGE, 'page.html'),
    page.replace('<script', (script) => ofPages.join('') + script),
  );
  const folder = mkdtempSync(path.join(ROOT, 'dist', 'first-screen-'));
  try {
    const built = await buildForNode('pages/first-screen.ts', folder);
    for (const [home, server] of [
      [file, 'some'],
      [siteHome, 'none'],
    ] as const) {
      const first = await screen(built, server);
      writeFileSync(
        home,
        page
          .replace('<script', (script) => needed('', ['HomePage']) + script)
          .replace('</head>', `${soon()}</head>`)
          .replace('<div id="app"></div>', (app) => app + first),
      );
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
