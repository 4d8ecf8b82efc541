/** A lesson's own texts. They use the reader's language if the lesson has it, and the lesson's language otherwise. */
import type { Text } from '../../../shared/learning/lessons/lesson.ts';
import { language } from '../../platform/i18n/language.svelte.ts';
import { terms } from '../../platform/i18n/terms.svelte.ts';

interface Said {
  readonly words: string;
  /** The language tag, if it differs from the page's language. */
  readonly lang: string | undefined;
}

/** Only the texts of built-in lessons have a textbook wording. What an instructor wrote stays as typed. */
function inChosenTerms(words: string): string {
  const lessons = terms.wording(language.locale)?.lessons ?? {};
  return (Object.hasOwn(lessons, words) && lessons[words]) || words;
}

export function saidIn({ en, zh }: Text): Said {
  const [own, other, tag] = language.locale === 'zh' ? [zh, en, 'en'] : [en, zh, 'zh-CN'];
  return own === undefined ? { words: other ?? '', lang: tag } : { words: inChosenTerms(own), lang: undefined };
}

export function localized(text: Text): string {
  return saidIn(text).words;
}
