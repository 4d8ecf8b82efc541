/** The page's language: the stored choice, or else the browser's. Messages read it, so switching redraws them. */
import { recall, remember } from '../browser/storage.ts';

export type Locale = 'en' | 'zh';

/** The language tag that fonts and screen readers want. */
const TAGS: Record<Locale, string> = { en: 'en', zh: 'zh-CN' };

export function firstLanguage(remembered: string | null, preferred: readonly string[]): Locale {
  if (remembered === 'en' || remembered === 'zh') return remembered;
  const known = preferred.map((tag) => tag.toLowerCase().split('-')[0]).find((tag) => tag === 'en' || tag === 'zh');
  return known ?? 'en';
}

/** Fetches a language's sentences. The built page must do this before it uses the language. */
let bring: ((locale: Locale) => Promise<void>) | null = null;

/** Null means that all sentences are already loaded. */
export function bringWith(fetching: typeof bring): void {
  bring = fetching;
}

class Language {
  #locale = $state<Locale>(firstLanguage(recall('language'), navigator.languages));
  /** The most recently chosen language. It may still be loading. */
  #wanted: Locale | null = null;
  /** True if the chosen language could not be fetched. */
  lost = $state(false);

  get locale(): Locale {
    return this.#locale;
  }

  /** Resolves when the current language is loaded. The page has no texts before that. */
  async arrives(): Promise<void> {
    await bring?.(this.#locale);
  }

  get tag(): string {
    return TAGS[this.#locale];
  }

  /** If the sentences cannot be fetched, the page keeps its language and shows an error. */
  choose(locale: Locale): void {
    this.#wanted = locale;
    this.lost = false;
    if (bring === null) this.#take(locale);
    else
      bring(locale).then(
        () => this.#wanted === locale && this.#take(locale),
        () => (this.lost = this.#wanted === locale),
      );
  }

  #take(locale: Locale): void {
    this.#locale = locale;
    remember('language', locale);
  }
}

export const language = new Language();
