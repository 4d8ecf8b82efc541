/**
 * The page's vocabulary: the story's words with the textbook's beside them, or the textbook's alone. Messages and lesson
 * texts read it, so switching redraws them. See docs/contributors/words.md.
 */
import { downloads } from '../browser/download.svelte.ts';
import { recallSetting, remember } from '../browser/storage.ts';
import { loadTextbookTerms, textbookWordings, type Locale, type TextbookWording } from './catalogues.ts';

class Terms {
  #chosen = $state(recallSetting('terms') === 'textbook');
  #loaded = $state(false);
  lost = $state(false);

  get textbook(): boolean {
    return this.#chosen && (this.#loaded || textbookWordings.en !== undefined);
  }

  /** True while loading the textbook's words waits for the network to return. */
  get late(): boolean {
    return this.#chosen && !this.textbook && downloads.areInterrupted;
  }

  wording(locale: Locale): TextbookWording | undefined {
    return this.textbook ? textbookWordings[locale] : undefined;
  }

  /** Fetches the textbook's words if they are wanted. It never rejects: on failure, the page keeps the story's. */
  async load(): Promise<void> {
    if (this.textbook || !this.#chosen) return;
    this.lost = false;
    await loadTextbookTerms().then(
      () => (this.#loaded = true),
      () => (this.lost = true),
    );
  }

  choose(alone: boolean): void {
    this.#chosen = alone;
    remember('terms', alone ? 'textbook' : 'story');
    void this.load();
  }
}

export const terms = new Terms();
