/** Joins the parts of a name that a list keeps apart. */
const CJK = /^[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}ー々]+$/u;

export const isCjk = (text: string): boolean => CJK.test(text);

/** Puts the first name first. Chinese, Japanese and Korean names have the family name first, without a space. */
export function fullName(parts: readonly string[]): string {
  // Systems that require two names store a dot or a dash for a person who has one.
  const all = parts.filter((part) => part !== '' && (parts.length === 1 || !/^[.-]$/.test(part)));
  return all.every(isCjk) ? all.toReversed().join('') : all.join(' ');
}
