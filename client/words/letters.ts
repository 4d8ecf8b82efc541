/** What can be said of any protocol's letters. Each call reads the current language, so callers redraw. */
import type { Letter } from '../../shared/game/message-log.ts';
import { m } from '../i18n/generated/messages.js';
import type { Cast } from './protocol-words.ts';

/** "general 2 to officer 1". */
export function wayWords({ from, to }: Pick<Letter, 'from' | 'to'>, { label }: Cast): string {
  return m.letter_way({ from: label(from), to: label(to) });
}
