/**
 * Writes the home page into the built index.html, in each language, so that it is seen before any script has run. The script
 * takes its place. All other addresses have page.html, which has templates of the forms for joining a room and a class.
 */
import { hash } from 'node:crypto';
import { existsSync, mkdtempDisposableSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Component } from 'svelte';
import type { render } from 'svelte/server';
import type { Manifest, ManifestChunk } from 'vite';
import { ROOT } from './command.ts';
import { buildForNode, standInForBrowser, symbolsOf } from './page-in-node.ts';

const PAGE = path.join(ROOT, 'dist', 'client');

const LOCALES = ['en', 'zh'] as const;

interface Built {
  readonly render: typeof render;
  readonly HomePage: Component;
  readonly EnterByCode: Component<{ code: string; of: 'room' | 'class'; onentered: () => void }>;
  readonly context: Map<symbol, unknown>;
  readonly SVG_SYMBOLS: string;
  readonly language: { readonly tag: string; choose: (locale: (typeof LOCALES)[number]) => void };
}

/** Only links and `data-early` controls take a tap, which the app carries out later. */
const withInertControls = (html: string): string =>
  html.replaceAll(/<!--.*?-->/g, '').replaceAll(/<(?:button|input) (?![^>]*data-early)/g, '$&inert ');

/** On the home page, the focus stays out, since it would be lost, and ids are left to the real page. */
const still = (html: string): string =>
  withInertControls(html)
    .replaceAll('<input ', '$&readonly ')
    .replaceAll(/<(?:a|button|input) (?!inert)/g, '$&tabindex="-1" ')
    .replaceAll(/ (?:id|for|aria-labelledby|aria-describedby|popovertarget)="[^"]*"/g, '');

async function load(built: string, server: 'some' | 'none'): Promise<Built> {
  standInForBrowser(server);
  return (await import(`${built}?${server}`)) as Built;
}

/** The symbols get ids of their own. Otherwise the browser would redraw every icon when the app adds its symbols. */
const withSymbols = ({ SVG_SYMBOLS }: Built, html: string): string =>
  `<svg class="symbols" aria-hidden="true">${symbolsOf(SVG_SYMBOLS, html)}</svg>${html}`.replaceAll(
    /<symbol id="|<use [^>]*?href="#/g,
    '$&first-',
  );

/** styles/base.css shows the reader's language alone. */
function homeScreen(built: Built): string {
  const { render, HomePage, context, language } = built;
  const pages = LOCALES.map((locale) => {
    language.choose(locale);
    return `<div lang="${language.tag}">${still(render(HomePage, { context }).body)}</div>`;
  }).join('');
  return `<div id="first" aria-hidden="true">${withSymbols(built, pages)}</div>`;
}

/** early.js shows one of these, and puts the address's code in place of the circled digits. */
function joinTemplates(built: Built): string {
  const { render, EnterByCode, context, language } = built;
  const templates = LOCALES.flatMap((locale) =>
    (['room', 'class'] as const).map((of) => {
      language.choose(locale);
      const { body } = render(EnterByCode, { context, props: { code: '①②③④⑤⑥', of, onentered: () => undefined } });
      const form = withInertControls(body).replaceAll(/ (?:id|for)="/g, '$&first-');
      return `<template data-join="${of}" lang="${language.tag}"><div id="first">${withSymbols(built, form)}</div></template>`;
    }),
  );
  return templates.join('');
}

/** A name that changes with its content: a browser keeps it. */
function keepForever(name: string): string {
  const content = readFileSync(path.join(PAGE, name));
  const { name: stem, ext } = path.parse(name);
  const kept = `assets/${stem}-${hash('sha256', content, 'base64url').slice(0, 8)}${ext}`;
  writeFileSync(path.join(PAGE, kept), content);
  return kept;
}

/** By pattern of addresses that people are sent links to: the parts that are shown there first. */
const NEEDED: Readonly<Record<string, readonly string[]>> = {
  '^/lessons/(?!edit)[^/]+/?$': ['LessonPage', 'paxos-live'],
  '^/course/(replicas|last-seat)/?$': ['start'],
  // `esm` is socket.io's client.
  '^/(room|class)/[^/]+/?$': ['join', 'esm'],
  '^/puzzles/': ['PuzzlePage', 'paxos-puzzles'],
  '^/replay/(?!shared)[^/]+$': ['ReplayPage', 'paxos-viewer'],
};

/** The chunks with these names, each after those that it imports. That is also the order of their styles. */
function chunksOf(manifest: Manifest, names: readonly string[]): readonly ManifestChunk[] {
  const withImports = (chunk: ManifestChunk): ManifestChunk[] => [
    ...(chunk.imports ?? []).flatMap((key) => manifest[key] ?? []).flatMap(withImports),
    chunk,
  ];
  const named = Object.values(manifest).filter(({ name = '', file }) => names.includes(name) && file.endsWith('.js'));
  return [...new Set(named.flatMap(withImports))];
}

/** Tells early.js what to preload at these addresses: the chunks' scripts and styles, and their messages in one language. */
function needed(at: string, chunks: readonly ManifestChunk[]): string {
  return chunks
    .flatMap(({ file, css = [] }) => [
      ...[file, ...css].map((name) => ({ name, lang: '' })),
      { name: file.replace(/js$/, 'en.json'), lang: 'en' },
      { name: file.replace(/js$/, 'zh.json'), lang: 'zh-CN' },
    ])
    .filter(({ name }) => existsSync(path.join(PAGE, name)))
    .map(({ name, lang }) => `<meta name="needed" data-at="${at}" lang="${lang}" content="./${name}" />`)
    .join('');
}

/** Vite's list of the chunks. It isn't served. */
function takeManifest(): Manifest {
  const manifest = JSON.parse(readFileSync(path.join(PAGE, '.vite', 'manifest.json'), 'utf8')) as Manifest;
  rmSync(path.join(PAGE, '.vite'), { recursive: true });
  return manifest;
}

/** `siteHome`: the file for the home page of a site that has no server. */
export async function writeFirstScreens(siteHome: string): Promise<void> {
  const file = path.join(PAGE, 'index.html');
  const manifest = takeManifest();
  const entry = chunksOf(manifest, [manifest['index.html']?.name ?? '']);
  const beyondEntry = (names: readonly string[]) => chunksOf(manifest, names).filter((one) => !entry.includes(one));
  const homeStyles = beyondEntry(['start']).flatMap(({ css = [] }) =>
    css.map((name) => `<link rel="stylesheet" crossorigin href="./${name}">`),
  );
  const page = readFileSync(file, 'utf8').replace(
    '<script src="./early.js">',
    `${needed('', entry)}<script src="./${keepForever('early.js')}">`,
  );
  const ofPages = Object.entries(NEEDED).map(([at, parts]) => needed(at, beyondEntry(parts)));
  using folder = mkdtempDisposableSync(path.join(ROOT, 'dist', 'first-screen-'));
  const built = await buildForNode('pages/first-screen.ts', folder.path);
  const templates = joinTemplates(await load(built, 'some'));
  writeFileSync(
    path.join(PAGE, 'page.html'),
    page
      .replace('<script', (script) => ofPages.join('') + script)
      .replace('<div id="app"></div>', (app) => app + templates),
  );
  for (const [home, server] of [
    [file, 'some'],
    [siteHome, 'none'],
  ] as const) {
    const first = homeScreen(await load(built, server));
    writeFileSync(
      home,
      page
        // early.js requests these a moment later, so that they don't slow down the styles that the first paint needs.
        .replaceAll(/<link rel="modulepreload"[^>]*>/g, '')
        .replace('<script', (script) => needed('', beyondEntry(['start'])) + script)
        .replace('</head>', `${homeStyles.join('')}</head>`)
        .replace('<div id="app"></div>', (app) => app + first),
    );
  }
}
