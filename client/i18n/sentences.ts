/**
 * The sentences of the built page. They are fetched in one language, together with the part that uses them.
 * tools/dictionaries.ts substitutes this module for the generated one, which has all sentences.
 */
import { BASE } from '../browser/base.ts';
import { VERSION } from './dictionaries.ts';
import { bringWith, language, type Locale } from './language.svelte.ts';
import { messagesOf } from './message-functions.ts';

const known: Readonly<Record<Locale, Record<string, string>>> = { en: {}, zh: {} };
/** The parts requested so far. The main part is always included. */
const parts = new Set(['main']);
/** The files that are loaded or loading, by URL. */
const files = new Map<string, Promise<void>>();
const here = new Set<string>();

export const m = messagesOf(known);

const addressOf = (part: string, locale: Locale): string => `${BASE}/assets/${part}-${locale}-${VERSION}.json`;

async function read(address: string, locale: Locale): Promise<void> {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${address}: ${response.status}`);
  Object.assign(known[locale], await response.json());
  here.add(address);
}

/** A failed fetch is retried at the next call. */
function bring(part: string, locale: Locale): Promise<void> {
  const address = addressOf(part, locale);
  const file = files.get(address) ?? read(address, locale);
  files.set(address, file);
  file.catch(() => files.delete(address));
  return file;
}

/** The language may change while a part is loading. */
async function bringInLanguage(part: string): Promise<void> {
  const { locale } = language;
  await bring(part, locale);
  if (language.locale !== locale) await bringInLanguage(part);
}

export async function withSentences<Part>(part: string, load: () => Promise<Part>): Promise<Part> {
  parts.add(part);
  const [loaded] = await Promise.all([load(), bringInLanguage(part)]);
  return loaded;
}

/** More parts may be requested while others are loading. */
bringWith(async (locale) => {
  const missing = (): readonly string[] => [...parts].filter((part) => !here.has(addressOf(part, locale)));
  for (let left = missing(); left.length > 0; left = missing()) {
    await Promise.all(left.map((part) => bring(part, locale)));
  }
});
