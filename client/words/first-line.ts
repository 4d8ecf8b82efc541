/** Names a slide or a question in a list by its first line, without the markup. Phones needn't load the lexer for it. */
export function firstLine(markdown: string): string {
  const line = markdown.split('\n').find((one) => !/^\s*(```|~~~|[\s*_-]*$)/.test(one)) ?? '';
  return line
    .replace(/^\s*(#+|>|[-*+])\s+/, '')
    .replaceAll(/`([^`]+)`|\*\*([^*]+)\*\*|(^|\s)\*([^\s*][^*]*)\*/g, '$1$2$3$4')
    .trim();
}
