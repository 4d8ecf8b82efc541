/** Helpers for hand-written JSON: format it, change one value, and find a fault's position. */
import { applyEdits, modify, parseTree, type Node } from 'jsonc-parser';

/** A value that fits in this many characters is written on one line. */
const WIDE = 100;
const STEP = '  ';

export function writeJson(value: unknown, indent = ''): string {
  const short = onOneLine(value);
  if (indent.length + short.length <= WIDE && indent !== '') return short;
  const inner = indent + STEP;
  if (Array.isArray(value)) {
    return block(
      '[',
      ']',
      indent,
      (value as readonly unknown[]).map((one) => writeJson(one, inner)),
    );
  }
  if (typeof value !== 'object' || value === null) return short;
  const lines = Object.entries(value).map(([key, one]) => `${JSON.stringify(key)}: ${writeJson(one, inner)}`);
  return block('{', '}', indent, lines);
}

function block(open: string, close: string, indent: string, lines: readonly string[]): string {
  if (lines.length === 0) return open + close;
  return `${open}\n${lines.map((line) => indent + STEP + line).join(',\n')}\n${indent}${close}`;
}

function onOneLine(value: unknown): string {
  if (Array.isArray(value)) return `[${(value as readonly unknown[]).map(onOneLine).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const parts = Object.entries(value).map(([key, one]) => `${JSON.stringify(key)}: ${onOneLine(one)}`);
  return parts.length === 0 ? '{}' : `{ ${parts.join(', ')} }`;
}

export function valueAtPath(value: unknown, path: string): unknown {
  return keysOf(path).reduce<unknown>((within, key) => (isHolder(within) ? within[key] : undefined), value);
}

/** Returns the text with a new value at the path. Undefined removes the value. The rest keeps its layout. */
export function withAt(text: string, path: string, value: unknown): string {
  const whole = JSON.parse(text) as unknown;
  if (value === undefined && valueAtPath(whole, path) === undefined) return text;
  const keys = keysOf(path);
  const last = keys.at(-1);
  const parent = keys.slice(0, -1).join('.');
  const holder = valueAtPath(whole, parent);
  // A primitive parent cannot hold a key, so an object replaces it.
  if (last !== undefined && holder !== undefined && !isHolder(holder)) return withAt(text, parent, { [last]: value });
  // jsonc-parser breaks a list that is on one line when it removes the last entry.
  if (value === undefined && Array.isArray(holder))
    return withAt(
      text,
      parent,
      holder.filter((_, i) => String(i) !== last),
    );
  const steps = keys.map((key) => (/^\d+$/.test(key) ? Number(key) : key));
  return applyEdits(text, modify(text, steps, value, { formattingOptions: { insertSpaces: true, tabSize: 2 } }));
}

function keysOf(path: string): readonly string[] {
  return path === '' ? [] : path.split('.');
}

function isHolder(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

export interface TextRange {
  readonly from: number;
  readonly to: number;
}

/** The range of a path in JSON text. If the value is missing, returns the opening bracket of its parent. */
export function rangeOfPath(text: string, path: string): TextRange {
  const root = parseTree(text);
  if (root === undefined) return { from: 0, to: 0 };
  const { node, rest } = nodeAt(root, path);
  const { offset, length } = rest === '' && node.parent?.type === 'property' ? node.parent : node;
  return { from: offset, to: offset + (rest === '' || node.children === undefined ? length : 1) };
}

/** The deepest node on the path, and the unmatched rest of the path. A key may contain dots. */
function nodeAt(node: Node, path: string): { readonly node: Node; readonly rest: string } {
  for (const [i, child] of (node.children ?? []).entries()) {
    const isProperty = node.type === 'object';
    const value = isProperty ? child.children?.[1] : child;
    const key = String(isProperty ? child.children?.[0]?.value : i);
    if (value !== undefined && (path === key || path.startsWith(`${key}.`)))
      return nodeAt(value, path.slice(key.length + 1));
  }
  return { node, rest: path };
}

/** The offset in the text of a line and a column, which both count from 1. */
export function offsetOf(text: string, line: number, column: number): number {
  const before = text.split('\n').slice(0, line - 1);
  return before.reduce((sum, one) => sum + one.length + 1, 0) + column - 1;
}
