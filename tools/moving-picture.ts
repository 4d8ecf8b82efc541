/** Writes docs/screens/game.svg: the film of a short game, as the page draws it. `npm run screens` calls it. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Component } from 'svelte';
import type { render } from 'svelte/server';
import { loadAllProtocols } from '../shared/protocols.ts';
import { readRecord } from '../shared/paxos/play/record.ts';
import { judgeRecord } from '../shared/paxos/judge/judge.ts';
import type { Battle } from '../shared/paxos/judge/verdict.ts';
import { filmOf, type Scene } from '../shared/paxos/replay/film.ts';
import { sessionIndexOf } from '../shared/paxos/replay/session-index.ts';
import { ROOT } from './command.ts';
import { flipBook } from './flip-book.ts';
import { buildForNode, standInForBrowser, symbolsOf } from './page-in-node.ts';

await loadAllProtocols();

interface Page {
  readonly render: typeof render;
  readonly Captioned: Component<Record<string, unknown>>;
  readonly SYMBOLS: string;
  readonly language: { choose: (locale: 'en') => void };
  readonly dawnWords: (battle: Battle) => string;
  readonly sceneWords: (scene: Scene) => string;
}

const GAME = path.join(ROOT, 'examples', 'majority-enough.jsonl');
const PICTURE = path.join(ROOT, 'docs', 'screens', 'game.svg');
const FRAME = { width: 480, height: 300 };
const CAPTION = 36;
/** Pictures a second. */
const PACE = 20;
/** The lengths of a scene and of the battle, in pictures. */
const [SCENE, BATTLE] = [1.8 * PACE, 2.8 * PACE];

function picturesOf({ render, Captioned, dawnWords, sceneWords }: Page): readonly string[] {
  const read = readRecord(readFileSync(GAME, 'utf8'));
  if (!read.ok) throw new Error(`${GAME} is no record`);
  const { battle } = judgeRecord(read.record);
  const film = filmOf(sessionIndexOf(read.record), Infinity);
  // `accepted` letters get no scene, because the generals' hills already show the acceptance.
  const scenes = film.scenes.filter(({ letter }) => letter.kind !== 'accepted');
  const draw = (rest: object): string =>
    render(Captioned, {
      props: { armies: 3, seat: null, battle, frame: FRAME, ...rest },
    }).body.replaceAll(/<!--.*?-->/g, '');
  const each = (count: number, drawn: (part: number) => string) =>
    Array.from({ length: count }, (_, i) => drawn(i / count));
  return [
    ...scenes.flatMap((scene, i) =>
      each(SCENE, (part) => draw({ scene, before: scenes[i - 1]?.accepted ?? [], part, words: sceneWords(scene) })),
    ),
    ...each(BATTLE, (part) => draw({ scene: null, before: film.accepted, part, words: dawnWords(battle) })),
  ];
}

/** The CSS rules that the drawing needs, in the light theme. */
function stylesFor(drawn: string, all: string): string {
  const used = (name: string) =>
    name.startsWith('.')
      ? new RegExp(`class="[^"]*(?<![\\w-])${name.slice(1)}(?![\\w-])`).test(drawn)
      : drawn.includes(`<${name} `);
  const wanted = (selector: string) =>
    selector === ':root' || (selector.match(/\.?[\w-]+/g) ?? ['']).every((name) => name === 'where' || used(name));
  let css = all
    .replaceAll(/@media[^{]*\{(?:[^{}]*\{[^{}]*\})*[^{}]*\}/g, '')
    .replaceAll(/([^{}@;]+)\{([^{}]*)\}/g, (_, selectors: string, rules: string) => {
      const kept = selectors.split(',').filter(wanted);
      return kept.length === 0 ? '' : `${kept.join(',')}{${rules}}`;
    });
  for (let before = ''; before !== css;) {
    before = css;
    css = before.replaceAll(/(--[\w-]+):[^;{}]*;?/g, (rule, name: string) =>
      before.includes(`var(${name}`) ? rule : '',
    );
  }
  return css;
}

export async function writeMovingPicture(): Promise<void> {
  mkdirSync(path.join(ROOT, 'dist'), { recursive: true });
  const folder = mkdtempSync(path.join(ROOT, 'dist', 'moving-picture-'));
  try {
    const built = await buildForNode('film/captioned.ts', folder);
    standInForBrowser('some');
    const page = (await import(built)) as Page;
    page.language.choose('en');
    const pictures = picturesOf(page);
    const { drawn, css } = flipBook(pictures, pictures.length / PACE, pictures.length - 1);
    const symbols = symbolsOf(page.SYMBOLS, drawn);
    const styles = stylesFor(symbols + drawn, readFileSync(path.join(folder, 'page.css'), 'utf8'));
    const size = `viewBox="0 0 ${FRAME.width} ${FRAME.height + CAPTION}"`;
    writeFileSync(
      PICTURE,
      `<svg xmlns="http://www.w3.org/2000/svg" ${size}><style>${styles}${css}</style>${symbols}${drawn}</svg>\n`,
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
