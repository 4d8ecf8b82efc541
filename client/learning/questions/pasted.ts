/** The clipboard holds the same content in several formats. These functions choose the one that a Markdown field takes. */
import Papa from 'papaparse';

/** The HTML is searched but never parsed, because each of its styles would cause a Content Security Policy report. */
export interface PastedContent {
  readonly text: string;
  readonly html: string;
  readonly fileNames: readonly string[];
}

const ADDRESS = /^(?:https?|file|blob|data):\S+$/i;
const MARKUP = /<!--[^]*?-->|<(style|title)\b[^]*?<\/\1>|<(?:"[^"]*"|[^">])*>|&nbsp;|\0/gi;

/**
 * Office programs put a picture of the copied text beside the text itself. A copied picture may come with text too, but
 * that is only its name, its address or its description.
 */
export function isPastedPicture({ text, html, fileNames }: PastedContent): boolean {
  if (fileNames.length === 0) return false;
  const lines = text.split(/[\r\n\ufffc]/).flatMap((line) => line.trim() || []);
  if (lines.every((line) => fileNames.includes(line.split(/[\\/]/).at(-1) ?? ''))) return true;
  return html === '' ? lines.every((line) => ADDRESS.test(line)) : html.replaceAll(MARKUP, '').trim() === '';
}

/** Spreadsheets quote a cell that has several lines. Any other quotation marks are part of the text. */
function rowsOf(text: string): readonly (readonly string[])[] {
  const { data, errors } = Papa.parse<string[]>(text, { delimiter: '\t', newline: '\n' });
  const lines = text.split('\n');
  return errors.length === 0 && data.length < lines.length ? data : lines.map((line) => line.split('\t'));
}

/** Escapes a cell's text, so that Markdown shows it literally. */
function cellText(cell: string): string {
  const text = cell.replaceAll(/\s+/g, ' ').trim().replaceAll('|', '\\|');
  if (/^https?:\/\/\S+$/.test(text)) return text;
  // Our Markdown keeps `\\` doubled for formulas, so only a code span can show a backslash before punctuation.
  if (/\\(?:[^a-z\d\s]|begin)/i.test(cell)) return `\`\` ${text} \`\``;
  const escaped = text.replaceAll(/[*`]|\b_+|_+\b|\](?=\()|<(?=http)/g, (marks) => marks.replaceAll(/./g, '\\$&'));
  // A single price needs no escape.
  return /^[^$]*\$\d[^$\\]*$/.test(escaped) ? escaped : escaped.replaceAll('$', '\\$');
}

/** Copied cells as a Markdown table, with any text above and below them. Null unless they form a grid. */
export function pastedTableOf({ text, html }: PastedContent): string | null {
  if (!/<t(?:able|r)[\s>]/i.test(html)) return null;
  const rows = rowsOf(text.replaceAll(/\r\n?/g, '\n'));
  const start = rows.findIndex((row) => row.length > 1);
  const end = rows.findLastIndex((row) => row.length > 1) + 1;
  const [header = [], ...body] = rows.slice(start, end).filter((row) => row.join('').trim() !== '');
  // Some sites lay code out in a table, and its tabs are indentation.
  if (body.every(([first]) => first === '') || body.some((row) => row.length !== header.length)) return null;
  const table = [header, header.map(() => '---'), ...body].map((row) => `| ${row.map(cellText).join(' | ')} |`);
  const parts = [rows.slice(0, start).flat(), table, rows.slice(end).flat()];
  return parts.flatMap((lines) => lines.join('\n').trim() || []).join('\n\n');
}
