const wordsOf = (text: string): string =>
  ` ${text
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()} `;

/**
 * The accessible name of a control whose `label` says more than its face. It contains the `shown` words in their order, so
 * that a user of voice control can say what they see (WCAG 2.5.3).
 */
export function labelInName(shown: readonly (string | number | undefined)[], label: string): string {
  const face = shown.filter((part) => part !== undefined && part !== '').join(' ');
  const words = wordsOf(face);
  if (words.trim() === '' || wordsOf(label).includes(words)) return label;
  return words.includes(wordsOf(label)) ? face : `${face}: ${label}`;
}
