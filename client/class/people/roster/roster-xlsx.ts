/**
 * Reads the sheets of an xlsx file (ECMA-376, part 1, section 18). It keeps only the cells that have content, because a
 * tiny file can address billions. This module and its libraries load only when such a file is chosen.
 */
import { unzipSync } from 'fflate';
import { Parser } from 'saxen';
import { sizeFault, unicodeOf } from '#shared/files/text-file.ts';
import { SheetWriter, SheetTooLargeError, type RosterRefusal, type RosterSheet } from './roster-table.ts';

/** The files of the archive by their paths, in lower case and without a leading slash. */
type Parts = ReadonlyMap<string, Uint8Array>;

export function readWorkbook(bytes: Uint8Array): readonly RosterSheet[] | RosterRefusal {
  try {
    const names: string[] = [];
    let size = 0;
    // A part is never unpacked beyond the size that the archive declares for it.
    const unpacked = unzipSync(bytes, {
      filter: ({ name, originalSize, size: packedSize }) => {
        names.push(name);
        if (!/\.(xml|rels)$/i.test(name)) return false;
        size += Math.max(originalSize, packedSize);
        return sizeFault('unpackedRoster', size) === null;
      },
    });
    const other = otherFormat(names);
    if (other !== null) return other;
    if (sizeFault('unpackedRoster', size) !== null) throw new SheetTooLargeError();
    const parts = new Map(Object.entries(unpacked).map(([name, part]) => [pathOf('', name), part]));
    const book =
      [...linksOf(parts, '').values()].find(({ type }) => type === 'officeDocument')?.path ?? 'xl/workbook.xml';
    return sheetsOf(parts, book) ?? { refused: 'format', format: 'ZIP' };
  } catch (error) {
    return { refused: error instanceof SheetTooLargeError ? 'unpacks-too-large' : 'damaged' };
  }
}

function otherFormat(names: readonly string[]): RosterRefusal | null {
  const has = (part: RegExp): boolean => names.some((name) => part.test(name));
  if (has(/^content\.xml$/)) return { refused: 'format', format: 'OpenDocument (.ods)' };
  if (has(/\.iwa$|Index\.zip$/)) return { refused: 'format', format: 'Apple Numbers' };
  if (has(/^xl\/workbook\.bin$/)) return { refused: 'format', format: 'Excel (.xlsb)' };
  return has(/^word\//) ? { refused: 'format', format: 'Word' } : null;
}

/** Null if the archive holds no workbook. Chart sheets and macro sheets are left out. */
function sheetsOf(parts: Parts, book: string): readonly RosterSheet[] | null {
  const links = linksOf(parts, book);
  const partOf = (wanted: string): Uint8Array | undefined =>
    parts.get([...links.values()].find(({ type }) => type === wanted)?.path ?? pathOf(book, `${wanted}.xml`));
  /** By path, so that a part is read once however often it is listed. */
  const names = new Map<string, string>();
  let isWorkbook = false as boolean;
  walk(parts.get(book), {
    open: (tag, attribute) => {
      isWorkbook ||= tag === 'workbook';
      const link = tag === 'sheet' ? links.get(attribute('id')) : undefined;
      if (link?.type === 'worksheet') names.set(link.path, attribute('name'));
    },
  });
  if (!isWorkbook) return null;
  const strings = sharedStrings(partOf('sharedStrings'));
  const formats = numberFormats(partOf('styles'));
  const writer = new SheetWriter();
  return [...names].map(([path, name]) => {
    if (!parts.has(path)) throw new Error(`The workbook lacks ${path}.`);
    const shown = (stored: string, type: string, style: string): string => {
      if (type === 's') return strings(Number(stored));
      if (type === 'b') return String(stored === '1');
      if (type === 'e') return '';
      return type === '' || type === 'n' ? numberText(stored.trim(), formats[Number(style)] ?? '') : stored;
    };
    return writer.sheet(name, () => readCells(parts.get(path), writer, shown));
  });
}

/** A row or a cell without an address follows the one before. */
function readCells(
  sheet: Uint8Array | undefined,
  writer: SheetWriter,
  shown: (stored: string, type: string, style: string) => string,
): void {
  let row = -1;
  let column = -1;
  let stored = '';
  let type = '';
  let style = '';
  walk(sheet, {
    open: (tag, attribute) => {
      if (tag === 'row') {
        row = Number(attribute('r') || row + 2) - 1;
        column = -1;
      }
      if (tag === 'row' && (/^(1|true)$/.test(attribute('hidden')) || attribute('ht') === '0')) writer.hide(row);
      if (tag !== 'c') return;
      const [, letters, digits] = /^\$?([A-Z]{1,3})\$?(\d+)$/i.exec(attribute('r')) ?? [];
      column = letters === undefined ? column + 1 : columnOf(letters);
      if (digits !== undefined) row = Number(digits) - 1;
      stored = '';
      type = attribute('t');
      style = attribute('s');
    },
    text: (text, tag) => {
      if (tag === (type === 'inlineStr' ? 't' : 'v')) stored += text;
    },
    close: (tag) => {
      if (tag === 'c' && stored !== '') writer.put(row, column, shown(stored, type, style));
    },
  });
}

const columnOf = (letters: string): number =>
  [...letters].reduce((sum, letter) => 26 * sum + parseInt(letter, 36) - 9, 0) - 1;

/** How many shared strings are parsed at first. An overlong sheet is usually refused before the rest are needed. */
const FIRST_STRINGS = 30_000;

function sharedStrings(part: Uint8Array | undefined): (index: number) => string {
  const first = stringsIn(part, FIRST_STRINGS);
  let all: readonly string[] | undefined;
  return (index) => first[index] ?? (all ??= stringsIn(part, Infinity))[index] ?? '';
}

function stringsIn(part: Uint8Array | undefined, most: number): readonly string[] {
  const strings: string[] = [];
  let runs = '';
  walk(part, {
    text: (text, tag) => {
      if (tag === 't') runs += text;
    },
    close: (tag) => {
      if (tag !== 'si') return;
      strings.push(runs);
      runs = '';
    },
    isDone: () => strings.length >= most,
  });
  return strings;
}

/** The numbers of the built-in formats that show a date, including the East Asian ones. */
const DATE_FORMATS = /^(1[4-7]|22|2[7-9]|3[016]|5[0-478])$/;
const PERCENT_FORMATS = ['9', '10'];

/** For each cell style, `date`, `percent`, the zeros of a format such as 000000, or an empty text. */
function numberFormats(styles: Uint8Array | undefined): readonly string[] {
  const kinds = new Map(PERCENT_FORMATS.map((id) => [id, 'percent']));
  const formats: string[] = [];
  walk(styles, {
    open: (tag, attribute, parent) => {
      if (tag === 'numFmt' && parent === 'numFmts') {
        const code = attribute('formatCode').slice(0, 255);
        const bare = code.replaceAll(/"[^"]*"|\[[^\]]*\]|\\./g, '');
        const other = bare.includes('%') ? 'percent' : (/^0{2,40}$/.exec(code)?.[0] ?? '');
        kinds.set(attribute('numFmtId'), /[dy]/i.test(bare) ? 'date' : other);
      }
      if (tag !== 'xf' || parent !== 'cellXfs') return;
      const id = attribute('numFmtId');
      formats.push(kinds.get(id) ?? (DATE_FORMATS.test(id) ? 'date' : ''));
    },
  });
  return formats;
}

/** The day that a spreadsheet numbers 0. */
const DAY_ZERO = Date.UTC(1899, 11, 30);
/** The number of the last day that a spreadsheet can show. */
const LAST_DAY = 2_958_465;

/** A spreadsheet keeps 15 digits of a number. A longer one has been rounded, and is written so that this shows. */
function numberText(stored: string, format: string): string {
  const number = Number(stored);
  if (stored === '' || !Number.isFinite(number)) return stored;
  if (format === 'percent') return `${Number((100 * number).toPrecision(12))}%`;
  // A date must not be taken for an id. Nothing else is done with it, so the 1904 calendar doesn't matter.
  if (format === 'date' && Math.abs(number) <= LAST_DAY)
    return new Date(DAY_ZERO + number * 86_400_000).toISOString().slice(0, 10);
  if (number >= 1e15 && !/^\d+[1-9]$/.test(stored)) return number.toExponential(5);
  const text = /^\d+$/.test(stored) ? stored : String(number);
  return format !== 'date' && /^\d+$/.test(text) ? text.padStart(format.length, '0') : text;
}

/** The parts that this one refers to, by id. `type` is the last word of the relationship's type. */
function linksOf(parts: Parts, from: string): ReadonlyMap<string, { readonly type: string; readonly path: string }> {
  const links = new Map<string, { type: string; path: string }>();
  walk(parts.get(pathOf(from, `_rels/${from.split('/').at(-1) ?? ''}.rels`)), {
    open: (tag, attribute) => {
      if (tag !== 'Relationship') return;
      const type = attribute('Type').split('/').at(-1) ?? '';
      links.set(attribute('Id'), { type, path: pathOf(from, attribute('Target')) });
    },
  });
  return links;
}

/** Resolves a relative or absolute target. Some programs write backslashes, or another case than in the archive. */
function pathOf(from: string, target: string): string {
  return new URL(target.replaceAll('\\', '/').replace(/^\/+/, '/'), `file:///${from}`).pathname.slice(1).toLowerCase();
}

interface Listeners {
  /** `attribute` gives an empty text if there is none of that name. */
  readonly open?: (tag: string, attribute: (name: string) => string, parent: string) => void;
  readonly text?: (text: string, tag: string) => void;
  readonly close?: (tag: string) => void;
  readonly isDone?: () => boolean;
}

/** The limit on the depth of XML elements. No real workbook comes near it. */
const DEEPEST = 100;

/** Goes through an XML part, ignoring the prefixes of names. A missing part counts as empty. */
function walk(part: Uint8Array | undefined, { open, text, close, isDone }: Listeners): void {
  if (part === undefined || part.length === 0) return;
  const local = (name: string): string => name.slice(name.indexOf(':') + 1);
  const tags: string[] = [];
  // Japanese sheets store a name's pronunciation beside it, in `rPh`.
  const read = (value: string): void => {
    if (tags.at(-2) !== 'rPh') text?.(value, tags.at(-1) ?? '');
  };
  const parser = new Parser();
  parser
    .on('openTag', (name, attributes) => {
      const attribute = (wanted: string): string => {
        const all = attributes();
        return unescaped(all[wanted] ?? all[Object.keys(all).find((key) => local(key) === wanted) ?? ''] ?? '');
      };
      open?.(local(name), attribute, tags.at(-1) ?? '');
      if (tags.push(local(name)) > DEEPEST) throw new Error('The XML is nested too deeply.');
    })
    .on('closeTag', () => {
      const tag = tags.pop() ?? '';
      close?.(tag);
      if (isDone?.() === true) parser.stop();
    })
    .on('text', (value) => read(unescaped(value)))
    .on('cdata', read)
    .parse(new TextDecoder(unicodeOf(part)).decode(part));
}

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', apos: "'", gt: '>', lt: '<', quot: '"' };

/** The parser's own decoder garbles rare Chinese characters. Excel writes a control character as _x000D_. */
function unescaped(text: string): string {
  return text.replaceAll(
    /&(amp|apos|gt|lt|quot);|&#(x?[\da-fA-F]+);|_(x[\dA-F]{4})_/g,
    (_, name = '', code, own) =>
      ENTITIES[name as string] ?? String.fromCodePoint(Number(`0${(code ?? own) as string}`)),
  );
}
