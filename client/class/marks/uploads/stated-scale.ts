/**
 * Finds the maximum mark that a sheet states. An ambiguous number is ignored and the instructor is asked instead, because
 * a wrong scale would look just like a right one. Headings are in lower case.
 */
import { decimalIn } from '#shared/engine/room/typed-text.ts';
import type { Cells } from '../../people/roster/roster-columns.ts';

const MAXIMUM = String.raw`(?:total )?max(?:imum)?\.?[ _]?(?:points|score|grade|marks?)?|out of|points possible|bestwertung|[满滿]分`;
const NUMBER = String.raw`(\d+(?:[.,]\d{1,2})?)`;
const UNIT = '(?:pts?|points|marks|分)';

const MAXIMUM_ALONE = new RegExp(`^(?:${MAXIMUM})$`);
const MAXIMUM_OF = new RegExp(`^(.+?)[ _:(-]+(?:${MAXIMUM})\\)?$`);

/** "Lab (out of 20)", "Lab [20 pts]", "Lab out of 20", "Lab 1 /20", "Mark/20", and the forms of Brightspace and Blackboard. */
const IN_HEADING = [
  `[([] ?(?:/|${MAXIMUM}):? ?${NUMBER} ?${UNIT}?[)\\]]`,
  `[([]${NUMBER} ?${UNIT}[)\\]]`,
  `(?:\\D out of |[满滿]分:? ?| /|(?:mark|score|grade|total|point)s? ?/ ?)${NUMBER} ?${UNIT}?$`,
  `<numeric maxpoints:${NUMBER}[ >]`,
  `\\[total pts: ${NUMBER}(?: score)?\\]`,
].map((source) => new RegExp(source));
const PERCENTAGE = /[([](%|percent(age)?)[)\]]$|^(\D* )?(%|percent(age)?)$/;

export const isMaximumHeading = (heading: string): boolean => MAXIMUM_ALONE.test(heading) || MAXIMUM_OF.test(heading);

/** Whether a row holds the maximum marks. "Max" and "Maximum" don't count: they may be a student, or the class's best mark. */
export const isMaximumRow = (label: string): boolean =>
  /^(points possible|max points|out of|[满滿]分|可能的分[数數]|puntos posibles|points possibles|mögliche punkte)$/i.test(
    label,
  );

/** The index of the column that holds this column's maximum, or -1. An unqualified maximum belongs to the main mark column. */
export function maximumColumn(head: Cells, column: number, isMain: boolean): number {
  const heading = head[column] ?? '';
  const own = head.filter((one) => MAXIMUM_OF.exec(one)?.[1] === heading);
  const mayShare = own.length === 0 && isMain && !PERCENTAGE.test(heading);
  const [only, ...others] = mayShare ? head.filter((one) => MAXIMUM_ALONE.test(one)) : own;
  return only === undefined || others.length > 0 ? -1 : head.indexOf(only);
}

/** Parses a maximum. "1,000" may be 1 or 1000, so it gives null. */
export function parseMaximum(cell = ''): number | null {
  const maximum = decimalIn(cell);
  return maximum > 0 && Number.isFinite(maximum) && !/^[1-9]\d{0,2}[.,]\d{3}$/.test(cell.trim()) ? maximum : null;
}

/** The maxima that a heading states. Under "%", small `marks` leave the scale unknown, because a spreadsheet stores 85% as 0.85. */
export function maximaInHeading(heading: string, marks: readonly number[]): readonly number[] {
  if (PERCENTAGE.test(heading)) return marks.some((mark) => mark > 2) ? [100] : [];
  return IN_HEADING.flatMap((pattern) => parseMaximum(pattern.exec(heading)?.[1]) ?? []);
}
