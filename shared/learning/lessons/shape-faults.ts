/** The schema's findings as `LessonFault`s, and all unknown keys. */
import type { BaseIssue } from 'valibot';
import type { LessonFault, LessonExpectedType } from './fault.ts';

type Issue = BaseIssue<unknown>;

/** The expected kind of value, for schema types whose message does not name it. */
const BY_TYPE: Readonly<Partial<Record<string, LessonExpectedType>>> = {
  strict_object: 'object',
  variant: 'object',
  record: 'object',
  array: 'list',
};

/** `formats` names the formats that can be read. */
export function shapeFault(issue: Issue, formats: LessonFault['params']): LessonFault | null {
  const keys = (issue.path ?? []).map(({ key }) => String(key));
  const path = keys.join('.');
  const { type, kind, expected, requirement } = issue;
  // The schema reports only the first unknown key, so leave them all to `unknownFields`.
  if (expected === 'never') return null;
  if (path === 'format' && issue.input !== undefined) {
    return { path, code: 'unknown-format', params: { got: shown(issue.input), ...formats } };
  }
  if (type === 'strict_object' && issue.received === 'undefined' && expected?.startsWith('"')) {
    return missing(issue, keys);
  }
  if (type === 'max_length' && typeof requirement === 'number') {
    return { path, code: issue.input instanceof Array ? 'too-many' : 'too-long', params: { most: requirement } };
  }
  if (type === 'min_length' && typeof requirement === 'number') {
    return { path, code: 'too-few', params: { least: requirement } };
  }
  if (type === 'literal' || type === 'picklist' || (type === 'variant' && kind === 'schema' && expected !== 'Object')) {
    return { path, code: 'not-one-of', params: { allowed: alternatives(expected ?? '') } };
  }
  return { path, code: 'bad-field', params: { want: BY_TYPE[type] ?? issue.message } };
}

/** An array in place of an object lacks every field. This is reported as one `bad-field` fault. */
function missing({ path }: Issue, keys: readonly string[]): LessonFault {
  const within = path?.at(-1);
  if (within && 'input' in within && within.input instanceof Array) {
    return { path: keys.slice(0, -1).join('.'), code: 'bad-field', params: { want: 'object' } };
  }
  return { path: keys.join('.'), code: 'missing', params: {} };
}

/** Converts the schema's notation `("a" | "b")` to `a, b`. */
function alternatives(expected: string): string {
  return [...new Set([...expected.matchAll(/"([^"]*)"/g)].map(([, word = '']) => word))].join(', ');
}

function shown(value: unknown): string {
  return typeof value === 'string' ? value.slice(0, 40) : typeof value;
}

/** Finds the keys that are in the input but not in the schema's output. */
export function unknownFields(given: unknown, taken: unknown, path: readonly string[] = []): readonly LessonFault[] {
  if (given === taken || !isObject(given) || !isObject(taken)) return [];
  return Object.keys(given).flatMap((key): readonly LessonFault[] => {
    const inner = [...path, key];
    if (Object.hasOwn(taken, key)) return unknownFields(given[key], taken[key], inner);
    return [{ path: inner.join('.').slice(0, 200), code: 'unknown-field', params: {} }];
  });
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
