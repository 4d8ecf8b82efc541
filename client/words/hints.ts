/** A hint's text, in the reader's language. Each call reads the current language, so callers redraw. */
import type { Hint, Sentence } from '../../shared/paxos/play/hint.ts';
import { m } from '../i18n/generated/messages.js';

type Saying = (facts: Hint['facts']) => string;

/** Each sentence has one message. The catalogue test checks that none is missing. */
export function hintWords({ sentence, facts }: Pick<Hint, 'sentence' | 'facts'>): string {
  return (m as unknown as Readonly<Record<`remark_${Sentence}`, Saying>>)[`remark_${sentence}`](facts);
}
