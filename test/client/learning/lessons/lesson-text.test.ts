import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { LESSONS } from '../../../support/built-in-lessons.ts';
import { offsetOf, rangeOfPath, valueAtPath, withAt, writeJson } from '#client/learning/lessons/json-text.ts';

const found = (text: string, path: string) => {
  const { from, to } = rangeOfPath(text, path);
  return text.slice(from, to);
};

describe('a lesson as text', () => {
  test.each(LESSONS.map((lesson) => [lesson.id, lesson] as const))(
    '%s is written as compact JSON that parses back to the same lesson',
    (_, lesson) => {
      const text = writeJson(lesson);
      expect(JSON.parse(text)).toEqual(lesson);
      expect(text.split('\n').length).toBeLessThan(JSON.stringify(lesson, null, 2).split('\n').length);
    },
  );

  property.prop([fc.jsonValue()])('any JSON value survives a round trip through writeJson', (value) => {
    expect(JSON.parse(writeJson(value))).toEqual(JSON.parse(JSON.stringify(value)));
  });

  test('withAt sets, removes or creates the value at a path', () => {
    const value = { a: [{ b: 1 }, { b: 2 }], c: 'x' };
    const changed = (path: string, next: unknown): unknown => JSON.parse(withAt(JSON.stringify(value), path, next));
    expect(changed('a.1.b', 3)).toEqual({ a: [{ b: 1 }, { b: 3 }], c: 'x' });
    expect(changed('a.0', undefined)).toEqual({ a: [{ b: 2 }], c: 'x' });
    expect(changed('c', undefined)).toEqual({ a: [{ b: 1 }, { b: 2 }] });
    expect(changed('d.e', undefined)).toEqual(value);
    expect(changed('d.e', 1)).toEqual({ ...value, d: { e: 1 } });
    expect(changed('c.e', 1)).toEqual({ ...value, c: { e: 1 } });
    expect([valueAtPath(value, 'a.1.b'), valueAtPath(value, 'a.7.b'), valueAtPath(value, '')]).toEqual([
      2,
      undefined,
      value,
    ]);
  });

  test('withAt keeps the formatting of the rest of the text', () => {
    const text = '{\n    "a": [1,2],\n\n    "b":   "x"\n}\n';
    expect(withAt(text, 'b', 'y')).toBe(text.replace('"x"', '"y"'));
  });
});

describe('finding the text at an error’s path', () => {
  const TEXT = '{ "a": [ 1, { "b.c": "x, }y", "d\\"": [] } ], "e": null }';

  test.each([
    ['a', '"a": [ 1, { "b.c": "x, }y", "d\\"": [] } ]'],
    ['a.0', '1'],
    ['a.1.b.c', '"b.c": "x, }y"'],
    ['a.1.d"', '"d\\"": []'],
    ['e', '"e": null'],
    ['a.1.missing', '{'],
    ['a.7', '['],
    ['missing.too', '{'],
    ['e.of.nothing', 'null'],
    ['', TEXT],
  ])('%s', (path, text) => {
    expect(found(TEXT, path)).toBe(text);
  });

  test('offsetOf converts a line and a column to an offset', () => {
    expect([offsetOf('ab\ncd', 1, 1), offsetOf('ab\ncd', 2, 2)]).toEqual([0, 4]);
  });
});
