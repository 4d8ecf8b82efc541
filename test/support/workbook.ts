import { strToU8, zipSync } from 'fflate';

/** A text, or a number exactly as the file stores it. */
type Cell = string | { readonly stored: string };

const RELATIONS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';

/** A minimal xlsx file with one sheet. List the cells by address, row by row. */
export function workbook(cells: Readonly<Record<string, Cell>>): Uint8Array {
  const rows = new Map<string, string>();
  for (const [at, cell] of Object.entries(cells)) {
    const row = at.replace(/\D+/, '');
    const rest = typeof cell === 'string' ? ` t="inlineStr"><is><t>${cell}</t></is>` : `><v>${cell.stored}</v>`;
    rows.set(row, `${rows.get(row) ?? ''}<c r="${at}"${rest}</c>`);
  }
  const data = [...rows].map(([row, xml]) => `<row r="${row}">${xml}</row>`).join('');
  return workbookOf([data]);
}

/** A workbook with the rows of each sheet as XML. `parts` adds files to the archive, or replaces them. */
export function workbookOf(
  sheets: readonly string[],
  parts: Readonly<Record<string, string | Uint8Array>> = {},
): Uint8Array {
  const each = (xml: (i: number) => string): string => sheets.map((_, i) => xml(i)).join('');
  const all = {
    'xl/workbook.xml': `<workbook xmlns:r="${RELATIONS}"><sheets>${each((i) => `<sheet name="S${i}" r:id="r${i}"/>`)}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${each((i) => relationship(`r${i}`, 'worksheet', `worksheets/${i}.xml`))}</Relationships>`,
    ...Object.fromEntries(
      sheets.map((rows, i) => [`xl/worksheets/${i}.xml`, `<worksheet><sheetData>${rows}</sheetData></worksheet>`]),
    ),
    ...parts,
  };
  const files = Object.entries<string | Uint8Array>(all);
  return zipSync(
    Object.fromEntries(files.map(([name, part]) => [name, typeof part === 'string' ? strToU8(part) : part])),
  );
}

export function relationship(id: string, type: string, target: string): string {
  return `<Relationship Id="${id}" Type="${RELATIONS}/${type}" Target="${target}"/>`;
}
