/** Sixty names on the wall are read from the last row. */
import { describe, expect, test } from 'vitest';
import { nameGridFor, nameFontSize, SOFT_HYPHEN, splitAtBreaks } from '#client/class/meetings/projector/name-size.ts';

const NAMES = ['Christophorus Maximilian', 'MaximilianTheFirstOfMany', '阿依古丽', 'Ada', 'Jonas', 'Student 45'];
const sixtyOf = (names: readonly string[]) => Array.from({ length: 60 }, (_, i) => names[i % names.length] ?? '');
/** First and last names of a roster, joined. */
const LONG = 'Maria del Carmen Fernández-Rodríguez';
/** The smallest letters that can be read from there, as a part of the picture's height. */
const READABLE = 0.018;

const SIZES = [
  [1920, 1080],
  [1280, 720],
  [1024, 768],
] as const;

/** The longest names may be a quarter smaller. */
describe.each(
  SIZES.flatMap(([width, height]) => [
    { width, height, what: 'usual names', sixty: sixtyOf(NAMES), readable: READABLE },
    { width, height, what: 'some long ones', sixty: sixtyOf([...NAMES, LONG]), readable: READABLE * 0.75 },
  ]),
)('at $width × $height, $what', ({ width, height, sixty, readable }) => {
  test('sixty names in the list of arrivals are all large enough to read', () => {
    const area = { width: width * 0.53, height: height * 0.82 };
    const cell = nameGridFor(sixty, area.width, area.height);
    const least = Math.min(
      ...sixty.map((name) => nameFontSize(name, cell.width * 0.92, cell.height * 0.9, area.height / 12)),
    );
    expect(least / height).toBeGreaterThan(readable);
  });
});

test('a long name gets a larger font in a taller cell', () => {
  const sizes = [30, 60, 120].map((height) => nameFontSize('Maria del Carmen de la Fuente Ortega', 180, height, 60));
  expect(sizes).toEqual(sizes.toSorted((a, b) => a - b));
  expect(Math.min(...sizes.map((size, i) => size / (sizes[i - 1] ?? 1)))).toBeGreaterThan(1.1);
});

test('a name is broken where it can be: after a hyphen or a space, before a capital, in the middle of a long word', () => {
  expect(splitAtBreaks('Bernadette-Charlotte')).toEqual(['Bernadette-', 'Charlotte']);
  expect(splitAtBreaks('MaximilianTheFirst')).toEqual(['Maximilian', 'The', 'First']);
  expect(splitAtBreaks('Wolfeschlegelsteinhausen')).toEqual([`Wolfeschlegels${SOFT_HYPHEN}`, 'teinhausen']);
  expect(splitAtBreaks('Konstantina Papadopoulou')).toEqual(['Konstantina ', 'Papadopoulou']);
});
