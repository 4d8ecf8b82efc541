/**
 * Exports a picture as a standalone SVG file, drawn by the same component as on the page. The file embeds that
 * component's CSS in the light theme's colours, and the symbols that it uses.
 */
import { flushSync, mount, unmount } from 'svelte';
import type { Picture } from '#shared/engine/diagram/picture.ts';
import { armiesOf, MAX_ARMIES } from '#shared/engine/game/seats.ts';
import tokens from '../styles/tokens.css?raw';
import rules from './diagram.css?raw';
import type { DiagramWithWords } from './diagram-part.ts';
import PictureShapes from './PictureShapes.svelte';

export interface Caption {
  readonly title: string;
  readonly words: string;
  readonly lang: string;
}

const SVG = 'http://www.w3.org/2000/svg';

export function svgText(part: DiagramWithWords, picture: Picture, { title, words, lang }: Caption): string {
  const { width, height } = picture;
  const root = made('svg', { viewBox: `0 0 ${width} ${height}`, width, height, lang });
  root.setAttributeNS('http://www.w3.org/XML/1998/namespace', 'xml:lang', lang);
  root.append(made('title', {}, title), made('desc', {}, words), made('style', {}, plainRules()));
  const defs = made('defs', {});
  root.append(defs, made('rect', { width, height, fill: lightColours().get('raised') ?? 'white' }));
  const shapes = mount(PictureShapes, { target: root, props: { part, picture } });
  flushSync();
  const symbols = [...root.querySelectorAll('use')].map((use) => (use.getAttribute('href') ?? '').slice(1));
  for (const symbol of new Set(symbols)) {
    const drawn = document.getElementById(symbol);
    if (drawn !== null) defs.append(drawn.cloneNode(true));
  }
  dropComments(root);
  const text = new XMLSerializer().serializeToString(root);
  void unmount(shapes);
  return `<?xml version="1.0" encoding="UTF-8"?>\n${text}\n`;
}

function made(name: string, attributes: Readonly<Record<string, string | number>>, text = ''): SVGElement {
  const node = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) node.setAttribute(key, String(value));
  if (text !== '') node.textContent = text;
  return node;
}

/** Removes the comment nodes that Svelte uses as anchors. */
function dropComments(node: Node): void {
  for (const child of [...node.childNodes]) {
    if (child.nodeType === Node.COMMENT_NODE) child.remove();
    else dropComments(child);
  }
}

/** The first block of tokens is the light theme's. */
function lightColours(): ReadonlyMap<string, string> {
  const light = tokens.slice(0, tokens.indexOf('@media'));
  const pairs = light.matchAll(/--([\w-]+):\s*([^;]+);/g);
  return new Map([...pairs].map(([, name = '', value = '']) => [name, value]));
}

/** Fonts that every system has. */
const FONTS = new Map([
  ['font-body', 'sans-serif'],
  ['font-display', 'serif'],
]);

function plainRules(): string {
  const values = new Map([...lightColours(), ...FONTS]);
  values.set('ground', values.get('raised') ?? 'white');
  const armies = [0, ...armiesOf(MAX_ARMIES)].map((army) => {
    const colour = values.get(`army-${army}`) ?? values.get('ink-2') ?? 'black';
    return `.a${army}{color:${colour}}`;
  });
  const plain = rules
    .replaceAll(/\/\*[\s\S]*?\*\//g, '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/var\(--([\w-]+)\)/g, (_, name: string) => values.get(name) ?? 'black');
  return [...armies, plain.trim()].join('\n');
}
