import { readFileSync } from 'node:fs';
import path from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { describe, expect, test, vi } from 'vitest';
import type { Encoding } from '#client/class/people/roster/roster-encoding.ts';
import { openRoster } from '#client/class/people/roster/roster-file.ts';
import { likeliestSheet, parseRoster } from '#client/class/people/roster/roster.ts';
import { relationship, workbook, workbookOf } from '../../../support/workbook.ts';

async function read(content: Uint8Array | string, encoding?: Encoding) {
  const file = await openRoster(new Blob([content]), encoding);
  if (!('sheets' in file)) return file;
  const { students, doubts } = parseRoster(file.sheets[likeliestSheet(file.sheets)]?.text ?? '');
  return {
    encoding: file.encoding,
    students: students.map(({ name, id }) => `${name} ${id}`),
    doubts: doubts.map(({ what }) => what),
  };
}

describe('xlsx', () => {
  test('reads a LibreOffice workbook with a cover sheet, a title and an id formatted as 000000', async () => {
    const bytes = readFileSync(path.join(import.meta.dirname, 'rosters', 'libreoffice.xlsx'));
    expect(await read(bytes)).toEqual({
      encoding: null,
      students: ['Zoë Moss 202601000123', '陈静 000042'],
      doubts: [],
    });
  });

  test('numbers keep their digits, unless the spreadsheet has already lost them', async () => {
    const ids = ['2.02601000123E+11', '7001.0', '20260100012345678', '1.10101200803071E+17'];
    const rows = ids.map((id, i) => ({ [`A${i + 2}`]: 'Ida', [`B${i + 2}`]: { stored: id } }));
    expect(await read(workbook(Object.assign({ A1: 'Name', B1: 'ID' }, ...rows)))).toMatchObject({
      students: ['Ida 202601000123', 'Ida 7001', 'Ida 20260100012345678', 'Ida null'],
      doubts: ['rounded-id', 'namesake'],
    });
  });

  test('a small file that unpacks to too much is refused', async () => {
    const bytes = zipSync({ 'xl/workbook.xml': new Uint8Array(30_000_001) }, { level: 1 });
    expect(await read(bytes)).toEqual({ refused: 'unpacks-too-large' });
    expect(await read(workbook({ A1: 'Ida', XFD1048576: 'x' }))).toEqual({ refused: 'unpacks-too-large' });
  });
});

describe('unusual workbooks', () => {
  const text = (content: string, at = '') => `<c ${at && `r="${at}"`} t="inlineStr"><is><t>${content}</t></is></c>`;
  const HEAD = `<row>${text('Name')}${text('ID')}</row>`;
  const IDA = `<row>${text('Ida Moss')}<c><v>7001</v></c></row>`;
  const SHEET = `<worksheet><sheetData>${HEAD}${IDA}</sheetData></worksheet>`;
  const BOOK = '<workbook><sheets><sheet name="Chart" r:id="chart"/><sheet name="List" r:id="r0"/></sheets></workbook>';
  const links = (...all: string[]) => `<Relationships>${all.join('')}</Relationships>`;
  const RELS = 'xl/_rels/workbook.xml.rels';

  test.each<[string, string, Parameters<typeof workbookOf>[1]?]>([
    ['rows and cells without addresses', HEAD + IDA],
    ['only some addresses', `<row r="3">${text('Name', 'C3')}${text('ID')}</row><row><c/><c/>${IDA.slice(5)}`],
    ['an empty row and a formatted cell far away', `${HEAD}${IDA}<row r="1048576"><c r="XFD1048576" s="1"/></row>`],
    ['formulas', `${HEAD}<row><c t="str"><f>C2</f><v>Ida Moss</v></c><c><f>7000+1</f><v>7001</v></c></row>`],
    ['an error and a truth value', `${HEAD}${IDA.slice(0, -6)}<c t="e"><v>#REF!</v></c><c t="b"><v>1</v></c></row>`],
    ['CDATA and escapes', `${HEAD}<row>${text('<![CDATA[Ida]]>_x000D_&#77;oss')}<c><v>7001</v></c></row>`],
    [
      'a chart sheet',
      HEAD + IDA,
      {
        'xl/workbook.xml': BOOK,
        [RELS]: links(
          relationship('chart', 'chartsheet', 'chart.xml'),
          relationship('r0', 'worksheet', 'worksheets/0.xml'),
        ),
      },
    ],
    [
      'parts in other places',
      '',
      {
        '_rels/.rels': links(relationship('book', 'officeDocument', '/Book/main.xml')),
        'Book/main.xml': BOOK,
        'Book/_rels/main.xml.rels': links(relationship('r0', 'worksheet', '../my%20list.xml')),
        'My List.xml': SHEET,
      },
    ],
    ['namespace prefixes', '', { 'xl/worksheets/0.xml': SHEET.replaceAll(/<\/?/g, '$&x:') }],
    ['indentation', '', { 'xl/worksheets/0.xml': SHEET.replaceAll('><', '>\r\n  <') }],
    ['UTF-16', '', { 'xl/worksheets/0.xml': Buffer.from(`\uFEFF${SHEET}`, 'utf16le') }],
    [
      'rich text with a pronunciation',
      `${HEAD}<row><c t="s"><v>1</v></c><c><v>7001</v></c></row>`,
      {
        'xl/sharedStrings.xml':
          '<sst><si/><si><r><t>Ida</t></r><r><t> </t></r><r><t>Moss</t></r><rPh><t>アイダ</t></rPh></si></sst>',
      },
    ],
  ])('%s', async (_, rows, parts) => {
    expect(await read(workbookOf([rows], parts))).toMatchObject({ students: ['Ida Moss 7001'] });
  });

  test('decodes a rare Chinese character that is written as an XML character reference', async () => {
    expect(await read(workbookOf([`<row>${text('&#x20BB7;&#30000;')}</row>`]))).toMatchObject({
      students: ['𠮷田 null'],
    });
  });

  test('finds a name among 40,000 shared strings', async () => {
    const strings = `<sst>${'<si><t>x</t></si>'.repeat(40_000)}<si><t>Ida</t></si></sst>`;
    const book = workbookOf(['<row><c t="s"><v>40000</v></c></row>'], { 'xl/sharedStrings.xml': strings });
    expect(await read(book)).toMatchObject({ students: ['Ida null'] });
  });

  test('dates are not taken for ids', async () => {
    const rows = ['Ida', 'Raj'].map((name, i) => `<row>${text(name)}<c s="1"><v>3900${i}</v></c></row>`).join('');
    const styles = '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>';
    expect(await read(workbookOf([rows], { 'xl/styles.xml': styles }))).toMatchObject({
      students: ['Ida null', 'Raj null'],
    });
  });

  test('a percentage is read as it is shown', async () => {
    const rows = '<row><c s="0"><v>0.07</v></c><c s="1"><v>0.855</v></c></row>';
    const styles =
      '<styleSheet><numFmts><numFmt numFmtId="164" formatCode="0.0%"/></numFmts><cellXfs><xf numFmtId="9"/><xf numFmtId="164"/></cellXfs></styleSheet>';
    const { sheets } = await openRoster(new Blob([workbookOf([rows], { 'xl/styles.xml': styles })]));
    expect(sheets[0].text).toBe('7%\t85.5%');
  });

  const LONG = { 'xl/sharedStrings.xml': `<sst><si><t>${'x'.repeat(1_000_000)}</t></si></sst>` };
  test.each([
    ['many wide and long sheets', workbookOf(Array<string>(40).fill(`${IDA}<row>${text('x', 'CV20000')}</row>`))],
    ['a far row without cell addresses', workbookOf([`<row r="4000000000">${text('x')}</row>`])],
    ['one long text in many cells', workbookOf(['<row><c t="s"><v>0</v></c></row>'.repeat(1000)], LONG)],
    [
      'a web page of merged cells',
      `<table><tr>${'<td colspan="100" rowspan="999"></td>'.repeat(300)}</tr>${'<tr><td></td></tr>'.repeat(99)}</table>`,
    ],
  ])('a file with %s is refused as too large when unpacked', async (_, content) => {
    expect(await read(content)).toEqual({ refused: 'unpacks-too-large' });
  });

  test('a truncated sheet is refused as damaged', async () => {
    expect(await read(workbookOf([''], { 'xl/worksheets/0.xml': SHEET.slice(0, -40) }))).toEqual({
      refused: 'damaged',
    });
  });
});

describe('text', () => {
  const STUDENTS = ['Zoë Moss 7001', '陈静 7002'];

  test('reads Blackboard’s “xls” as tab-separated UTF-16', async () => {
    const text = '\uFEFF"Last Name"\t"First Name"\t"Student ID"\n"Moss"\t"Zoë"\t"7001"\n"陈"\t"静"\t"7002"\n';
    expect(await read(Buffer.from(text, 'utf16le'))).toMatchObject({ encoding: 'utf-16le', students: STUDENTS });
  });

  test('reads a web page saved as “xls”, with merged cells', async () => {
    const page = `<html><body><table><tr><td colspan="3">Class list</td></tr>
      <tr><th>Group</th><th>Name</th><th>ID</th></tr>
      <tr><td rowspan="2">A</td><td style="color:blue"><b>Zo&euml;</b><br>Moss</td><td>7001&nbsp;</td></tr>
      <tr><td>陈静</td><td>7002</td></tr></table></body></html>`;
    expect(await read(page)).toMatchObject({ students: STUDENTS });
  });

  test.each([
    ['gb18030', '刘子轩', 'c1f5d7d3d0f9'],
    ['big5', '黃雅婷', 'b6c0b6aeb440'],
    ['shift_jis', '鈴木さくら', '97e996d882b382ad82e7'],
    ['euc-jp', '高橋美咲', 'b9e2b6b6c8febae9'],
    ['euc-kr', '박서연', 'b9dabcadbfac'],
    ['windows-1250', 'Jiří Dvořák', '4a69f8ed2044766ff8e16b'],
    ['windows-1250', 'Łukasz Wąs', 'a3756b61737a2057b973'],
    ['windows-1251', 'Анна Иванова', 'c0edede020c8e2e0edeee2e0'],
    ['windows-1252', 'José Muñoz', '4a6f73e9204d75f16f7a'],
    ['windows-1252', 'Søren Åse Zoë João', '53f872656e20c57365205a6feb204a6fe36f'],
    ['windows-1253', 'Νίκος Παππάς', 'cddfeaeff220d0e1f0f0dcf2'],
    ['windows-1254', 'Ayşe Yılmaz', '4179fe652059fd6c6d617a'],
    ['windows-1255', 'דוד לוי', 'e3e5e320ece5e9'],
    ['windows-1256', 'محمد علي', 'e3cde3cf20dae1ed'],
    ['windows-1257', 'Jānis Bērziņš', '4ae26e69732042e7727a69f2f0'],
    ['macintosh', 'Jörg Müller', '4a9a7267204d9f6c6c6572'],
  ])(
    'a file in %s offers the name %s among its readings, and has it once that is chosen',
    async (encoding, name, hex) => {
      const bytes = Buffer.concat([Buffer.from(hex, 'hex'), Buffer.from(',7001\r\n')]);
      const offered = (await read(bytes)).readings.filter(({ samples }) => samples.includes(name));
      expect(offered).toHaveLength(1);
      for (const chosen of [encoding, offered[0].encoding])
        expect(await read(bytes, chosen)).toMatchObject({ students: [`${name} 7001`] });
    },
  );

  test.each([
    ['koi8-r', 'Анна Иванова', 'e1cecec120e9d7c1cecfd7c1'],
    ['windows-1251', 'Анна Иванова', 'c0edede020c8e2e0edeee2e0'],
    ['iso-8859-7', 'Νίκος Παππάς', 'cddfeaeff220d0e1f0f0dcf2'],
    ['windows-1252', 'José Muñoz', '4a6f73e9204d75f16f7a'],
  ])('offers the library’s suggestion first, but still asks: %s, %s', async (encoding, name, hex) => {
    const bytes = Buffer.concat([Buffer.from(hex, 'hex'), Buffer.from(',7001\r\n')]);
    expect((await read(bytes)).readings[0]).toEqual({ encoding, samples: [name] });
  });

  test('encodings that give the same text are one reading', async () => {
    const { readings } = await read(Buffer.from('Jürgen Müller,7001', 'latin1'));
    const names = readings.map(({ samples }) => samples.join());
    expect(names).toContain('Jürgen Müller');
    expect(new Set(names).size).toBe(names.length);
  });

  test('the samples are names, and include the only one in which two readings differ', async () => {
    const rows = ['Søren Dahl', 'Jörg Ott', 'Zoë Moss', 'José Paz', 'René Roy'].map((name) => `Génie,${name}`);
    const { readings } = await read(Buffer.from(['Département,Élève', ...rows].join('\r\n'), 'latin1'));
    const samples = readings.map((one) => one.samples.join());
    expect(new Set(samples).size).toBe(samples.length);
    for (const name of ['Søren', 'Sřren'])
      expect(samples).toContainEqual(expect.stringMatching(`${name} Dahl.*,René Roy,José Paz,Zoë Moss$`));
  });
});

describe('refusals', () => {
  const archive = (part: string) => zipSync({ [part]: strToU8('x') });
  const compound = (part: string) =>
    Buffer.concat([Buffer.from('d0cf11e0a1b11ae1', 'hex'), Buffer.from(part, 'utf16le')]);

  test.each([
    ['Excel 97–2003 (.xls)', compound('Workbook')],
    ['OpenDocument (.ods)', archive('content.xml')],
    ['Apple Numbers', archive('Index/Document.iwa')],
    ['Word', archive('word/document.xml')],
    ['PDF', '%PDF-1.7'],
    ['RTF', '{\\rtf1 Ida}'],
    ['JSON', '[[{"firstname":"Ida"}]]'],
    ['XML', '<?xml version="1.0"?><Workbook><Table/></Workbook>'],
  ])('a file in the unsupported format %s is refused, and the format is named', async (format, content) => {
    expect(await read(content)).toEqual({ refused: 'format', format });
  });

  test.each([
    ['encrypted', compound('EncryptedPackage')],
    ['damaged', workbook({ A1: 'Ida' }).slice(0, 200)],
    ['binary', Buffer.from('89504e470d0a1a0a0000000d49484452000001000000010008020000', 'hex')],
    ['empty', ' \n,,\n'],
  ])('%s', async (refused, content) => {
    expect(await read(content)).toEqual({ refused });
  });

  test('a file over the limit is not read', async () => {
    const file = new Blob([new Uint8Array(5_000_001)]);
    const reading = vi.spyOn(file, 'arrayBuffer');
    expect(await openRoster(file)).toEqual({ refused: 'too-large' });
    expect(reading).not.toHaveBeenCalled();
  });
});
