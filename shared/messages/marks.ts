/**
 * Reads a text in either vocabulary. `[general]` marks one of the terms in terms.ts, and `[stays in camp|does nothing]` gives
 * both wordings in place. Everything else reads the same in both. `[[` is a literal bracket.
 */
import { TERMS, type Terms } from './terms.ts';

export type Vocabulary = 'story' | 'textbook';

const MARK = /\[\[|\[([^[\]|]*)(?:\|([^[\]|]*))?\]|\[/g;

function textbookTerm(word: string, terms: Terms): string {
  const lower = word.toLowerCase();
  const term = terms[lower];
  if (term === undefined)
    throw new Error(`[${word}] is not in shared/messages/terms.ts. Add it, or write [${word}|its term].`);
  return word === lower ? term : term.charAt(0).toUpperCase() + term.slice(1);
}

export function inVocabulary(vocabulary: Vocabulary, text: string, terms = TERMS): string {
  return text.replaceAll(MARK, (mark, story?: string, textbook?: string) => {
    if (mark === '[[') return '[';
    if (story === undefined) throw new Error(`A mark is neither [term] nor [story|textbook] in: ${text}`);
    return vocabulary === 'story' ? story : (textbook ?? textbookTerm(story, terms));
  });
}
