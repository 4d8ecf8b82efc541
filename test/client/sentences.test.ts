/** The sentences of the built page come with its parts, in one language, and a language is taken once it is all here. */
import { waitFor } from '@testing-library/svelte';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { bringWith, language } from '../../client/i18n/language.svelte.ts';
import { m as built, withSentences } from '../../client/i18n/sentences.ts';

const FILES: Readonly<Record<string, object>> = {
  '/assets/main-en-.json': { skip: 'Skip' },
  '/assets/main-zh-.json': { skip: '跳过' },
  '/assets/hill-en-.json': { hill: 'Hill {army}' },
  '/assets/hill-zh-.json': { hill: '{army}号山' },
  '/assets/camp-en-.json': { camp: 'Camp' },
  '/assets/camp-zh-.json': { camp: '营地' },
};
const m = built as Readonly<Record<string, (params?: object) => string>>;
const asked: string[] = [];
let connected = true;
vi.stubGlobal('fetch', (address: string) => {
  asked.push(address);
  return connected ? Promise.resolve(Response.json(FILES[address])) : Promise.reject(new TypeError('offline'));
});

afterEach(() => {
  connected = true;
});
// The page is that of other files as well.
afterAll(() => {
  vi.unstubAllGlobals();
  bringWith(null);
});

test('a part brings its sentences in the language of the page alone', async () => {
  await language.arrives();
  expect(m['skip']?.()).toBe('Skip');
  const hill = m['hill'];
  expect(await withSentences('hill', () => Promise.resolve('the part'))).toBe('the part');
  expect(hill?.({ army: 2 })).toBe('Hill 2');
  expect(asked).toEqual(['/assets/main-en-.json', '/assets/hill-en-.json']);
  expect(['hill' in m, 'camp' in m]).toEqual([true, false]);
});

test('a language that cannot be fetched says so, and the page stays as it is; then it can be chosen again', async () => {
  connected = false;
  language.choose('zh');
  await waitFor(() => expect(language.lost).toBe(true));
  expect([language.locale, m['hill']?.({ army: 2 })]).toEqual(['en', 'Hill 2']);
  connected = true;
  language.choose('zh');
  expect(language.lost).toBe(false);
  await waitFor(() => expect(language.locale).toBe('zh'));
  expect(m['hill']?.({ army: 2 })).toBe('2号山');
});

test('a part that is asked for while another language comes has its sentences in that one, too', async () => {
  language.choose('en');
  const part = withSentences('camp', () => Promise.resolve(null));
  await waitFor(() => expect(language.locale).toBe('en'));
  await part;
  expect(m['camp']?.()).toBe('Camp');
});

test('a sentence that is missing is an error on the console', () => {
  const error = vi.spyOn(console, 'error').mockReturnValue();
  m['nowhere']?.();
  expect(error).toHaveBeenCalledWith('No sentence nowhere in en');
});
