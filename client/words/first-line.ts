import { maskFormulas, unmask, withoutPictures } from './formulas.ts';

/** Names a slide or a question in a list by its first line, without the markup. Phones needn't load the lexer for it. */
export function firstLine(markdown: string): string {
  const line =
    maskFormulas(withoutPictures(markdown))
      .split('\n')
      .find((one) => !/^\s*(```|~~~|[\s*_-]*$)/.test(one)) ?? '';
  const plain = line
    .replace(/^\s*(#+|>|[-*+])\s+/, '')
    .replaceAll(/`([^`]+)`|(^|[^\w)])\*\*([^*]+)\*\*|(^|\s)\*([^\s*][^*]*)\*/g, '$1$2$3$4$5');
  return unmask(plain).trim();
}
