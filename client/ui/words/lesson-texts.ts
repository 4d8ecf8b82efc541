/** A lesson's own texts. They use the reader's language if the lesson has it, and the lesson's language otherwise. */
import type { Text } from '#shared/learning/lessons/lesson.ts';
import { language } from '../../platform/i18n/language.svelte.ts';
import { terms } from '../../platform/i18n/terms.svelte.ts';

interface Said {
  readonly words: string;
  /** The language tag, if it differs from the page's language. */
  readonly lang: string | undefined;
}

/** A built-in text in the textbook's terms. Both languages must match, so that an instructor's text stays as typed. */
function textbookWording(text: Text): string | undefined {
  const isBuiltIn = (['en', 'zh'] as const).every((locale) =>
    Object.hasOwn(terms.wording(locale)?.lessons ?? {}, text[locale] ?? ''),
  );
  return isBuiltIn ? terms.wording(language.locale)?.lessons[text[language.locale] ?? ''] : undefined;
}

export function withLang(text: Text): Said {
  const { en, zh } = text;
  const [own, other, tag] = language.locale === 'zh' ? [zh, en, 'en'] : [en, zh, 'zh-CN'];
  return own === undefined
    ? { words: other ?? '', lang: tag }
    : { words: textbookWording(text) ?? own, lang: undefined };
}

export function localized(text: Text): string {
  return withLang(text).words;
}
