import { splitTextLines, maskFormulas, withoutPictures } from './formulas.ts';

/** Code or emphasis, with the character before it. */
const MARKED = /`[^`]+`|(^|[^\w)])(\*\*)[^*]+\*\*|(^|\s)\*[^\s*][^*]*\*/g;

/** Names a slide or a question in a list by its first line, without the markup. It avoids the lexer, so phones needn't load it. */
export function firstLine(markdown: string): string {
  const first = splitTextLines(withoutPictures(markdown)).find((one) => !/^\s*(```|~~~|[\s*_-]*$)/.test(one)) ?? '';
  const line = first.replaceAll(/^\s*>/.test(first) ? /\n[\s>]*/g : /\n\s*/g, ' ').replace(/^\s*(#+|>|[-*+])\s+/, '');
  let plain = '';
  let from = 0;
  for (const found of maskFormulas(line).matchAll(MARKED)) {
    const [whole, beforeStrong, mark = '*', beforeEmphasis = ''] = found;
    const start = found.index + (beforeStrong ?? beforeEmphasis).length;
    const end = found.index + whole.length;
    plain += line.slice(from, start) + line.slice(start + mark.length, end - mark.length);
    from = end;
  }
  return (plain + line.slice(from)).trim();
}
