/** A hint's text, in the reader's language. Each call reads the current language, so callers redraw. */
import { m } from '../i18n/generated/messages.js';

type Facts = Readonly<Record<string, string | number>>;
type Saying = (facts: Facts) => string;

/** Each sentence has one message. The catalogue test checks that none is missing. */
export function hintWords({ sentence, facts }: { readonly sentence: string; readonly facts: Facts }): string {
  return (m as unknown as Readonly<Partial<Record<string, Saying>>>)[`remark_${sentence}`]?.(facts) ?? sentence;
}
