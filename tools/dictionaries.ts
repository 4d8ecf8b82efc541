/**
 * Splits the built page's sentences into dictionaries: one file per language for each separately loaded part.
 * Development and tests load all sentences at once (tools/messages.ts).
 *
 * The plugin scans a part's source and all its imports to find the sentences that it needs.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'vite';
import { ROOT } from './command.ts';
import { catalogueOf, type Catalogue } from './messages.ts';

const CLIENT = path.join(ROOT, 'client');
const GENERATED = path.join(CLIENT, 'i18n/generated/messages.js');
/** The module that replaces the generated one. */
const SENTENCES = path.join(CLIENT, 'i18n/sentences.ts');
/** The module that exports the dictionaries' version. */
const NAMES = path.join(CLIENT, 'i18n/dictionaries.ts');
const LANGUAGES = ['en', 'zh'] as const;

interface Source {
  /** Client files that this file imports statically. */
  readonly imports: readonly string[];
  /** Client files that this file imports dynamically. */
  readonly later: readonly string[];
  readonly keys: readonly string[];
}

const STATIC = /^\s*(?:import|export)\s(?!type\b)(?:[^'"();]*?\sfrom\s*)?'(\.[^']+)'/gm;
const LATER = /\bimport\(\s*(['"])(\.[^'"]+)\1\s*\)/g;
const NAMED = /\bm\.(\w+)/g;
/** A family of messages: `rule_${id}_name`. */
const FAMILY = /`([a-z]\w*_)\$\{[^`]*?\}(\w*)`/g;

/** Reads each file once. */
class Sources {
  readonly #known = new Map<string, Source>();
  readonly #keys: readonly string[];

  constructor(keys: readonly string[]) {
    this.#keys = keys;
  }

  of(file: string): Source {
    const known = this.#known.get(file);
    if (known !== undefined) return known;
    const text = readFileSync(file, 'utf8');
    const ofClient = (names: readonly string[]): readonly string[] =>
      names.map((name) => path.join(path.dirname(file), name)).filter(isOurs);
    const source = {
      imports: ofClient([...text.matchAll(STATIC)].map(([, name = '']) => name)),
      later: ofClient([...text.matchAll(LATER)].map(([, , name = '']) => name)),
      keys: text.includes('generated/messages.js') ? this.#keysIn(text) : [],
    };
    this.#known.set(file, source);
    return source;
  }

  #keysIn(text: string): readonly string[] {
    const named = new Set([...text.matchAll(NAMED)].map(([, key = '']) => key));
    const families = [...text.matchAll(FAMILY)].map(([, start = '', end = '']) => ({ start, end }));
    return this.#keys.filter(
      (key) => named.has(key) || families.some(({ start, end }) => key.startsWith(start) && key.endsWith(end)),
    );
  }

  /** A file and all its transitive static imports. */
  with(file: string, found = new Set<string>()): ReadonlySet<string> {
    if (!found.has(file)) {
      found.add(file);
      for (const other of this.of(file).imports) this.with(other, found);
    }
    return found;
  }
}

const isOurs = (file: string): boolean =>
  file.startsWith(CLIENT + path.sep) && /\.(ts|svelte)$/.test(file) && !file.includes('generated');

/** For each part: the keys of its sentences that no earlier part has loaded. `main` is the first part. */
export function sentencesByPart(): ReadonlyMap<string, readonly string[]> {
  const sources = new Sources(Object.keys(catalogueOf('en')));
  const said = new Map<string, ReadonlySet<string>>();
  const there = new Map<string, ReadonlySet<string>>();
  /** `before` holds the keys that this part's importer has loaded. With several importers, only shared keys count. */
  const add = (file: string, before: ReadonlySet<string>): void => {
    const known = there.get(file);
    const now = known === undefined ? before : new Set([...known].filter((key) => before.has(key)));
    if (now.size === known?.size) return;
    there.set(file, now);
    const all = [...sources.with(file)];
    const own = new Set(all.flatMap((one) => sources.of(one).keys));
    said.set(file, own);
    for (const later of all.flatMap((one) => sources.of(one).later)) add(later, new Set([...now, ...own]));
  };
  add(path.join(CLIENT, 'main.ts'), new Set());
  return new Map(
    [...said].map(([file, own]) => [
      partName(file),
      [...own].filter((key) => there.get(file)?.has(key) !== true).sort(),
    ]),
  );
}

/** A part's name is the name of its file. No two parts have the same name. */
const partName = (file: string): string => path.parse(file).name;

const dictionaryOf = (catalogue: Catalogue, keys: readonly string[]): string =>
  JSON.stringify(Object.fromEntries(keys.map((key) => [key, catalogue[key]])));

export function dictionaries(): Plugin {
  let parts: ReadonlyMap<string, readonly string[]> = new Map();
  return {
    name: 'dictionaries',
    // The first screen is written while building, in both languages (tools/first-screen.ts).
    apply: ({ build }, { command }) => command === 'build' && build?.ssr === undefined,
    resolveId: {
      order: 'pre',
      handler(source, importer) {
        if (importer === undefined || !source.endsWith('generated/messages.js')) return null;
        return path.join(path.dirname(importer), source) === GENERATED ? SENTENCES : null;
      },
    },
    buildStart() {
      parts = new Map([...sentencesByPart()].filter(([, keys]) => keys.length > 0));
    },
    load(id) {
      if (id !== NAMES) return null;
      const catalogues = LANGUAGES.map((language) => [language, catalogueOf(language)] as const);
      const version = createHash('sha256')
        .update(JSON.stringify([[...parts], catalogues]))
        .digest('base64url')
        .slice(0, 8);
      for (const [part, keys] of parts)
        for (const [language, catalogue] of catalogues)
          this.emitFile({
            type: 'asset',
            fileName: `assets/${part}-${language}-${version}.json`,
            source: dictionaryOf(catalogue, keys),
          });
      return `export const VERSION = '${version}';`;
    },
    /** Wraps each dynamic import of a part, so that it also loads the part's sentences. */
    transform(code, id) {
      if (!isOurs(id) || id === SENTENCES) return null;
      const changed = code.replaceAll(LATER, (asked: string, _quote: string, name: string) => {
        const file = path.join(path.dirname(id), name);
        if (!isOurs(file) || !parts.has(partName(file))) return asked;
        return `withSentences('${partName(file)}', () => ${asked})`;
      });
      if (changed === code) return null;
      return { code: `import { withSentences } from ${JSON.stringify(SENTENCES)};\n${changed}`, map: null };
    },
  };
}
