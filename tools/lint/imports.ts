/** Checks every import against layers.js, and looks for circles. Types, `import()` and components count as imports. */
import { readdirSync, readFileSync } from 'node:fs';
import { posix as path } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { ENTRY_POINTS, LAB_USERS, LAYERS, SUBJECTS } from './layers.js';
import { ROOT } from '../command.ts';

export type Import = readonly [from: string, to: string];

/** The path from the top folder. A specifier that begins with `#` is one of the `imports` in package.json. */
function resolve(file: string, specifier: string): string {
  if (specifier === '#messages') return manifest.imports[specifier].slice('./'.length);
  return specifier.startsWith('#') ? specifier.slice(1) : path.join(path.dirname(file), specifier);
}

/** A worker's URL doesn't count, because it brings none of the worker's code. */
export function importsOf(file: string, text: string): readonly Import[] {
  const found = text.matchAll(/\b(?:from|import)\s*\(?\s*['"]([.#][^'"?]+)(?=['"]|\?(?!worker&url))/g);
  return [...found].map(([, specifier = '']) => [file, resolve(file, specifier)]);
}

export function importsIn(...trees: readonly string[]): readonly Import[] {
  return trees
    .flatMap((tree) =>
      readdirSync(`${ROOT}/${tree}`, { recursive: true, encoding: 'utf8' }).map(
        (file) => `${tree}/${file.replaceAll('\\', '/')}`,
      ),
    )
    .filter((file) => /\.(ts|svelte)$/.test(file) && !file.includes('/generated/'))
    .flatMap((file) => importsOf(file, readFileSync(`${ROOT}/${file}`, 'utf8')));
}

/** A file that lies directly in a layered folder, such as `client/protocol.ts`, joins its layers and belongs to none. */
function againstLayers([from, to]: Import): string | undefined {
  const own = path.dirname(from).split('/');
  const other = path.dirname(to).split('/');
  const depth = own.findIndex((name, i) => name !== other[i]);
  const names = [own[depth], other[depth]];
  const order = (LAYERS as Record<string, string>)[own.slice(0, depth).join('/') || '.'];
  if (order === undefined || names.some((name) => [undefined, '.'].includes(name))) return undefined;
  return againstOrder(order, names);
}

function againstOrder(order: string, names: readonly (string | undefined)[]): string | undefined {
  const [above = -1, below = -1] = names.map((name = '') =>
    order.split(' < ').findIndex((layer) => layer === '*' || layer.split(' ').includes(name)),
  );
  if (above < 0 || below < 0) return `Add ${names[above < 0 ? 0 : 1]} to layers.js.`;
  return above > below ? undefined : `In layers.js, ${names[0]} is not above ${names[1]}.`;
}

/** The host's subjects keep their order towards the core's too. */
function againstSubjects(files: Import): string | undefined {
  const [own, other] = files.map((file) => /^shared\/(?:host\/)?class\/(\w+)\//.exec(file)?.[1]);
  return own === undefined || other === undefined || own === other ? undefined : againstOrder(SUBJECTS, [own, other]);
}

function outsideSubjects([from]: Import): string | undefined {
  return /^(shared|shared\/host|client)\/class\/[^/]+$/.test(from)
    ? 'Move the file into the folder of its subject.'
    : undefined;
}

function intoProtocol([from, to]: Import): string | undefined {
  const [own, other] = [from, to].map((file) => /^\w+\/protocols\/([^/]+)/.exec(file)?.[1]);
  const isFree =
    !/^(client|server|shared)\//.test(from) ||
    own === 'registry.ts' ||
    own === 'labs.ts' ||
    (other === 'labs.ts' && LAB_USERS.some((one) => from.startsWith(one)));
  if (other === undefined || own === other || isFree || ENTRY_POINTS.some((one) => from.startsWith(one)))
    return undefined;
  return 'Only an entry point reaches a protocol. Elsewhere, take it as an argument.';
}

/** Every import that leads back to where it began, between the things that `nodeOf` names. */
function circlesIn(imports: readonly Import[], nodeOf: (file: string) => string): readonly Import[] {
  const edges = imports.filter(([from, to]) => nodeOf(from) !== nodeOf(to));
  const reached = new Map(edges.map(([from]) => [nodeOf(from), new Set<string>()]));
  for (const [from, to] of edges) reached.get(nodeOf(from))?.add(nodeOf(to));
  const direct = structuredClone(reached);
  for (const found of reached.values())
    for (const one of found) for (const next of direct.get(one) ?? []) found.add(next);
  return edges.filter(([from, to]) => reached.get(nodeOf(to))?.has(nodeOf(from)));
}

/** The interface to protocols and their bundles gather from many folders. */
const GATHERS = /^client\/(protocol|protocols\/(registry|[^/]+(\/march)?\/(index|live|viewer)))\.ts$/;
const hasOwnFolder = (file: string): boolean => /^(client|server)\//.test(file) && !GATHERS.test(file);

export function faultsIn(imports: readonly Import[]): readonly string[] {
  const say = ([from, to]: Import, why: string | undefined): string[] =>
    why === undefined ? [] : [`${from} imports ${to}. ${why}`];
  const wrongWay = imports.flatMap((one) =>
    say(one, intoProtocol(one) ?? againstLayers(one) ?? againstSubjects(one) ?? outsideSubjects(one)),
  );
  // One import against the layers can put a thousand others into a circle, which would bury it.
  if (wrongWay.length > 0) return wrongWay;
  const betweenFolders = imports.filter((files) => files.every(hasOwnFolder));
  return [
    ...circlesIn(imports, (file) => file).flatMap((one) => say(one, 'That is part of a circle of files.')),
    ...circlesIn(betweenFolders, (file) => path.dirname(file)).flatMap((one) =>
      say(one, 'That is part of a circle of folders.'),
    ),
  ];
}

if (import.meta.main) {
  const faults = faultsIn(importsIn('shared', 'client', 'server', 'tools'));
  for (const fault of faults) console.error(fault);
  process.exitCode = Math.sign(faults.length);
}
