/** The page's language: the stored choice, or else the browser's. Messages read it, so switching redraws them. */
import { downloads } from '../browser/download.svelte.ts';
import { recallSetting, remember } from '../browser/storage.ts';
import { catalogues, loadCatalogue, type Locale } from './catalogues.ts';

/** The language tag that fonts and screen readers want. */
const TAGS: Record<Locale, string> = { en: 'en', zh: 'zh-CN' };

export function initialLanguage(remembered: string | null, preferred: readonly string[]): Locale {
  if (remembered === 'en' || remembered === 'zh') return remembered;
  const known = preferred.map((tag) => tag.toLowerCase().split('-')[0]).find((tag) => tag === 'en' || tag === 'zh');
  return known ?? 'en';
}

/** The first regional form of the language that the browser lists, such as en-GB. `Intl` would throw on a malformed one. */
export function regionalTag(locale: Locale, preferred: readonly string[]): string {
  const regional = new RegExp(`^${locale}(-[a-z]{4})?-([a-z]{2}|\\d{3})\\b`, 'i');
  return preferred.map((tag) => regional.exec(tag)?.[0]).find(Boolean) ?? TAGS[locale];
}

class Language {
  #locale = $state<Locale>(initialLanguage(recallSetting('language'), navigator.languages));
  /** The most recently chosen language. It may still be loading. */
  #wanted = $state<Locale | null>(null);
  lost = $state(false);

  get locale(): Locale {
    return this.#locale;
  }

  /** True while loading the chosen language waits for the network to return. */
  get late(): boolean {
    return this.#wanted !== null && this.#wanted !== this.#locale && downloads.areInterrupted;
  }

  get tag(): string {
    return TAGS[this.#locale];
  }

  get regional(): string {
    return regionalTag(this.#locale, navigator.languages);
  }

  /** The page keeps its language until the catalogue has arrived. */
  choose(locale: Locale): void {
    this.#wanted = locale;
    this.lost = false;
    if (locale in catalogues) this.#take(locale);
    else
      loadCatalogue(locale).then(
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
