/** Rosters and sheets of marks share one reader, which refuses an oversized table before anything parses or shows it. */
import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { openRoster } from '#client/class/people/roster/roster-file.ts';
import SheetInput from '#client/class/people/roster/SheetInput.svelte';
import { workbookOf } from '../../../support/workbook.ts';

const ROW = '<row><c t="inlineStr"><is><t>Ann</t></is></c></row>';
const open = (content) => openRoster(new Blob([content]));

afterEach(cleanup);

function show() {
  const onchange = vi.fn();
  render(SheetInput, { label: 'Table', rows: 3, onchange });
  return { onchange, field: screen.getByLabelText<HTMLTextAreaElement>('Table') };
}

test.each([
  ['490,000 rows', 'Ann Wu,85\n'.repeat(490_000), 'too-long'],
  ['one row too many', 'Ann Wu,85\r'.repeat(2001), 'too-long'],
  ['a stray quotation mark', `"${'Ann Wu,85\n'.repeat(3000)}`, 'too-long'],
  ['one endless line', 'Ann Wu,85,'.repeat(490_000), 'too-wide'],
  ['a web page', `<table>${'<tr><td>Ann'.repeat(400_000)}`, 'too-long'],
  ['a workbook, whose damaged end is never reached', workbookOf([`${ROW.repeat(2001)}</c>`]), 'too-long'],
])('an oversized file is refused: %s', async (_, content, refused) => {
  expect(await open(content)).toEqual({ refused });
});

test('empty rows at the end and line breaks within cells are not counted as rows', async () => {
  const text = `Name,ID,Comment${'\nAnn,7001,"Good\nwork"'.repeat(1999)}`;
  expect((await open(text + '\r\n,,'.repeat(1_000_000))).sheets).toEqual([{ name: '', text }]);
});

test('an overlong paste never enters the field, and an ordinary one does', async () => {
  const { field, onchange } = show();
  const paste = (text) => fireEvent.paste(field, { clipboardData: { getData: () => text } });
  expect(await paste('Ann\nBo\n')).toBe(true);
  expect(await paste('Ann\n'.repeat(490_000))).toBe(false);
  expect(screen.getByRole('alert').textContent).toMatch(/more than 2,?000 rows/);
  expect(onchange).not.toHaveBeenCalled();
});

test('a workbook’s other sheets can be chosen when one is too long', async () => {
  const { field } = show();
  const input = screen.getByLabelText(/^Choose a file/);
  Object.defineProperty(input, 'files', { value: [new File([workbookOf([ROW, ROW.repeat(2001)])], 'list.xlsx')] });
  await fireEvent.change(input);
  await screen.findByText(/more than 2,?000 rows/);
  await fireEvent.change(screen.getByRole('combobox'), { target: { value: '0' } });
  expect([field.value, screen.queryByRole('alert')]).toEqual(['Ann', null]);
});

async function choose(bytes) {
  const shown = show();
  const input = screen.getByLabelText(/^Choose a file/);
  Object.defineProperty(input, 'files', { value: [new File([bytes], 'list.csv')] });
  await fireEvent.change(input);
  await screen.findByText('list.csv');
  return shown;
}

const question = () => screen.queryByRole('group', { name: /spells the names correctly/ });

test.each([
  ['UTF-8', Buffer.from('Jürgen Müller')],
  ['UTF-16', Buffer.from('\uFEFFJürgen Müller', 'utf16le')],
])('a file in %s is read without a question', async (_, bytes) => {
  const { field } = await choose(bytes);
  expect([field.value, question()]).toEqual(['Jürgen Müller', null]);
});

test.each([
  ['Windows-1252', Buffer.from('Jürgen Müller', 'latin1')],
  ['Windows-1252 behind a byte order mark', Buffer.from('\xEF\xBB\xBFJürgen Müller', 'latin1')],
])('a file in %s gives no text until a reading is chosen', async (_, bytes) => {
  const { onchange } = await choose(bytes);
  expect(onchange.mock.calls).toEqual([['', true]]);
  await fireEvent.click(screen.getByRole('button', { name: /^Jürgen Müller/ }));
  await waitFor(() => expect(document.activeElement.textContent).toBe('Names look wrong?'));
  expect(onchange).toHaveBeenLastCalledWith('Jürgen Müller', true);
  expect(question()).toBeNull();
});

test('a name in GBK that happens to be valid UTF-8 can still be read correctly', async () => {
  const { field } = await choose(Buffer.from('d6a3ceb0', 'hex'));
  const details = screen.getByText('Names look wrong?').closest('details');
  details.open = true;
  await fireEvent(details, new Event('toggle'));
  await fireEvent.click(await screen.findByRole('button', { name: /^郑伟/ }));
  await waitFor(() => expect(field.value).toBe('郑伟'));
});

test('a workbook’s hidden rows are listed, and once left out stay out while the text is edited', async () => {
  const { field, onchange } = show();
  const rows = ROW + ROW.replace('<row', '<row hidden="1"').replace('Ann', 'Bo') + ROW.replace('Ann', 'Cy');
  const input = screen.getByLabelText(/^Choose a file/);
  Object.defineProperty(input, 'files', { value: [new File([workbookOf([rows])], 'list.xlsx')] });
  await fireEvent.change(input);
  const box = await screen.findByRole('checkbox', { name: /^Leave out 1 row that is hidden/ });
  expect(box.closest('div').textContent).toMatch(/Bo$/);
  expect(onchange).toHaveBeenLastCalledWith('Ann\nBo\nCy', true);
  await fireEvent.click(box);
  expect(onchange).toHaveBeenLastCalledWith('Ann\n\nCy', false);
  for (const [value, read] of [
    ['Bo\nCy', '\nCy'],
    ['Bob\nCy', '\nCy'],
    ['Cy', 'Cy'],
  ]) {
    await fireEvent.input(field, { target: { value } });
    expect(onchange).toHaveBeenLastCalledWith(read, false);
  }
});
