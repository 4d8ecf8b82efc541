/** Rules that protect a class's passphrase against guessing. */

/** Characters. */
export const LEAST_PASSPHRASE = 8;

/** Normalizes a passphrase, so that equivalent ways to type it compare equal. */
export function tidyPassphrase(words: string): string {
  return words.normalize('NFKC').trim();
}

export function isLongPassphrase(words: string): boolean {
  return [...tidyPassphrase(words)].length >= LEAST_PASSPHRASE;
}
