/** A term's material can be far larger than one message, so it travels in parts. */
import { NO_MATERIAL, type Material } from './material.ts';

export function joinMaterial(before: Material, after: Material): Material {
  return {
    ...before,
    ...after,
    lessons: [...before.lessons, ...after.lessons],
    meetings: [...before.meetings, ...after.meetings],
    homework: [...before.homework, ...after.homework],
  };
}

/**
 * Each part has up to `size` characters of JSON, or else a single item. Lessons come before whatever plays them.
 * Homework shares a part with all the meetings or with none, because it refers to them by position.
 */
export function splitMaterial(
  { lessons, meetings, homework, ...heading }: Material,
  size: number,
): readonly Material[] {
  const items = [
    heading,
    ...lessons.map((one) => ({ lessons: [one] })),
    ...meetings.map((one) => ({ meetings: [one] })),
    ...homework.map((one) => ({ homework: [one] })),
  ];
  const parts: Material[] = [];
  let free = 0;
  for (const item of items) {
    const { length } = JSON.stringify(item);
    const isApart = 'homework' in item && ![0, meetings.length].includes(parts.at(-1)?.meetings.length ?? 0);
    const last = length <= free && !isApart ? parts.pop() : undefined;
    parts.push(joinMaterial(last ?? NO_MATERIAL, { ...NO_MATERIAL, ...item }));
    free = (last ? free : size) - length;
  }
  return parts;
}
