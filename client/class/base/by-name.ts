import type { RecordView } from '#shared/class/people/records/records.ts';

/** Sorts Chinese names by pronunciation, as class lists do. Rows without a name come last. */
const COLLATOR = new Intl.Collator(['zh-CN', 'en'], { numeric: true });

export function byName({ name: one }: Pick<RecordView, 'name'>, { name: other }: Pick<RecordView, 'name'>): number {
  if (one === null || other === null) return Number(one === null) - Number(other === null);
  return COLLATOR.compare(one, other);
}

type Named = Pick<RecordView, 'name' | 'family'>;

const FAMILY_FIRST = /^[\p{Script=Han}\p{Script=Hangul}\p{Script=Hiragana}\p{Script=Katakana}]/u;
/** What may follow a family name: "Jr.", "III", a number, or a remark in brackets. */
const SUFFIX = /(,? ([JS]r\.?|I{2,3}|IV|\d+|\([^()]*\)))+$/;

/** The roster's family name, or else the last word. A name that begins with the family's is returned whole. */
export function familyName({ name, family }: Named): string | null {
  if (family !== undefined) return family;
  return name === null || FAMILY_FIRST.test(name) ? name : (name.replace(SUFFIX, '').split(' ').at(-1) ?? name);
}

export function byFamilyName(one: Named, other: Named): number {
  return byName({ name: familyName(one) }, { name: familyName(other) }) || byName(one, other);
}
