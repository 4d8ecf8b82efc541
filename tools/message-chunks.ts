/**
 * Gives each chunk of the page the messages that its modules use: `Page-hash.js` gets `Page-hash.en.json`,
 * `Page-hash.zh.json` and `Page-hash.textbook.json`. client/preload.ts fetches them before the chunk runs.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';
import { ROOT } from './command.ts';
import { compileMessages, type Compiled } from './messages.ts';

const BY_NAME = /\bm\s*\.(\w+)/g;
const BY_TEMPLATE = /\bmessageFor\(\s*[`']([^`\n]*?)[`']\s*[,)]/g;
/** A setting's label is a key, and the beginning of the keys of its options and hints. */
const BY_LABEL = /\blabel: '(\w+_\w+)'/g;
/** Any other way to reach a message: an index, an alias, or a key that is made elsewhere. */
const UNTRACEABLE =
  /\bm\[|\bm as \w|(?:[=(]\s*|\.\.\.)m\s*[;,)}]|\bmessageFor\b(?!\(\s*(?:`[^`\n]*`|'[\w-]*')\s*[,)]|(?:,[\w\s,]*|\s*)\} from)/;
const IMPORTS_MESSAGES = /'#messages'|\bmessageFor\b/;
/** The definitions of `messageFor` and `settingLabelWords`, whose callers name the keys. */
const LOOKUPS = /^export function (?:messageFor|settingLabelWords)\b.*?^\}/gms;

/** The keys that a module may use. Throws if its source doesn't show which they are. */
export function keysUsedBy(module: string, keys: readonly string[]): readonly string[] {
  const source = module.replaceAll(LOOKUPS, '').replaceAll(/^\s*(?:\/\/|\/\*\*|\* ).*/gm, '');
  const unclear = IMPORTS_MESSAGES.test(source) ? UNTRACEABLE.exec(source) : null;
  if (unclear !== null) {
    const [code] = source.slice(unclear.index).split('\n');
    throw new Error(`Cannot tell which messages "${code}" uses. Write m.key or messageFor(\`prefix_\${id}\`).`);
  }
  const found = (how: RegExp): string[] => [...source.matchAll(how)].map(([, text = '']) => text);
  const patterns = [
    ...found(BY_TEMPLATE).map((template) => template.replaceAll(/\$\{.*?\}(?![^{]*\})/g, '.*').replaceAll('-', '_')),
    ...found(BY_LABEL).map((label) => `${label}(_.*)?`),
  ].map((pattern) => new RegExp(`^${pattern}$`));
  return [...found(BY_NAME), ...patterns.flatMap((pattern) => keys.filter((key) => pattern.test(key)))];
}

export function messageChunks(): Plugin {
  let compiled: Compiled;
  let allKeys: readonly string[];
  const keysOfModule = new Map<string, readonly string[]>();
  const withMessages = new Set<string>();

  /** A chunk's files, by edition. The first chunk also has the lessons' texts in the textbook's words. */
  function editionsOf({ moduleIds, isEntry }: Pick<Rolldown.RenderedChunk, 'moduleIds' | 'isEntry'>): object {
    const used = new Set(moduleIds.flatMap((id) => keysOfModule.get(id) ?? []));
    const keys = allKeys.filter((key) => used.has(key));
    if (keys.length === 0) return {};
    const pick = (messages: Compiled['en']): object => Object.fromEntries(keys.map((key) => [key, messages[key]]));
    const wordings = Object.entries(compiled.textbook).map(
      ([language, { messages, lessons }]) =>
        [language, { messages: pick(messages), lessons: isEntry ? lessons : {} }] as const,
    );
    return { en: pick(compiled.en), zh: pick(compiled.zh), textbook: Object.fromEntries(wordings) };
  }

  function resolveDependencies(script: string, imports: string[], { hostType }: { hostType: string }): string[] {
    if (hostType === 'html') return imports;
    return [...new Set([script, ...imports])].flatMap((file) =>
      withMessages.has(file) ? [file, file.replace(/js$/, 'messages')] : [file],
    );
  }

  return {
    name: 'message-chunks',
    enforce: 'pre',
    config: () => ({ build: { modulePreload: { resolveDependencies } } }),
    buildStart() {
      compiled = compileMessages();
      allKeys = Object.keys(compiled.en);
    },
    resolveId: {
      filter: { id: /vite\/preload-helper/ },
      handler: () => normalizePath(path.join(ROOT, 'client/preload.ts')),
    },
    transform: {
      filter: { id: /\.(?:ts|svelte)$/ },
      handler: (_code, id) => void keysOfModule.set(id, keysUsedBy(readFileSync(id, 'utf8'), allKeys)),
    },
    augmentChunkHash: (chunk) => JSON.stringify(editionsOf(chunk)),
    generateBundle(_options, bundle) {
      for (const chunk of Object.values(bundle).filter((file) => file.type === 'chunk')) {
        for (const [edition, messages] of Object.entries(editionsOf(chunk))) {
          withMessages.add(chunk.fileName);
          const fileName = chunk.fileName.replace(/js$/, `${edition}.json`);
          this.emitFile({ type: 'asset', fileName, source: JSON.stringify(messages) });
        }
      }
    },
  };
}
