/**
 * Compiles messages/ into client/platform/i18n/generated/: a catalogue for each language, and a type for each message, so
 * that the compiler finds a wrong key, a missing parameter, or a plural that isn't given a number. It also writes
 * the messages and lesson texts that read differently in the textbook's words.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import compile from 'icu-minify/compile';
import { readMessages, type Language } from '../messages/catalogue.ts';
import { EXEMPT, inTextbookWords, protocolOfMessage } from '../messages/textbook/rewrite.ts';
import { protocolIdOf } from '../shared/engine/game/protocol-id.ts';
import { builtInLessons } from '../shared/learning/lessons/built-in.ts';
import { ROOT } from './command.ts';
import { PROTOCOLS } from '../shared/protocols/registry.ts';

const FOLDER = path.join(ROOT, 'client/platform/i18n/generated');

type Entry = readonly [key: string, message: string];

const entriesOf = (language: Language): readonly Entry[] => Object.entries(readMessages(language));

/** The compiled kind of a parameter that selects by a word. Plurals select by a number. */
const SELECT = 1;

/** A message's parameters, each with its TypeScript type. */
export function parametersOf(message: string): ReadonlyMap<string, string> {
  const types = new Map<string, string>();
  // In compiled form, a parameter is [name], or [name, kind, branches] if it selects between branches.
  const visit = (nodes: unknown): void => {
    if (!Array.isArray(nodes)) return;
    for (const node of nodes.filter(Array.isArray)) {
      const [name, kind, branches] = node as [string, number?, object?];
      types.set(name, branches === undefined || kind === SELECT ? (types.get(name) ?? '{}') : 'number');
      Object.values(branches ?? {}).forEach(visit);
    }
  };
  visit(compile(message));
  return types;
}

function declaration([key, message]: Entry): string {
  const fields = [...parametersOf(message)].map(([name, type]) => `${name}: ${type}`);
  const params = fields.length === 0 ? 'params?: {}' : `params: { ${fields.join('; ')} }`;
  return `  /** ${message.replaceAll('*/', '* /')} */\n  readonly ${key}: (${params}) => string;\n`;
}

function compileEntry([key, message]: Entry): readonly [string, unknown] {
  try {
    return [key, compile(message)];
  } catch (cause) {
    throw new Error(`The message "${key}" is not valid ICU MessageFormat: ${message}`, { cause });
  }
}

const LESSONS = builtInLessons(PROTOCOLS);

/** Every text in this language, at any depth of a lesson. */
function textsIn(part: unknown, language: Language): readonly string[] {
  if (typeof part !== 'object' || part === null) return [];
  return Object.entries(part).flatMap(([field, value]) =>
    field === language ? [String(value)] : textsIn(value, language),
  );
}

/** All that the switch rewrites, in the story's words. A lesson's text is its own key. */
export function storyTexts(language: Language): Record<'messages' | 'lessons', readonly Entry[]> {
  return {
    messages: entriesOf(language).filter(([key]) => !EXEMPT.test(key)),
    lessons: textsIn(LESSONS, language).map((text) => [text, text]),
  };
}

type Texts = Readonly<Record<string, unknown>>;
type Wording = Readonly<Record<'messages' | 'lessons', Texts>>;

export interface Compiled extends Readonly<Record<Language, Texts>> {
  readonly textbook: Readonly<Record<Language, Wording>>;
}

function textbookWording(language: Language): Wording {
  const protocols = new Map(LESSONS.flatMap((one) => textsIn(one, language).map((text) => [text, protocolIdOf(one)])));
  const changed = (entries: readonly Entry[]): readonly Entry[] =>
    entries.flatMap(([key, text]) => {
      const rewritten = inTextbookWords(text, language, protocols.get(key) ?? protocolOfMessage(key));
      return rewritten === text ? [] : [[key, rewritten]];
    });
  const { messages, lessons } = storyTexts(language);
  return {
    messages: Object.fromEntries(changed(messages).map(compileEntry)),
    lessons: Object.fromEntries(changed(lessons)),
  };
}

export function compileMessages(): Compiled {
  mkdirSync(FOLDER, { recursive: true });
  const write = (name: string, text: string): void => {
    const file = path.join(FOLDER, name);
    // Another script may be reading the file.
    if (!existsSync(file) || readFileSync(file, 'utf8') !== text) writeFileSync(file, text);
  };
  const catalogue = (language: Language): Texts => Object.fromEntries(entriesOf(language).map(compileEntry));
  const textbook = { en: textbookWording('en'), zh: textbookWording('zh') };
  const compiled = { en: catalogue('en'), zh: catalogue('zh'), textbook };
  for (const [edition, texts] of Object.entries(compiled)) write(`${edition}.json`, JSON.stringify(texts));
  write('messages.js', "export { m } from '../message-functions.ts';\n");
  write('messages.d.ts', `export declare const m: {\n${entriesOf('en').map(declaration).join('')}};\n`);
  return compiled;
}
