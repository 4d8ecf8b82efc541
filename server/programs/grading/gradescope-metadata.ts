/**
 * Reads the submitters from Gradescope's `submission_metadata.yml`. Nearly all of that file is the autograder's output
 * for every attempt, and parsing YAML takes 60 times its size in memory, so those fields are cut out first.
 */
import { readFileSync, statSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import { MEGABYTE } from '#shared/files/text-file.ts';
import { safePathSegments } from './file-names.ts';
import type { Submitter } from './layouts.ts';

export const METADATA_FILE = 'submission_metadata.yml';

/** In megabytes: the whole file, and what is left to parse. */
const LIMITS = { file: 500, parsed: 4 };
const NEWLINE = 0x0a;
const SPACE = 0x20;
const KEY = /^["']?:?(\w+)["']?:(\s|$)/;
/** A blank line, a comment, an item of a list, or a closing quote, which Ruby may leave unindented. */
const CONTINUATION = /^(['"]?\s*$|#|-\s)/;

interface Piece {
  readonly bytes: Buffer;
  readonly isNeeded: boolean;
}

/** The students of each submission's folder. It throws, with advice, if the file is too large or invalid. */
export function readSubmitters(file: Buffer): Map<string, Submitter[]> {
  const refusal = (problem: string, remedy: string): Error =>
    new Error(`${METADATA_FILE} ${problem}. ${remedy}, or remove it to grade without names.`);
  const shorten = 'Keep only the ":submitters:" of each submission';
  if (statSync(file).size > LIMITS.file * MEGABYTE) throw refusal(`is larger than ${LIMITS.file} MB`, shorten);
  const text = neededText(piecesOf(readFileSync(file)));
  if (text === null) throw refusal(`has more than ${LIMITS.parsed} MB that can't be skipped`, shorten);
  try {
    return submittersIn(text);
  } catch (error) {
    throw refusal(`is damaged (${(error as Error).message})`, 'Export it again');
  }
}

/** Cuts the file by indentation, marking a submission's fields other than its submitters as not needed. */
function piecesOf(file: Buffer): Piece[] {
  const pieces: Piece[] = [];
  let start = 0;
  let isNeeded = true;
  /** The indentation of the current submission's fields: infinite before the first, and 0 outside a submission. */
  let depth = 0;
  for (let line = 0, end: number; line < file.length; line = end) {
    end = file.indexOf(NEWLINE, line) + 1 || file.length;
    let indent = 0;
    while (file[line + indent] === SPACE) indent += 1;
    if (indent > depth) continue;
    const text = file.toString('latin1', line + indent, Math.min(end, line + indent + 500));
    if (CONTINUATION.test(text)) continue;
    depth = indent === 0 && /:( &\w+)?\s*$/.test(text) ? Infinity : indent;
    const needsLine = indent === 0 || (KEY.exec(text)?.[1] ?? 'submitters') === 'submitters';
    if (needsLine === isNeeded) continue;
    pieces.push({ bytes: file.subarray(start, line), isNeeded });
    start = line;
    isNeeded = needsLine;
  }
  return [...pieces, { bytes: file.subarray(start), isNeeded }];
}

/** Joins the needed pieces, and those that their aliases refer to. Null if that is too much. */
function neededText(pieces: readonly Piece[]): string | null {
  const needed = pieces.filter(({ isNeeded }) => isNeeded).map(({ bytes }) => bytes);
  if (needed.reduce((sum, { length }) => sum + length, 0) > LIMITS.parsed * MEGABYTE) return null;
  const text = Buffer.concat(needed).toString();
  const anchorsIn = (yaml: string): string[] => yaml.match(/(?<=[:-] &)\w+/g) ?? [];
  const defined = new Set(anchorsIn(text));
  const lacking = new Set(text.match(/(?<=[:-] \*)\w+/g)?.filter((alias) => !defined.has(alias)));
  if (lacking.size === 0) return text;
  const more = pieces.map(({ bytes, isNeeded }) => ({
    bytes,
    isNeeded: isNeeded || anchorsIn(bytes.toString('latin1')).some((anchor) => lacking.has(anchor)),
  }));
  return more.filter(({ isNeeded }) => isNeeded).length > needed.length ? neededText(more) : text;
}

/** The metadata's keys are Ruby symbols, such as `:name`. */
function submittersIn(metadata: string): Map<string, Submitter[]> {
  const fieldOf = (record: unknown, key: string): unknown =>
    record instanceof Map ? (record.get(`:${key}`) ?? record.get(key)) : undefined;
  const textOf = (record: unknown, key: string): string => {
    const value = fieldOf(record, key);
    return typeof value === 'string' && value !== '~' && value !== 'null' ? value : '';
  };
  const submitters = new Map<string, Submitter[]>();
  // This schema has only strings, so an ID keeps its leading zeros. Some exports have several documents.
  for (const document of parseAllDocuments(metadata, { schema: 'failsafe', uniqueKeys: false, prettyErrors: false })) {
    if (document.errors[0] !== undefined) throw document.errors[0];
    const records: unknown = document.toJS({ mapAsMap: true, maxAliasCount: -1 });
    for (const [folder, record] of records instanceof Map ? records : []) {
      const listed = fieldOf(record, 'submitters');
      if (!Array.isArray(listed) || listed.length === 0) continue;
      submitters.set(
        safePathSegments(String(folder)).join('_'),
        listed.map((one) => ({ name: textOf(one, 'name'), id: textOf(one, 'sid'), email: textOf(one, 'email') })),
      );
    }
  }
  return submitters;
}
