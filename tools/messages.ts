/**
 * Compiles shared/messages/ into client/platform/i18n/generated/: a catalogue for each language, and a type for each message, so
 * that the compiler finds a wrong key, a missing parameter, or a plural that isn't given a number. It also writes
 * the messages and lesson texts that read differently in the textbook's words.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import compile from 'icu-minify/compile';
import { readLessonTexts, readMessages, type Language, type LessonText } from './message-catalogue.ts';
import { builtInLessons } from '#shared/learning/lessons/built-in.ts';
import { ROOT } from './command.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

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

function textsIn(part: unknown): readonly LessonText[] {
  if (typeof part !== 'object' || part === null) return [];
  return 'en' in part ? [part as LessonText] : Object.values(part).flatMap(textsIn);
}

/** Every text of the built-in lessons, at any depth. */
export const LESSON_TEXTS = textsIn(builtInLessons(PROTOCOLS));

type Texts = Readonly<Record<string, unknown>>;
type Wording = Readonly<Record<'messages' | 'lessons', Texts>>;

export interface Compiled extends Readonly<Record<Language, Texts>> {
  readonly textbook: Readonly<Record<Language, Wording>>;
}

function textbookWording(language: Language): Wording {
  const inStory = readMessages(language);
  const changed = Object.entries(readMessages(language, 'textbook')).filter(([key, text]) => text !== inStory[key]);
  const lessons = readLessonTexts(LESSON_TEXTS).map(({ story, textbook }): Entry => [
    story[language],
    textbook[language],
  ]);
  return { messages: Object.fromEntries(changed.map(compileEntry)), lessons: Object.fromEntries(lessons) };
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

if (import.meta.filename === process.argv[1]) compileMessages();
