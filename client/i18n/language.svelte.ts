/** The page's language: first the remembered one, then the browser's. Messages read it, so switching redraws them. */
import { recall, remember } from '../browser/storage.ts';

export type Locale = 'en' | 'zh';

/** The language tag that fonts and screen readers want. */
const TAGS: Record<Locale, string> = { en: 'en', zh: 'zh-CN' };

export function firstLanguage(remembered: string | null, preferred: readonly string[]): Locale {
  if (remembered === 'en' || remembered === 'zh') return remembered;
  const known = preferred.map((tag) => tag.toLowerCase().split('-')[0]).find((tag) => tag === 'en' || tag === 'zh');
  return known ?? 'en';
}

/** In the built page the sentences of a language come over the line first. */
let bring: ((locale: Locale) => Promise<void>) | null = null;

/** Null: all of them are here. */
export function bringWith(fetching: typeof bring): void {
  bring = fetching;
}

class Language {
  #locale = $state<Locale>(firstLanguage(recall('language'), navigator.languages));
  /** The one that was chosen last. It may be on its way. */
  #wanted: Locale | null = null;
  /** It was chosen, and could not be fetched. */
  lost = $state(false);

  get locale(): Locale {
    return this.#locale;
  }

  /** Until then the page cannot speak. */
  async arrives(): Promise<void> {
    await bring?.(this.#locale);
  }

  get tag(): string {
    return TAGS[this.#locale];
  }

  /** Where its sentences cannot be fetched, the page stays as it is, and says so. */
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
