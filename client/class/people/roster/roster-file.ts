/** Opens a roster file by its content, because the name says little: an ".xls" is often text or a web page. */
import { sizeFault, unicodeOf } from '#shared/files/text-file.ts';
import { decodeText, readingsOf, unicodeEncodingOf, type Encoding, type Reading } from './roster-encoding.ts';
import {
  checkedSheet,
  MAX_SHEET_CELLS,
  MAX_SHEET_LINES,
  SheetWriter,
  SheetTooLargeError,
  type RosterRefusal,
  type RosterSheet,
  type UnsupportedFormat,
} from './roster-table.ts';

/** `encoding` is null for a workbook. At least one sheet can be used, and only a refused one is empty. */
export type RosterFile =
  | RosterRefusal
  | { readonly sheets: readonly RosterSheet[]; readonly encoding: Encoding | null };

/** A file that can be read in several ways is not opened until the user has `chosen` one of its `readings`. */
export async function openRoster(
  file: Blob,
  chosen?: Encoding,
): Promise<RosterFile | { readonly readings: readonly Reading[] }> {
  if (sizeFault('roster', file.size) !== null) return { refused: 'too-large' };
  const bytes = new Uint8Array(await file.arrayBuffer());
  const start = String.fromCharCode(...bytes.subarray(0, 8));
  if (start.startsWith('PK\x03\x04')) {
    const { readWorkbook } = await import('./roster-xlsx.ts');
    const sheets = readWorkbook(bytes);
    return 'refused' in sheets ? sheets : opened(sheets, null);
  }
  if (start.startsWith('\xD0\xCF\x11\xE0')) return compoundFile(bytes);
  if (start.startsWith('%PDF')) return { refused: 'format', format: 'PDF' };
  // These checks look only at ASCII, which the older encodings share with UTF-8.
  const sample = decodeText(bytes.subarray(0, 4096), unicodeOf(bytes));
  // eslint-disable-next-line no-control-regex -- text has hardly any of these
  if ((sample.match(/[\0-\x08\x0E-\x19]/g) ?? []).length > 1 + sample.length / 50) return { refused: 'binary' };
  const [format] = TEXT_FORMATS.find(([, sign]) => sign.test(sample)) ?? [];
  if (format !== undefined) return { refused: 'format', format };
  const known = chosen ?? unicodeEncodingOf(bytes);
  const readings = known === null ? await readingsOf(bytes) : [];
  const encoding = known ?? readings[0]?.encoding;
  if (encoding === undefined || readings.length > 1) return { readings };
  const text = decodeText(bytes, encoding);
  const isPage = /^\s*<[!?a-z]/i.test(text) && /<(html|table)\b/i.test(text);
  if (isPage && text.split(/<tr\b/i, MAX_SHEET_LINES + 1).length > MAX_SHEET_LINES) return { refused: 'too-long' };
  try {
    return opened(isPage ? tablesIn(text) : [checkedSheet('', text)], encoding);
  } catch (error) {
    if (error instanceof SheetTooLargeError) return { refused: 'unpacks-too-large' };
    throw error;
  }
}

const TEXT_FORMATS: readonly (readonly [UnsupportedFormat, RegExp])[] = [
  ['RTF', /^\{\\rtf/],
  ['JSON', /^\s*(\{\s*"|\[\s*["[{])/],
  ['XML', /^\s*<\?xml(?![^]*<html)/i],
  ['MHTML', /^(MIME-Version:|From: <Saved by)/i],
];

function opened(all: readonly RosterSheet[], encoding: Encoding | null): RosterFile {
  const sheets = all.filter(({ text, refused }) => refused !== undefined || /[^\s,;]/.test(text));
  return sheets.every(({ refused }) => refused) ? { refused: sheets[0]?.refused ?? 'empty' } : { sheets, encoding };
}

/** Office's old container, which also wraps an xlsx file that has a password. It names its parts in UTF-16. */
function compoundFile(bytes: Uint8Array): RosterRefusal {
  const parts = decodeText(bytes, 'utf-16le');
  if (parts.includes('EncryptedPackage')) return { refused: 'encrypted' };
  return { refused: 'format', format: parts.includes('WordDocument') ? 'Word' : 'Excel 97–2003 (.xls)' };
}

/** The widest merged cell that is honoured. */
const WIDEST_SPAN = 100;

/** The innermost tables of a web page. The parsed document is inert: it runs no script and loads nothing. */
function tablesIn(html: string): readonly RosterSheet[] {
  // The page's security policy would report every inline style, even in an inert document.
  const plain = html.replaceAll(/<style\b[^]*?(<\/style>|$)|\sstyle=/gi, ' ').replaceAll(/<br\b[^<>]*>/gi, ' ');
  const tables = [...new DOMParser().parseFromString(plain, 'text/html').querySelectorAll('table')];
  const writer = new SheetWriter();
  let covered = 0;
  const copy = (table: Element): void => {
    /** For each column, the first row that no merged cell above covers. */
    const freeFrom: number[] = [];
    for (const [at, row] of [...table.querySelectorAll('tr')].entries()) {
      let column = 0;
      for (const cell of row.querySelectorAll('td, th')) {
        const span = (way: string): number => Math.max(1, Number(cell.getAttribute(way)) || 1);
        while ((freeFrom[column] ?? 0) > at) column += 1;
        writer.put(at, column, cell.textContent);
        const end = column + Math.min(span('colspan'), WIDEST_SPAN);
        for (; column < end; column += 1) freeFrom[column] = at + span('rowspan');
        // Empty merged cells cost time too.
        if (covered + column > MAX_SHEET_CELLS) throw new SheetTooLargeError();
      }
      covered += column;
    }
  };
  return tables
    .filter((table) => table.querySelector('table') === null)
    .map((table, i) => writer.sheet(String(i + 1), () => copy(table)));
}
