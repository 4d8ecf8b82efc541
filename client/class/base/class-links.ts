/** Finds links to a class in its material, because in a copy they still lead to the old class. */
import type { Material } from '#shared/class/material/material.ts';
import { formatCode } from '../../platform/net/credentials.ts';

export interface ClassLink {
  readonly place:
    | { readonly meeting: number; readonly step: number }
    | { readonly homework: number; readonly title: string | null }
    | { readonly lesson: string };
  /** The address or the code, as it was written. */
  readonly text: string;
}

/** A class's page, homework or dashboard, on any server or none. Codes are typed in either case. */
const ADDRESS = /[^\s"'(<[]*\/(?:class|desk)\/[a-z\d]{6}(?:\/assignment\/\d+)?(?![\w-])/gi;

function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

/** `code`: that of the class which the material comes from, if it is known. A slide may show it without an address. */
export function classLinksIn<Time>(
  { meetings, homework, lessons }: Material<Time>,
  code?: string,
): readonly ClassLink[] {
  const bare = code === undefined ? null : new RegExp(`\\b${formatCode(code).replace(' ', '[\\s-]?')}\\b`, 'gi');
  const find = (place: ClassLink['place'], within: unknown): readonly ClassLink[] => {
    const found = textsIn(within).flatMap((text) => {
      const addresses = text.split(/\s+/).flatMap((word) => (word.length > 2000 ? [] : (word.match(ADDRESS) ?? [])));
      return addresses.length > 0 || bare === null ? addresses : (text.match(bare) ?? []);
    });
    return [...new Set(found)].map((text) => ({ place, text }));
  };
  return [
    ...meetings.flatMap(({ steps }, i) => steps.flatMap((step, at) => find({ meeting: i + 1, step: at + 1 }, step))),
    ...homework.flatMap((one, i) => find({ homework: i + 1, title: one.title }, one)),
    ...lessons.flatMap((one) => find({ lesson: one.id }, one)),
  ];
}
