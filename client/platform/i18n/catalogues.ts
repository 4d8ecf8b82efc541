/** The messages of the code that has been loaded, in the languages that have been used. See tools/message-chunks.ts. */
import type { CompiledMessage } from 'icu-minify/format';
import { download } from '../browser/download.svelte.ts';
import { oncePerUrl } from '../browser/once-each.ts';

export type Locale = 'en' | 'zh';
export type Catalogue = Readonly<Record<string, CompiledMessage>>;

/** The texts that differ in textbook mode: messages by key, and the built-in lessons' texts by their original wording. */
export interface TextbookWording {
  readonly messages: Catalogue;
  readonly lessons: Readonly<Record<string, string>>;
}

/** A language appears here once it has the messages of every loaded chunk. */
export const catalogues: Partial<Record<Locale, Catalogue>> = {};

/** Empty until a reader asks for the textbook's words. Both languages load together. */
export const textbookWordings: Partial<Record<Locale, TextbookWording>> = {};

/** The URL of each chunk's messages, without the final `en.json`. In development, one file has them all. */
const chunks = new Set([import.meta.env.DEV ? '/platform/i18n/generated/' : import.meta.url.replace(/js$/, '')]);

/** One loader for each edition in use (a language, or the textbook's terms). It fetches each chunk's messages once. */
const loaders = new Set<(chunk: string) => Promise<void>>();

/** Fetches an edition for the chunks so far, and from then on for each new chunk. */
async function follow(edition: Locale | 'textbook', add: (file: unknown) => void): Promise<void> {
  const load = oncePerUrl(async (chunk) => add(JSON.parse(await download(`${chunk}${edition}.json`))));
  loaders.add(load);
  try {
    await Promise.all([...chunks].map(load));
  } catch (error) {
    loaders.delete(load);
    throw error;
  }
}

export async function loadMessages(chunk: string): Promise<void> {
  chunks.add(chunk);
  await Promise.all([...loaders].map((load) => load(chunk)));
}

export async function loadCatalogue(locale: Locale): Promise<void> {
  const catalogue = {};
  await follow(locale, (file) => Object.assign(catalogue, file));
  catalogues[locale] = catalogue;
}

export async function loadTextbookTerms(): Promise<void> {
  const wordings = { en: { messages: {}, lessons: {} }, zh: { messages: {}, lessons: {} } };
  await follow('textbook', (file) => {
    for (const locale of ['en', 'zh'] as const) {
      const { messages, lessons } = (file as Record<Locale, TextbookWording>)[locale];
      Object.assign(wordings[locale].messages, messages);
      Object.assign(wordings[locale].lessons, lessons);
    }
  });
  Object.assign(textbookWordings, wordings);
}
