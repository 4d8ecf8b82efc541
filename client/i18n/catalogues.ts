/** One catalogue of messages for each language, fetched when the language is first used. */
import type { CompiledMessage } from 'icu-minify/format';
import en from './generated/en.json?url';
import zh from './generated/zh.json?url';

export type Locale = 'en' | 'zh';
export type Catalogue = Readonly<Record<string, CompiledMessage>>;

const URLS: Readonly<Record<Locale, string>> = { en, zh };

/** The catalogues that have been loaded so far. */
export const catalogues: Partial<Record<Locale, Catalogue>> = {};

/** Uses fetch rather than import(), because browsers never retry a failed import. */
export async function loadCatalogue(locale: Locale): Promise<void> {
  const response = await fetch(URLS[locale]);
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  catalogues[locale] = (await response.json()) as Catalogue;
}
