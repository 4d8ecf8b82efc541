/** A hint's text, in the reader's language. Each call reads the current language, so callers redraw. */
import { m } from '../i18n/generated/messages.js';
import type { Hint } from '../letters/submission.svelte.ts';

type Saying = (facts: Hint['facts']) => string;

/** Each sentence has one message. The catalogue test checks that none is missing. */
export function hintWords({ sentence, facts }: Pick<Hint, 'sentence' | 'facts'>): string {
  return (m as unknown as Readonly<Partial<Record<string, Saying>>>)[`remark_${sentence}`]?.(facts) ?? sentence;
}
